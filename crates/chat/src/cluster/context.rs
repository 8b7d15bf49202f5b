//! How an entry came into the log, as its rules see that.

use papo_protocol::RestoreStep;
use papo_protocol::log::{Entry, Payload};

use super::Cluster;
use crate::operation::ApplyContext;

impl Cluster {
    pub(crate) fn context_of(&self, entry: &Entry) -> ApplyContext {
        let native = ApplyContext {
            index: entry.index,
            time: entry.first_written().0,
            author: entry.author.id(entry.index),
            is_authenticated: entry.is_authenticated,
            is_imported: false,
            is_restored: false,
            is_implied: false,
            is_tracked: self.is_tracked(entry.index),
        };
        match entry.payload {
            Payload::Restore(RestoreStep::Record { is_authenticated, is_tracked, clock, .. }) => {
                // Every request that a chat has logged has a clock.
                let is_implied = clock.get() == 0;
                ApplyContext {
                    is_authenticated,
                    is_imported: true,
                    is_restored: true,
                    is_implied,
                    is_tracked,
                    ..native
                }
            }
            Payload::Imported { .. } => {
                ApplyContext { is_authenticated: true, is_imported: true, is_tracked: false, ..native }
            }
            _ => native,
        }
    }
}
