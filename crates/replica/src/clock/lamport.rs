use serde::{Deserialize, Serialize};

/// A Lamport clock (Lamport 1978, "Time, Clocks, and the Ordering of Events in a Distributed System", rules
/// IR1 and IR2).
///
/// All values stay below 2^53, so that JavaScript clients can represent them exactly. A received value that
/// is more than [`Lamport::MAX_AHEAD`] ahead is ignored: otherwise one client with a corrupt clock could use
/// up the range.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "u64", into = "u64")]
pub struct Lamport(u64);

impl TryFrom<u64> for Lamport {
    type Error = &'static str;

    /// Checks a clock received from another replica. It must be below [`Lamport::LIMIT`].
    fn try_from(value: u64) -> Result<Self, Self::Error> {
        if value < Self::LIMIT { Ok(Self(value)) } else { Err("a Lamport clock must be below 2^53") }
    }
}

impl From<Lamport> for u64 {
    fn from(clock: Lamport) -> Self {
        clock.0
    }
}

impl Lamport {
    /// A received clock that is further ahead than this is ignored.
    pub const MAX_AHEAD: u64 = 1 << 20;
    /// No clock reaches this value.
    pub const LIMIT: u64 = 1 << 53;

    /// The clock that shows `value`, capped below [`Lamport::LIMIT`].
    pub const fn new(value: u64) -> Self {
        if value < Self::LIMIT { Self(value) } else { Self(Self::LIMIT - 1) }
    }

    /// What the clock shows.
    pub const fn get(self) -> u64 {
        self.0
    }

    /// IR1: the clock after one more local event.
    #[must_use]
    pub const fn tick(self) -> Self {
        Self::new(self.0 + 1)
    }

    /// IR2: the clock after receiving `received`. It is later than both, unless `received` is too far ahead
    /// and ignored.
    #[must_use]
    pub const fn receive(self, received: Self) -> Self {
        let is_plausible = received.0 <= self.0.saturating_add(Self::MAX_AHEAD);
        if is_plausible && received.0 > self.0 { received.tick() } else { self.tick() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn a_received_event_is_later_than_what_was_known(own in 0..Lamport::LIMIT - 2, other in any::<u64>()) {
            prop_assert!(Lamport::new(own).receive(Lamport::new(other)) > Lamport::new(own));
        }

        #[test]
        fn a_plausible_clock_advances_ours(own in 0..1u64 << 40, ahead in 0..=Lamport::MAX_AHEAD) {
            let other = Lamport::new(own + ahead);
            prop_assert!(Lamport::new(own).receive(other) > other);
        }
    }

    #[test]
    fn an_implausible_clock_is_ignored() {
        assert_eq!(Lamport::new(7).receive(Lamport::new(u64::MAX)), Lamport::new(8));
        assert_eq!(Lamport::new(7).receive(Lamport::new(8 + Lamport::MAX_AHEAD)), Lamport::new(8));
    }
}
