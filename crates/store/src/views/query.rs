use papo_chat::Supplements;
use papo_protocol::Timeline;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Entry, Index};

/// A request for a page of one timeline: the oldest messages in the range if `after` is set, else the newest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PageQuery {
    /// The timeline.
    pub timeline: Timeline,
    /// Only messages with a lower index.
    pub before: Option<Index>,
    /// Only messages with a higher index.
    pub after: Option<Index>,
    /// The maximum number of messages.
    pub limit: usize,
}

/// A page of one timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimelinePage {
    /// The messages, ascending by index.
    pub entries: Vec<Entry>,
    /// The index of the message before the first of these in the timeline, 0 for none.
    pub previous: Index,
    /// Whether the range holds more messages: newer ones if the query sets `after`, else older ones.
    pub more: bool,
    /// The index up to which operations had been applied.
    pub applied: Index,
}

/// A request for everything said in some timelines after an index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SinceQuery {
    /// The timelines.
    pub timelines: Vec<Timeline>,
    /// Only messages with a higher index.
    pub since: Index,
    /// When the client had everything up to `since`. The history may have been restored from a backup since then, and continued
    /// differently. Then the client knows only what was written by this time.
    pub at: Option<WallTime>,
    /// The maximum number of messages.
    pub limit: usize,
}

/// What was said in some timelines.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Since {
    /// The messages, ascending by index, each once.
    pub entries: Vec<Entry>,
    /// Set if the client knows less than the query says: `entries` begin after this index.
    pub restored: Option<Index>,
    /// The index up to which this is complete. The next query continues from here.
    pub up_to: Index,
    /// Whether there is more after that.
    pub more: bool,
}

/// A request for all accepted operations after an index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordsQuery {
    /// Only operations with a higher index.
    pub after: Index,
    /// The maximum number of operations.
    pub limit: usize,
}

/// Accepted operations, in the order of the log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Records {
    /// The operations, ascending by index.
    pub entries: Vec<Entry>,
    /// What a backup adds to them.
    pub supplements: Supplements,
    /// The index up to which this is complete. The next query continues from here.
    pub up_to: Index,
    /// Whether there is more after that.
    pub more: bool,
    /// The index up to which operations had been applied. Texts that are erased later may still be in `entries`.
    pub applied: Index,
}
