//! Tells how much of an earlier backup a later one still has.
//!
//! Only logins and messages count, and those of deleted channels do not: other records may leave an export, or are
//! left out of a restore. They are recognized by their time, which a restore keeps.

use std::collections::HashSet;

use papo_core::chat::{Operation, Provenance, Record};
use papo_core::clock::WallTime;
use papo_core::log::Index;
use papo_service::Failure;

use super::archive::{announces_files, records};
use super::source::Source;
use crate::export::downloads::files_in;

/// What a backup has, in eight bytes a record.
#[derive(Default)]
pub(crate) struct Contents {
    /// See [`key`].
    keys: Vec<u64>,
    deleted_channels: HashSet<Index>,
}

/// How many things are missing, of how many that should be there.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub(crate) struct Loss {
    pub(crate) missing: u64,
    pub(crate) total: u64,
}

impl Loss {
    fn count(&mut self, is_missing: bool) {
        (self.missing, self.total) = (self.missing + u64::from(is_missing), self.total + 1);
    }

    pub(crate) const fn is_most(self) -> bool {
        self.missing > self.total / 2
    }
}

impl Contents {
    pub(crate) fn add(&mut self, Record { operation, time, .. }: &Record, provenance: Option<&Provenance>) {
        if matches!(operation, Operation::DeleteChannel(_)) {
            self.deleted_channels.extend(named_ids(provenance));
        }
        if counts(operation) {
            let has_text = operation.text().is_some_and(|text| text.as_str().is_some());
            self.keys.push(key(*time, has_text && files_in(operation).is_empty()));
        }
    }

    /// Returns which records of an earlier backup are missing here, and which of its messages are here without their files.
    pub(crate) fn missing_of(&mut self, earlier: &Source) -> Result<(Loss, Loss), Failure> {
        self.keys.sort_unstable();
        let (mut all, mut with_files) = (Loss::default(), Loss::default());
        for saved in records(earlier)?.filter(|saved| counts(&saved.old.operation)) {
            if named_ids(saved.provenance.as_ref()).iter().any(|id| self.deleted_channels.contains(id)) {
                continue;
            }
            let [is_plain, is_other] =
                [true, false].map(|is_plain| self.keys.binary_search(&key(saved.old.time, is_plain)).is_ok());
            all.count(!is_plain && !is_other);
            if !files_in(&saved.old.operation).is_empty() {
                with_files.count(is_plain && !is_other);
            }
        }
        if with_files.missing > 0 && !announces_files(earlier)? {
            with_files = Loss::default();
        }
        earlier.require_read()?;
        Ok((all, with_files))
    }
}

fn counts(operation: &Operation) -> bool {
    matches!(operation, Operation::Login(_) | Operation::SendToChannel(_) | Operation::SendMessage(_))
}

/// The time of a record, and whether it is a message that is not deleted and has no files.
fn key(time: WallTime, is_plain: bool) -> u64 {
    time.as_micros() << 1 | u64::from(is_plain)
}

/// The ids of the names in the operation, without its author.
fn named_ids(provenance: Option<&Provenance>) -> &[Index] {
    provenance.and_then(|provenance| provenance.ids.get(1..)).unwrap_or_default()
}
