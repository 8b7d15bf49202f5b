//! Tells how much of an earlier backup a later one still has.
//!
//! Only logins and messages count, and those of deleted channels do not: other records may leave an export, or are
//! left out of a restore. They are recognized by their time, which a restore keeps.

use std::collections::HashSet;

use papo_core::chat::Operation;
use papo_core::log::Index;
use papo_service::Failure;

use super::archive::{Saved, records};
use super::source::Source;

/// What a backup has, in eight bytes a record.
#[derive(Default)]
pub(crate) struct Contents {
    /// Sorted.
    times: Vec<i64>,
    deleted_channels: HashSet<Index>,
}

impl Contents {
    pub(crate) fn of(backup: &Source) -> Result<Self, Failure> {
        let mut contents = Self::default();
        for saved in records(backup)? {
            if matches!(saved.old.operation, Operation::DeleteChannel(_)) {
                contents.deleted_channels.extend(named_ids(&saved));
            }
            contents.times.extend(time(&saved));
        }
        contents.times.sort_unstable();
        Ok(contents)
    }

    /// Returns how many records of an earlier backup are missing here, and how many should be here.
    pub(crate) fn missing_of(&self, earlier: &Source) -> Result<(u64, u64), Failure> {
        let is_deleted = |saved: &Saved| named_ids(saved).iter().any(|id| self.deleted_channels.contains(id));
        let expected = records(earlier)?.filter(|saved| !is_deleted(saved)).filter_map(|saved| time(&saved));
        Ok(expected.fold((0, 0), |(missing, total), time| {
            (missing + u64::from(self.times.binary_search(&time).is_err()), total + 1)
        }))
    }
}

/// The time of a record that counts.
fn time(saved: &Saved) -> Option<i64> {
    use Operation::{Login, SendMessage, SendToChannel};
    matches!(saved.old.operation, Login(_) | SendToChannel(_) | SendMessage(_))
        .then(|| saved.old.time.as_nanos())
}

/// The ids of the names in the operation, without its author.
fn named_ids(saved: &Saved) -> &[Index] {
    saved.provenance.as_ref().and_then(|provenance| provenance.ids.get(1..)).unwrap_or_default()
}
