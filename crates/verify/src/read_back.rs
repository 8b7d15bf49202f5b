use std::net::SocketAddr;
use std::thread;
use std::time::{Duration, Instant};

use papo_client::transfer::TransferError;
use papo_protocol::wire::limits::{self, Limits, PAGE_ITEMS};
use papo_protocol::wire::reply::{Answer, Failure, Reason, Reply};
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{FileId, Refusal};
use papo_transport::{OpenError, ZmqContext};
use serde::Deserialize;

use crate::Reach;
use crate::ask::Asker;
use crate::audit::{ExportPage, HistoryDump, Ledger, StateDigest};
use crate::download::download;
use crate::status_poller::StatusPoller;
use crate::view::View;

/// How long a servidor may take for one answer.
const ANSWER: Duration = Duration::from_secs(2);
const BETWEEN_LOOKS: Duration = Duration::from_millis(100);

/// The histories and states of all servidores after a drill.
#[derive(Clone, Debug, Default)]
pub struct ReadBack {
    /// The history of each servidor, read directly from it.
    pub histories: Vec<HistoryDump>,
    /// The state of each servidor at that time.
    pub digests: Vec<StateDigest>,
    /// What could not be read or did not happen in time, in one sentence each. Empty if everything was read.
    pub missing: Vec<String>,
}

/// Waits until all servidores have applied the whole log, and then reads from each, all at the same time, its history after index
/// `after` and the files in `ledgers`. Nothing may write any more when this is called. It takes about twice `patience` at most,
/// and the time that the files need.
///
/// # Errors
/// If the system has no sockets left. Problems of the cluster are reported in [`ReadBack::missing`].
pub fn read_back(
    reach: &Reach,
    after: u64,
    ledgers: &[Ledger],
    patience: Duration,
) -> Result<ReadBack, OpenError> {
    let mut read = ReadBack::default();
    let view = wait_until_level(reach, patience)?;
    if !view.is_level() {
        let why = view.flaw(0).unwrap_or_else(|| "something is still being written".to_owned());
        read.missing.push(format!("not all servidores applied the same log within {patience:?}: {why}"));
    }
    read.digests.extend(view.answering().map(|status| StateDigest {
        servidor: status.name.clone(),
        applied: status.applied,
        digest: status.digest.clone(),
    }));
    let files: &Vec<FileId> = &ledgers.iter().flat_map(Ledger::files).collect();
    let mut readers = Vec::new();
    for (name, address) in &reach.servidores {
        readers.push((name, Reader::new(&reach.context, name, *address, patience)?));
    }
    let read_by_each: Vec<_> = thread::scope(|scope| {
        let reading: Vec<_> = readers
            .into_iter()
            .map(|(name, reader)| (name, scope.spawn(move || reader.read(after, files))))
            .collect();
        let joined = reading.into_iter().map(|(name, thread)| (name, thread.join()));
        joined
            .map(|(name, read)| (name, read.unwrap_or_else(|_| Err("its reader panicked".to_owned()))))
            .collect()
    });
    for (name, outcome) in read_by_each {
        match outcome {
            Ok((dump, unread)) => {
                read.histories.push(dump);
                read.missing.extend(unread);
            }
            Err(why) => read.missing.push(format!("the history of {name} could not be read: {why}")),
        }
    }
    Ok(read)
}

fn wait_until_level(reach: &Reach, patience: Duration) -> Result<View, OpenError> {
    let mut poller = StatusPoller::new(reach)?;
    let deadline = Instant::now() + patience;
    loop {
        let view = poller.look(ANSWER);
        if (view.is_level() && view.flaw(0).is_none()) || Instant::now() >= deadline {
            return Ok(view);
        }
        thread::sleep(BETWEEN_LOOKS);
    }
}

/// Reads the history of one servidor, page by page, and then files.
struct Reader {
    asker: Asker,
    dump: HistoryDump,
    patience: Duration,
    deadline: Instant,
}

/// A page is decoded with the checkers' own types, not with those of the client library. So records that the library could not
/// decode, or keys that it would ignore, are compared as well.
#[derive(Deserialize)]
struct ExportReply {
    data: ExportPage,
}

/// Decodes a reply within the limits of all clients, so that a servidor cannot make it nest without end.
fn read_page(answer: &[u8]) -> Result<ExportPage, String> {
    limits::check(answer, &Limits::REPLY).map_err(|error| error.to_string())?;
    let page: ExportReply = rmp_serde::from_slice(answer).map_err(|error| error.to_string())?;
    Ok(page.data)
}

impl Reader {
    fn new(
        context: &ZmqContext,
        servidor: &str,
        address: SocketAddr,
        patience: Duration,
    ) -> Result<Self, OpenError> {
        Ok(Self {
            asker: Asker::new(context, address.into())?,
            dump: HistoryDump::everything(servidor, 0),
            patience,
            deadline: Instant::now() + patience,
        })
    }

    /// Returns the history with its files, and why not all of them could be read.
    fn read(mut self, after: u64, files: &[FileId]) -> Result<(HistoryDump, Option<String>), String> {
        self.dump.after = after;
        self.dump.upto = after;
        let mut next = Some(after);
        while let Some(from) = next {
            next = self
                .page(from)
                .and_then(|page| self.dump.add(page).map_or(Ok(None), |next| Ok(Some(next))))?;
            if next.is_some_and(|next| next <= from) {
                return Err(format!("its page after index {from} ends where it begins"));
            }
        }
        let unread = files.iter().try_for_each(|file| self.file(*file)).err();
        Ok((self.dump, unread))
    }

    fn file(&mut self, file: FileId) -> Result<(), String> {
        self.deadline = Instant::now() + self.patience;
        let content = match download(&mut |body| self.answer(&Request::new(body)), file, true) {
            Ok(content) => content,
            Err(TransferError::Chat(failure)) if failure.reason == Refusal::FileLost.into() => {
                self.dump.lost_files.insert(file);
                None
            }
            Err(why) => {
                return Err(format!("file {file} could not be read from {}: {why}", self.dump.servidor));
            }
        };
        self.dump.files.insert(file, content);
        Ok(())
    }

    fn answer(&mut self, request: &Request) -> Result<Answer, Failure> {
        loop {
            let reply = self.asker.ask(request, ANSWER).and_then(|bytes| Reply::decode(&bytes).ok());
            match reply.map_or_else(|| Err(Failure::new(None, Reason::Unavailable)), |reply| reply.answer) {
                Err(failure) if failure.reason.is_worth_a_retry() && Instant::now() < self.deadline => {
                    thread::sleep(BETWEEN_LOOKS);
                }
                answer => return answer,
            }
        }
    }

    fn page(&mut self, after: u64) -> Result<ExportPage, String> {
        let request = Request::new(Body::Export { after, limit: PAGE_ITEMS });
        let mut why = "it does not answer".to_owned();
        loop {
            if let Some(answer) = self.asker.ask(&request, ANSWER) {
                match read_page(&answer) {
                    Ok(page) => return Ok(page),
                    Err(error) => why = format!("its answer is not a page of records: {error}"),
                }
                thread::sleep(BETWEEN_LOOKS);
            }
            if Instant::now() >= self.deadline {
                return Err(format!("after index {after}, {why}"));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use papo_fuzz::{bombs, corrupted, corruptions};
    use proptest::prelude::*;

    use super::*;

    fn page() -> Vec<u8> {
        let entries: Vec<_> = (1..4)
            .map(|index| serde_json::json!({"service": "login", "index": index, "user": "ana", "previous": [{"a": [null]}]}))
            .collect();
        let data = serde_json::json!({"entries": entries, "upto": 7, "more": true});
        rmp_serde::to_vec_named(&serde_json::json!({"service": "export", "data": data}))
            .expect("it is plain data")
    }

    #[test]
    fn deeply_nested_pages_are_refused() {
        assert_eq!(read_page(&page()).map(|page| page.entries.len()), Ok(3));
        for key in ["data", "entries", "rest"] {
            for bomb in bombs(key) {
                assert!(read_page(&bomb).is_err());
                let entry = [
                    &b"\x81\xa4data\x83\xa4upto\x07\xa4more\xc2\xa7entries\x91\x82\xa7service\xa5login\xa1x"
                        [..],
                    &bomb,
                ];
                assert!(read_page(&entry.concat()).is_err());
            }
        }
    }

    proptest! {
        #![proptest_config(papo_fuzz::cases(128))]

        #[test]
        fn a_corrupted_page_is_read_or_refused(corruptions in corruptions(), bytes: Vec<u8>) {
            let _ = read_page(&corrupted(&page(), &page(), &corruptions));
            let _ = read_page(&bytes);
        }
    }
}
