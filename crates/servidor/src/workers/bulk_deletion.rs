//! Deletes all messages of somebody: the coordinator reads some, logs their deletion, and reads on when that is applied.

use std::time::Duration;

use papo_chat::replica::{Answer as Verdict, RequestToken};
use papo_chat::{BulkDeletion, messages};
use papo_protocol::clock::{Instant, Now};

use crate::lookup::{Deletions, OwnRead};
use crate::submitter::Context;

/// The pause after a failure.
const PAUSE: Duration = Duration::from_secs(1);

#[derive(Debug, Default)]
pub(super) struct BulkDeleter {
    progress: Option<BulkDeletion>,
    /// The read or the writes that are on their way.
    open: Vec<RequestToken>,
    /// The progress once all of them are applied.
    reached: Option<BulkDeletion>,
    /// When the next step may begin, or the present one is given up.
    next_step: Instant,
}

impl BulkDeleter {
    pub(super) fn keep_up(&mut self, cx: &mut Context<'_>) {
        if cx.now.instant >= self.next_step
            && cx.replica.coordinates()
            && let Some(deletion) = messages::bulk_deletion(cx.replica.chat(), self.progress)
        {
            self.open = vec![cx.read(OwnRead::Deletions(deletion))];
            self.next_step = cx.deadline();
        }
    }

    /// Submits what that read has found.
    pub(super) fn found(&mut self, cx: &mut Context<'_>, token: RequestToken, (writes, reached): Deletions) {
        if self.open == [token] {
            for (author, operation) in writes {
                self.open.push(cx.write(author, operation));
            }
            self.reached = Some(reached);
            self.finish(cx.now, token);
        }
    }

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
