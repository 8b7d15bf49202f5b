use std::fmt;

use serde::{Deserialize, Serialize};

use super::outcome::Outcome;
use crate::hash::hash;
use crate::log::Entry;

/// A hash over all applied entries and their outcomes.
///
/// Two replicas with the same digest at the same index applied the same log with the same results; with
/// different digests they did not. Texts are covered by their salted hashes, so erasing one changes no
/// digest.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct HistoryDigest([u8; 16]);

impl HistoryDigest {
    /// The digest after one more entry. `is_retry` distinguishes a retry from the first request.
    pub(super) fn extend(self, entry: &Entry, outcome: Outcome, is_retry: bool) -> Self {
        let mut entry = entry.clone();
        entry.take_plaintexts();
        let mut bytes = Vec::with_capacity(256);
        bytes.extend(self.0);
        bytes.push(outcome.code() | u8::from(is_retry) << 7);
        rmp_serde::encode::write(&mut bytes, &entry).expect("an entry is plain data");
        Self(hash(&bytes))
    }

    /// The digest of one entry by itself.
    pub(crate) fn of(entry: &Entry) -> Self {
        Self::default().extend(entry, Outcome::Done, false)
    }

    /// The digest as it is compared and stored.
    pub const fn as_bytes(&self) -> &[u8; 16] {
        &self.0
    }
}

impl fmt::Display for HistoryDigest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:032x}", u128::from_be_bytes(self.0))
    }
}

impl fmt::Debug for HistoryDigest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "HistoryDigest({self})")
    }
}
