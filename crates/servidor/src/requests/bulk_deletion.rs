//! Deletes all messages of somebody: the coordinator reads some, logs their deletion, and reads on when that is applied.

use std::time::Duration;

use papo_core::chat::{BulkDeletion, Operation};
use papo_core::clock::{Instant, Now};
use papo_core::log::Index;
use papo_core::replica::{Answer as Verdict, Replica, RequestToken};

use super::ClientRequests;
use super::direct::PATIENCE;
use super::lookup::{Lookup, Read};

/// The pause after a failure.
const PAUSE: Duration = Duration::from_secs(1);

#[derive(Debug, Default)]
pub(super) struct Deleting {
    progress: Option<BulkDeletion>,
    /// The read or the writes that are on their way.
    open: Vec<RequestToken>,
    /// The progress once all of them are applied.
    reached: Option<BulkDeletion>,
    /// When the next step may begin, or the present one is given up.
    next_step: Instant,
}

impl Deleting {
    /// Notes that the core has answered a write. A refused deletion is of a message that has gone otherwise.
    pub(super) fn decided(&mut self, now: Now, token: RequestToken, verdict: Verdict) {
        match verdict {
            _ if !self.open.contains(&token) => {}
            Verdict::Written { .. } => self.finish(now, token),
            _ => self.next_step = now.instant + PAUSE,
        }
    }

    fn finish(&mut self, now: Now, token: RequestToken) {
        self.open.retain(|open| *open != token);
        if self.open.is_empty() {
            (self.progress, self.next_step) = (self.reached, now.instant);
        }
    }
}

impl<B> ClientRequests<B> {
    pub(super) fn keep_up_deleting(&mut self, now: Now, replica: &Replica) {
        if now.instant >= self.deleting.next_step
            && replica.coordinates()
            && let Some(deletion) = replica.chat().bulk_deletion(self.deleting.progress)
        {
            let (token, deadline) = (self.token(), now.instant + PATIENCE);
            (self.deleting.open, self.deleting.next_step) = (vec![token], deadline);
            self.reads.add(deadline, Lookup { token, read: Read::Deletions(deletion) });
        }
    }

    /// Submits what that read has found.
    pub(super) fn delete_found(
        &mut self,
        now: Now,
        replica: &mut Replica,
        token: RequestToken,
        (writes, reached): Deletions,
    ) {
        if self.deleting.open == [token] {
            for (author, operation) in writes {
                let write = self.submit(now, replica, author, operation.into());
                self.deleting.open.push(write);
            }
            self.deleting.reached = Some(reached);
            self.deleting.finish(now, token);
        }
    }
}

/// The result of [`BulkDeletion::run`].
pub(super) type Deletions = (Vec<(Option<Index>, Operation)>, BulkDeletion);
