//! What applied entries have left to publish.
//!
//! The coordinator publishes in log order. Heartbeats carry the last published index. A successor continues
//! from there. If the last heartbeat came too late, both publish the same, and receivers must recognise
//! the duplicates.

use std::collections::VecDeque;

use crate::log::Index;

/// How many publications a follower keeps, in case it has to publish them. Heartbeats arrive every 100 ms.
const MAX_KEPT: usize = 65_536;

#[derive(Debug)]
pub(super) struct Publishing<P> {
    pending: VecDeque<(Index, P)>,
    published: Index,
}

impl<P> Publishing<P> {
    pub(super) fn new() -> Self {
        Self { pending: VecDeque::new(), published: 0 }
    }

    /// Queues the publication of an applied entry.
    pub(super) fn enqueue(&mut self, index: Index, publication: P) {
        if index > self.published {
            if self.pending.len() == MAX_KEPT {
                self.pending.pop_front();
            }
            self.pending.push_back((index, publication));
        }
    }

    /// Records that another servidor has published everything up to `index`.
    pub(super) fn published_elsewhere(&mut self, index: Index) {
        self.published = self.published.max(index);
        while self.pending.front().is_some_and(|(index, _)| *index <= self.published) {
            self.pending.pop_front();
        }
    }

    /// Returns the next publication, and counts it as published. Only the coordinator calls this.
    pub(super) fn next_to_publish(&mut self) -> Option<P> {
        let (index, publication) = self.pending.pop_front()?;
        self.published = index;
        Some(publication)
    }

    /// The index up to which everything is published.
    pub(super) fn published(&self) -> Index {
        self.published
    }
}
