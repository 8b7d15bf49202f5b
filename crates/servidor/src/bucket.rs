//! Connects the requests for files with the thread that talks to the bucket.

use std::sync::mpsc;

use papo_bucket::{BucketError, BucketSettings};
use papo_chat::repair::{Finding, Task};
use papo_protocol::log::{Blob, Index};
use papo_service::Failure;
use papo_transport::Waker;
use serde::{Deserialize, Serialize};

use crate::storage::{BucketAction, BucketJob, Purpose};

/// What has waited, and the bytes that were read or the cause of the failure.
type Done = (Purpose, Result<Vec<u8>, BucketError>);

/// Whether the bucket works, but lacks a good copy of the object.
pub(crate) const fn is_loss(error: &BucketError) -> bool {
    matches!(error, BucketError::NoSuchObject | BucketError::Damaged)
}

pub(crate) fn explain(error: &BucketError) -> String {
    match error {
        BucketError::NoSuchObject => format!(
            "{error}: check that --files-bucket and --s3-endpoint are those that stored the file, and that no lifecycle \
             rule expires objects"
        ),
        _ => error.to_string(),
    }
}

/// The bucket of a servidor that has one.
pub(crate) struct Bucket {
    /// With its server.
    pub(crate) address: String,
    bucket: papo_bucket::Bucket,
    done: mpsc::Receiver<Done>,
    done_from: mpsc::Sender<Done>,
    waker: Waker,
}

impl Bucket {
    pub(crate) fn start(settings: &BucketSettings, waker: Waker) -> Result<Option<Self>, Failure> {
        let (done_from, done) = mpsc::channel();
        let bucket = papo_bucket::Bucket::start(settings).map_err(Failure::config)?;
        let address = settings.files_bucket.as_ref().map(|address| settings.server.describe(address));
        Ok(bucket.zip(address).map(|(bucket, address)| Self { address, bucket, done, done_from, waker }))
    }

    pub(crate) fn run(&self, BucketJob { folder, action, purpose }: BucketJob) {
        let (done_from, waker) = (self.done_from.clone(), self.waker.clone());
        let done = move |result: Result<Vec<u8>, BucketError>| {
            if done_from.send((purpose, result)).is_ok() {
                waker.wake();
            }
        };
        match action {
            BucketAction::Put { key, bytes } => {
                self.bucket.put(folder, key, bytes, move |put| done(put.map(|()| Vec::new())));
            }
            BucketAction::Get { key } => self.bucket.get(folder, key, done),
            BucketAction::Remove => {
                self.bucket.remove(folder, move |removed| done(removed.map(|()| Vec::new())));
            }
        }
    }

    /// Looks for an object or reads it. `done` also gets the cause of a failure.
    pub(crate) fn examine(
        &self,
        folder: String,
        key: [u8; 32],
        task: &Task,
        done: impl FnOnce(Finding, Option<String>) + Send + 'static,
    ) {
        let done = move |result: Result<Finding, BucketError>| match result {
            Ok(finding) => done(finding, None),
            Err(error) => {
                done(if is_loss(&error) { Finding::Bad } else { Finding::Unknown }, Some(explain(&error)));
            }
        };
        if *task == Task::Look {
            self.bucket.look(folder, key, |found| done(found.map(|()| Finding::Present)));
        } else {
            self.bucket.get(folder, key, |got| done(got.map(|bytes| Finding::Good(Blob(bytes.into())))));
        }
    }

    /// The next job that is finished.
    pub(crate) fn finished(&self) -> Option<Done> {
        self.done.try_recv().ok()
    }
}

/// The address at which this servidor has last used a bucket. At a wrong one, every earlier object seems to be lost.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct KnownAddress {
    address: Option<String>,
    /// The end of the log when the address changed, until an object from before then is found at the new one.
    changed_at: Option<Index>,
}

impl KnownAddress {
    pub(crate) fn change_to(&mut self, address: &str, last: Index) {
        if self.address.replace(address.to_owned()).is_some_and(|earlier| earlier != address) {
            self.changed_at = Some(last);
        }
    }

    /// Returns what a finding about the object of an entry proves.
    pub(crate) fn judge(&mut self, entry: Index, finding: Finding) -> Finding {
        if self.changed_at.is_some_and(|changed_at| entry <= changed_at) {
            match finding {
                Finding::Bad | Finding::Unknown => return Finding::Unknown,
                Finding::Present | Finding::Good(_) => self.trust(),
            }
        }
        finding
    }

    pub(crate) fn trust(&mut self) {
        self.changed_at = None;
    }

    pub(crate) const fn is_in_doubt(&self) -> bool {
        self.changed_at.is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_earlier_is_lost_at_a_new_address_until_something_earlier_is_found_there() {
        let mut known = KnownAddress::default();
        known.change_to("s3://papo/a", 5);
        known.change_to("s3://papo/a", 8);
        assert_eq!(known.judge(3, Finding::Bad), Finding::Bad);
        known.change_to("s3://papo/b", 10);
        known.judge(11, Finding::Present);
        assert_eq!(known.judge(3, Finding::Bad), Finding::Unknown);
        assert_eq!(known.judge(12, Finding::Bad), Finding::Bad);
        known.judge(4, Finding::Present);
        assert_eq!(known.judge(3, Finding::Bad), Finding::Bad);
    }
}
