//! Posts that the calls of a hook have stopped, and that they are back. Every servidor times the pauses, and the coordinator writes.

use std::collections::BTreeSet;

use papo_access::report_payload;
use papo_chat::replica::RequestToken;
use papo_chat::reports::{SilenceWatch, SilenceWrite};
use papo_protocol::Operation;
use papo_protocol::clock::Instant;

use super::SOON;
use crate::submitter::Context;

/// The most writes that are on their way. One outage may silence many hooks.
const AT_ONCE: usize = 64;

#[derive(Debug, Default)]
pub(super) struct Silences {
    watch: SilenceWatch,
    next_look: Instant,
    writes: BTreeSet<RequestToken>,
}

impl Silences {
    pub(super) fn keep_up(&mut self, cx: &mut Context<'_>, is_serving: bool) {
        if !is_serving || cx.now.instant < self.next_look {
            return;
        }
        self.next_look = cx.now.instant + SOON;
        let due = self.watch.look(cx.replica.chat(), cx.now.instant, cx.replica.coordinates());
        if !cx.replica.coordinates() || !self.writes.is_empty() {
            return;
        }
        for write in due.into_iter().take(AT_ONCE) {
            let (author, payload) = match write {
                SilenceWrite::Post(write) => {
                    (write.author, report_payload(cx.replica.chat(), *write, &|_| false))
                }
                SilenceWrite::Measure { author, report } => (author, Operation::from(report).into()),
            };
            self.writes.insert(cx.write(Some(author), payload));
        }
    }

    /// Notes that the core has answered a write, which may be one of these. What has failed is found again.
    pub(super) fn decided(&mut self, token: RequestToken) {
        self.writes.remove(&token);
    }
}
