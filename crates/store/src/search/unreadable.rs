//! The entries that the indexer could not read, because the log is damaged there.
//!
//! No new segment covers them, so a search reads them itself, and fails rather than miss a message.

use std::ops::RangeInclusive;
use std::time::{Duration, Instant};

use papo_protocol::log::Index;

/// Runs of such entries, ascending, each with the time at which it was tried.
#[derive(Default)]
pub(super) struct Unreadable(Vec<(RangeInclusive<Index>, Instant)>);

impl Unreadable {
    pub(super) fn add(&mut self, entries: RangeInclusive<Index>) {
        let at = self.0.partition_point(|(run, _)| run.start() < entries.start());
        self.0.insert(at, (entries, Instant::now()));
    }

    /// Lets the runs be tried again that have waited this long.
    pub(super) fn forget_older_than(&mut self, age: Duration) {
        self.0.retain(|(_, tried_at)| tried_at.elapsed() < age);
    }

    pub(super) fn overlaps(&self, entries: &RangeInclusive<Index>) -> bool {
        self.0.iter().any(|(run, _)| run.start() <= entries.end() && entries.start() <= run.end())
    }

    /// The other parts of these entries, ascending.
    pub(super) fn split(&self, entries: RangeInclusive<Index>) -> Vec<RangeInclusive<Index>> {
        let ((mut next, last), mut parts) = (entries.into_inner(), Vec::new());
        for (run, _) in &self.0 {
            parts.push(next..=last.min(run.start() - 1));
            next = next.max(run.end() + 1);
        }
        parts.push(next..=last);
        parts.retain(|part| !part.is_empty());
        parts
    }
}
