use std::fmt;

use serde::{Deserialize, Serialize};

/// A hash over all applied entries and their outcomes.
///
/// Two replicas with the same digest at the same index applied the same log with the same results; with
/// different digests they did not. Erasing a part of an entry must change no digest.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct HistoryDigest(pub [u8; 16]);

impl HistoryDigest {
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
