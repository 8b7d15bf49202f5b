//! The voters. The log defines them: an entry that changes them takes effect as soon as it is appended, even
//! before it is on disk.
//!
//! A voter is a servidor *on a disk*, because its votes and acknowledgements are on that disk. After losing
//! its disk, a servidor is a new voter. [`VoterHistory`] knows the voters at each position of the log, so
//! that a change is undone when its entry is dropped. Voters change one at a time (Ongaro 2014, section 4.1,
//! with his correction of 2015), which the replica's `membership` module ensures.
//!
//! # Limitations
//!
//! Nothing here decides which servidores should be voters. Operators choose the desired members, which are
//! part of the replicated state ([`Summary::desired_members`](crate::Summary::desired_members)).

mod history;

pub use history::{PendingReplacement, VoterHistory, VoterSet};
use serde::{Deserialize, Serialize};

/// The configured name of a servidor, like `servidor-1`.
pub type ServerName = String;

/// The maximum number of members in a cluster.
pub const MAX_MEMBERS: usize = 7;

/// Whether `name` is valid for a servidor: 1 to 63 letters, digits, `-`, `_` or `.`.
pub fn is_server_name(name: &str) -> bool {
    (1..=63).contains(&name.len()) && name.bytes().all(|b| b.is_ascii_alphanumeric() || b"-_.".contains(&b))
}

/// The identity of a disk: a random number, drawn when an empty database is created, and again when the disk
/// turns out to have been rolled back.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct DiskId(pub u64);

impl std::fmt::Display for DiskId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

/// A servidor together with its disk.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ServerId {
    /// Stable across restarts.
    pub name: ServerName,
    /// Changes when the disk is replaced or was rolled back.
    pub disk: DiskId,
}

/// One voter.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Voter {
    /// The servidor and its disk.
    pub id: ServerId,
    /// The rank in the Bully election: the highest-ranked eligible servidor becomes coordinator.
    pub rank: u64,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn server_names_are_validated() {
        let longest = "x".repeat(63);
        for good in ["a", "servidor-1", "papo-servidor-0", "S_3.local", &longest] {
            assert!(is_server_name(good), "{good:?}");
        }
        let longer = "x".repeat(64);
        for bad in ["", " ", "two words", "a,b", "a:1", "members:", "servidor-\u{e7}", "a\n", &longer] {
            assert!(!is_server_name(bad), "{bad:?}");
        }
    }
}
