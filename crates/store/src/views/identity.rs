//! Which log a cache was derived from.

use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use crate::disk_error::DiskError;
use crate::log::LogReader;

/// The fingerprints of a log's first entry and of a late one. Neither erasing nor repairing an entry changes them.
///
/// A damaged entry says nothing for or against a cache, so it is left out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LogIdentity {
    first: Option<u64>,
    latest: Option<(Index, u64)>,
}

enum Fingerprint {
    Of(u64),
    Damaged,
    BeyondTheEnd,
}

impl LogIdentity {
    /// The identity of the same log, once the cache covers it up to `applied`.
    pub(super) fn extended(mut self, log: &LogReader, applied: Index) -> Result<Self, DiskError> {
        if self.first.is_none()
            && let Fingerprint::Of(first) = fingerprint(log, 1)?
        {
            self.first = Some(first);
        }
        if let Fingerprint::Of(latest) = fingerprint(log, applied)? {
            self.latest = Some((applied, latest));
        }
        Ok(self)
    }

    /// Whether a cache of the entries up to `applied` may belong to this log.
    pub(super) fn fits(self, log: &LogReader, applied: Index) -> Result<bool, DiskError> {
        for (index, expected) in self.first.map(|first| (1, first)).into_iter().chain(self.latest) {
            if matches!(fingerprint(log, index)?, Fingerprint::Of(found) if found != expected) {
                return Ok(false);
            }
        }
        Ok(applied == 0 || !matches!(fingerprint(log, applied)?, Fingerprint::BeyondTheEnd))
    }
}

fn fingerprint(log: &LogReader, index: Index) -> Result<Fingerprint, DiskError> {
    match log.entry(index) {
        Ok(Some(entry)) => Ok(Fingerprint::Of(u128::from_le_bytes(entry.fingerprint().0) as u64)),
        Ok(None) => Ok(Fingerprint::BeyondTheEnd),
        Err(error) if error.is_corrupt() => Ok(Fingerprint::Damaged),
        Err(error) => Err(error),
    }
}
