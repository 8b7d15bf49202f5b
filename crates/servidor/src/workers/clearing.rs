//! Deletes what somebody has made: the coordinator logs a few deletions, and the next ones when those are applied.

use papo_chat::replica::{Answer as Verdict, RequestToken};
use papo_chat::usage;
use papo_protocol::clock::{Instant, Now};

use super::SOON;
use crate::submitter::Context;

#[derive(Debug, Default)]
pub(super) struct Clearer {
    /// The writes that are on their way.
    open: Vec<RequestToken>,
    /// When the next step may begin, or the present one is given up.
    next_step: Instant,
}

impl Clearer {
    pub(super) fn keep_up(&mut self, cx: &mut Context<'_>) {
        if cx.now.instant < self.next_step || !cx.replica.coordinates() {
            return;
        }
        let deletions = usage::next_deletions(cx.replica.chat());
        if !deletions.is_empty() {
            self.open = deletions.into_iter().map(|(author, it)| cx.write(Some(author), it)).collect();
            self.next_step = cx.deadline();
        }
    }

    pub(super) fn decided(&mut self, now: Now, token: RequestToken, verdict: Verdict) {
        match verdict {
            _ if !self.open.contains(&token) => {}
            Verdict::Written { .. } => {
                self.open.retain(|open| *open != token);
                if self.open.is_empty() {
                    self.next_step = now.instant;
                }
            }
            _ => self.next_step = now.instant + SOON,
        }
    }
}
