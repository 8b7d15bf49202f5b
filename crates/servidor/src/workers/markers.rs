//! Logs read markers in batches, and lets requests wait for that.

use std::time::Duration;

use papo_chat::Live;
use papo_chat::replica::RequestToken;
use papo_protocol::Operation;
use papo_protocol::clock::Instant;
use papo_protocol::query::QueryReply;
use papo_protocol::wire::reply::{Answer, Reason};

use super::SOON;
use crate::submitter::Context;

/// How long the coordinator collects markers. In that time most people read a channel several times, and only the last
/// marker is logged.
const INTERVAL: Duration = Duration::from_mins(5);
/// This many markers are logged at once, which bounds their memory.
const MANY: usize = 20_000;

#[derive(Debug, Default)]
pub(crate) struct ReadMarkers {
    /// Since when there are markers that no batch has.
    unsaved_since: Option<Instant>,
    /// The batches that are on their way, and whether one has failed.
    batches: Vec<RequestToken>,
    has_failed: bool,
    /// Requests that wait for the next batches, and for those on their way.
    next: Vec<(RequestToken, QueryReply)>,
    current: Vec<(RequestToken, QueryReply)>,
}

impl ReadMarkers {
    /// Holds a reply back until the markers are in the log.
    pub(crate) fn hold(&mut self, token: RequestToken, reply: QueryReply) {
        self.next.push((token, reply));
    }

    /// Returns the answers that have waited long enough.
    pub(crate) fn take_answers(&mut self) -> Vec<(RequestToken, Result<Answer, Reason>)> {
        if !self.batches.is_empty() {
            return Vec::new();
        }
        let has_failed = std::mem::take(&mut self.has_failed);
        let answer = |reply: QueryReply| if has_failed { Err(Reason::Unavailable) } else { Ok(reply.into()) };
        self.current.drain(..).map(|(token, reply)| (token, answer(reply))).collect()
    }

    pub(super) fn keep_up(&mut self, cx: &mut Context<'_>, live: &mut Live) {
        let (now, unsaved) = (cx.now.instant, live.markers.unsaved_markers());
        let since = (unsaved > 0).then(|| *self.unsaved_since.get_or_insert(now));
        let interval = if cx.replica.coordinates() { INTERVAL } else { SOON };
        let is_due = since.is_some_and(|since| now >= since + interval) || unsaved >= MANY;
        if self.batches.is_empty() && (is_due || !self.next.is_empty()) {
            self.save(cx, live);
        }
    }

    /// Submits all markers that the log may lack.
    pub(crate) fn save(&mut self, cx: &mut Context<'_>, live: &mut Live) {
        self.unsaved_since = None;
        self.current.append(&mut self.next);
        for batch in live.markers.save(cx.replica.chat()) {
            self.batches.push(cx.write(None, Operation::from(batch)));
        }
        if self.batches.is_empty() {
            // All of them were of channels or accounts that are gone.
            live.markers.saved();
        }
    }

    /// Notes that the core has answered a write. Returns whether it was a batch.
    pub(super) fn decided(&mut self, live: &mut Live, token: RequestToken, is_done: bool) -> bool {
        let Some(at) = self.batches.iter().position(|batch| *batch == token) else { return false };
        self.batches.swap_remove(at);
        self.has_failed |= !is_done;
        if self.batches.is_empty() && !self.has_failed {
            live.markers.saved();
        }
        true
    }
}
