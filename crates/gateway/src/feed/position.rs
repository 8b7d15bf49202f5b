//! The id of an event: all that another gateway needs to continue a stream.

use std::fmt;
use std::time::SystemTime;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;

/// A stream is in the order of the log, so one index is its position in any number of conversations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Position {
    /// Everything up to this index was sent.
    pub(crate) index: Index,
    /// The chat's time then. It reveals that older disks were put back, after which indexes are used again.
    pub(crate) at: WallTime,
    /// A digest of the cluster's id, which changes when a backup is restored.
    pub(crate) cluster: u32,
}

impl Position {
    /// The present moment, for a stream that cannot ask the chat for its index yet. `at` is the gateway's time.
    pub(crate) fn waiting() -> Self {
        Self { index: 0, at: wall_time(), cluster: 0 }
    }

    pub(crate) const fn is_waiting(self) -> bool {
        self.index == 0 && self.cluster == 0
    }

    /// Reads an id. Returns `None` if it is damaged.
    pub(crate) fn parse(id: &str) -> Option<Self> {
        let mut parts = id.split('-');
        let index = parts.next()?.parse().ok()?;
        let at = WallTime::from_nanos(i64::from_str_radix(parts.next()?, 16).ok()?);
        let position = Self { index, at, cluster: u32::from_str_radix(parts.next()?, 16).ok()? };
        (position.to_string() == id).then_some(position)
    }
}

/// It ends with a checksum, because a damaged index would silently skip or repeat messages.
impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let fields = format!("{}-{:x}-{:x}", self.index, self.at.as_nanos(), self.cluster);
        write!(f, "{fields}-{:08x}", digest(&fields))
    }
}

/// The gateway's time, which may differ from the chat's.
pub(crate) fn wall_time() -> WallTime {
    WallTime::UNIX_EPOCH.plus(SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default())
}

pub(crate) fn digest(text: &str) -> u32 {
    let [a, b, c, d, ..] = *blake3::hash(text.as_bytes()).as_bytes();
    u32::from_le_bytes([a, b, c, d])
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn an_id_is_read_only_if_it_is_whole(index: u64, at in 0..i64::MAX, cluster: u32, place in 0..60usize, other in "[-+0-9a-fé]?") {
            let position = Position { index, at: WallTime::from_nanos(at), cluster };
            let id = position.to_string();
            prop_assert_eq!(Position::parse(&id), Some(position));
            let (before, after) = id.split_at(place % id.len());
            let damaged = format!("{before}{other}{}", &after[1..]);
            prop_assert_eq!(Position::parse(&damaged).is_some(), damaged == id);
            prop_assert_eq!(Position::parse(before), None);
        }
    }
}
