//! Keeps a servidor from filling the log with one of its own writes.
//!
//! A servidor submits whatever the state says is due. If a bug lets such a write change nothing, it is due again at once.

use std::collections::HashMap;
use std::hash::BuildHasher;
use std::time::Duration;

use papo_chat::replica::{Answer as Verdict, RequestToken};
use papo_protocol::clock::Instant;
use papo_protocol::log::{Index, Payload};

/// How often the same write is logged within [`WINDOW`]. People can cause a few equal ones, such as notes about test mails.
pub(crate) const MOST_REPEATS: u32 = 32;
pub(crate) const WINDOW: Duration = Duration::from_mins(10);
/// With more different writes than this, the count begins again. That bounds its memory.
const MOST_COUNTED: usize = 4096;

#[derive(Debug, Default)]
pub(super) struct Repeats {
    /// How often each write was logged, by its hash.
    logged: HashMap<u64, u32>,
    window_end: Instant,
    /// The hashes of the writes that are on their way.
    open: HashMap<RequestToken, u64>,
    /// The writes that were held back. Those who made them must still hear that they have failed.
    pub(super) held: Vec<RequestToken>,
}

impl Repeats {
    /// Returns the hash of a write, or `None` if the write must be held back.
    pub(super) fn admit(&mut self, now: Instant, user: Option<Index>, payload: &Payload) -> Option<u64> {
        if now >= self.window_end || self.logged.len() > MOST_COUNTED {
            self.logged.clear();
            self.window_end = now + WINDOW;
        }
        let hash = self.logged.hasher().hash_one((user, payload));
        self.logged.get(&hash).is_none_or(|count| *count < MOST_REPEATS).then_some(hash)
    }

    pub(super) fn submitted(&mut self, token: RequestToken, hash: u64) {
        self.open.insert(token, hash);
    }

    /// Counts a write that has reached the log. Other tokens are ignored.
    pub(super) fn decided(&mut self, token: RequestToken, verdict: Verdict) {
        let (Some(hash), Verdict::Written { index, .. }) = (self.open.remove(&token), verdict) else {
            return;
        };
        let count = self.logged.entry(hash).or_default();
        *count += 1;
        if *count == MOST_REPEATS {
            tracing::error!(
                index,
                "this servidor keeps writing the same entry, and pauses that: report this bug"
            );
        }
    }
}
