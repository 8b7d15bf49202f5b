//! The envelopes that were sent, and from which the bot's position follows.
//!
//! Bolt for Python never acknowledges an event that it has no listener for. So an envelope also counts as heard once the bot answers a
//! ping that was sent [`PATIENCE`] later.

use std::collections::VecDeque;
use std::time::Duration;

use papo_core::log::Index;

const PATIENCE: Duration = Duration::from_secs(3);
/// No further page of events is read while this many envelopes lack an acknowledgement.
const MAX_UNACKNOWLEDGED: usize = 250;
/// Nor while the position is this many envelopes behind.
const MAX_ENVELOPES: usize = 2000;

/// Times count from the start of the connection.
#[derive(Default)]
pub(super) struct InFlight {
    /// The first one is never acknowledged.
    envelopes: VecDeque<Sent>,
    /// The number of the first one.
    first: u64,
    unacknowledged: usize,
    heard: Index,
}

struct Sent {
    index: Index,
    at: Duration,
    is_acknowledged: bool,
}

impl InFlight {
    /// Returns the envelope's number. Add all envelopes of one index before anything is acknowledged.
    pub(super) fn add(&mut self, index: Index, at: Duration) -> u64 {
        self.envelopes.push_back(Sent { index, at, is_acknowledged: false });
        self.unacknowledged += 1;
        self.first + self.envelopes.len() as u64 - 1
    }

    pub(super) fn acknowledge(&mut self, number: u64) {
        let position = number.checked_sub(self.first).and_then(|position| usize::try_from(position).ok());
        if let Some(sent) = position.and_then(|position| self.envelopes.get_mut(position)) {
            self.unacknowledged -= usize::from(!sent.is_acknowledged);
            sent.is_acknowledged = true;
        }
        self.pong(Duration::ZERO);
    }

    /// Notes that the bot has answered the ping of this time.
    pub(super) fn pong(&mut self, ping: Duration) {
        while let Some(sent) =
            self.envelopes.pop_front_if(|sent| sent.is_acknowledged || sent.at + PATIENCE <= ping)
        {
            self.first += 1;
            self.unacknowledged -= usize::from(!sent.is_acknowledged);
            if self.envelopes.front().is_none_or(|next| next.index > sent.index) {
                self.heard = sent.index;
            }
        }
    }

    /// From when on a ping would advance the position.
    pub(super) fn ping_due(&self) -> Option<Duration> {
        self.envelopes.front().map(|first| first.at + PATIENCE)
    }

    pub(super) const fn heard(&self) -> Index {
        self.heard
    }

    pub(super) fn has_room(&self) -> bool {
        self.unacknowledged < MAX_UNACKNOWLEDGED && self.envelopes.len() < MAX_ENVELOPES
    }

    /// Forgets everything. The numbers go on, so that a late acknowledgement means no new envelope.
    pub(super) fn clear(&mut self) {
        *self = Self { first: self.first + self.envelopes.len() as u64, ..Self::default() };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_position_passes_an_index_only_with_all_envelopes_up_to_it() {
        let mut sent = InFlight::default();
        let [first, message, mention, last] = [5, 7, 7, 9].map(|index| sent.add(index, Duration::ZERO));
        for (number, heard) in [(last, 0), (message, 0), (99, 0), (first, 5), (first, 5), (mention, 9)] {
            sent.acknowledge(number);
            assert_eq!(sent.heard(), heard);
        }
    }

    #[test]
    fn only_a_later_ping_stands_for_an_acknowledgement() {
        let mut sent = InFlight::default();
        for index in 1..=MAX_UNACKNOWLEDGED as u64 {
            sent.add(index, Duration::from_secs(index));
        }
        sent.pong(PATIENCE);
        assert_eq!((sent.heard(), sent.has_room()), (0, false));
        sent.pong(PATIENCE + Duration::from_secs(2));
        assert_eq!((sent.heard(), sent.has_room()), (2, true));
    }

    #[test]
    fn an_acknowledgement_from_before_a_new_start_counts_for_nothing() {
        let mut sent = InFlight::default();
        let earlier = sent.add(8, Duration::ZERO);
        sent.clear();
        sent.add(3, Duration::ZERO);
        sent.acknowledge(earlier);
        assert_eq!(sent.heard(), 0);
    }
}
