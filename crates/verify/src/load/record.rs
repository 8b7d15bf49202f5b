use std::collections::BTreeSet;
use std::time::Duration;

use crate::audit::{Ledger, RequestId};

/// The results of a load. All times are relative to the drill's [`crate::Timeline`].
#[derive(Clone, Debug, Default)]
pub struct LoadRecord {
    /// The seed of its names and texts.
    pub seed: u64,
    /// All events of its clients.
    pub ledger: Ledger,
    /// When the ledger began. Add this to the times of its entries.
    pub began: Duration,
    /// When the clients were told to say nothing new. Pauses are measured up to this time.
    pub stopped: Duration,
    /// How long a client waits between two messages if all is well.
    pub period: Duration,
    /// The names of the clients with sessions, whose pauses are measured.
    pub speakers: BTreeSet<String>,
    /// Messages that were answered with an error or not at all, although the client retried them for as long as it promises to.
    pub failures: Vec<FailedRequest>,
    /// Problems of the load itself, in one sentence each: a client could not log in, its session was no longer accepted, or it
    /// had no connection or too little time at the end, so that it is unknown what it would have been shown.
    pub troubles: Vec<String>,
}

/// A message that failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailedRequest {
    /// When it failed.
    pub at: Duration,
    /// The message's request.
    pub request_id: RequestId,
    /// The last answer, or the reason why there was none.
    pub reason: String,
}
