//! The envelopes that were sent, and from which the bot's position follows.
//!
//! Bolt for Python never acknowledges an event that it has no listener for. So an envelope also counts as received once the bot answers a
//! ping that was sent [`PATIENCE`] later. The position then passes it, and it is left to the retries.

use std::collections::VecDeque;
use std::time::Duration;

use papo_protocol::log::Index;

use super::retries::{Cause, Retries};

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
    /// The highest number that the bot has acknowledged. It has received all before that.
    last_acknowledged: u64,
    /// Whether the program reports the result of each event, so that nothing else stands for that.
    pub(super) is_explicit: bool,
    pub(super) retries: Retries,
}

struct Sent {
    index: Index,
    /// `None` for what is never repeated, such as a command.
    part: Option<u32>,
    at: Duration,
    is_acknowledged: bool,
}

impl InFlight {
    pub(super) fn new(is_explicit: bool) -> Self {
        Self { is_explicit, ..Self::default() }
    }

    /// Returns the envelope's number. Add all envelopes of one index before anything is acknowledged.
    pub(super) fn add(&mut self, index: Index, part: Option<u32>, at: Duration) -> u64 {
        self.envelopes.push_back(Sent { index, part, at, is_acknowledged: false });
        self.unacknowledged += 1;
        self.first + self.envelopes.len() as u64 - 1
    }

    /// Lets the position pass an index once it has passed all envelopes so far.
    pub(super) fn pass(&mut self, index: Index) {
        if self.envelopes.back().is_none_or(|last| last.index < index) {
            self.envelopes.push_back(Sent { index, part: None, at: Duration::ZERO, is_acknowledged: true });
            self.pong(Duration::ZERO);
        }
    }

    pub(super) fn acknowledge(&mut self, number: u64) {
        let position = number.checked_sub(self.first).and_then(|position| usize::try_from(position).ok());
        if let Some(sent) = position.and_then(|position| self.envelopes.get_mut(position)) {
            self.unacknowledged -= usize::from(!sent.is_acknowledged);
            sent.is_acknowledged = true;
            self.last_acknowledged = self.last_acknowledged.max(number);
        }
        self.pong(Duration::ZERO);
    }

    /// Notes that the bot has answered the ping of this time.
    pub(super) fn pong(&mut self, ping: Duration) {
        while self.is_first_received(ping)
            && let Some(sent) = self.envelopes.pop_front()
        {
            if let Some(part) = sent.part.filter(|_| !sent.is_acknowledged) {
                self.retries.add((sent.index, part), Cause::Timeout, sent.at + PATIENCE);
            }
            self.first += 1;
            self.unacknowledged -= usize::from(!sent.is_acknowledged);
            if self.envelopes.front().is_none_or(|next| next.index > sent.index) {
                self.heard = sent.index;
            }
        }
    }

    fn is_first_received(&self, ping: Duration) -> bool {
        self.envelopes.front().is_some_and(|sent| match sent.part {
            _ if sent.is_acknowledged => true,
            Some(_) if self.is_explicit => false,
            // Otherwise the acknowledged events behind it would come again after a restart.
            Some(_) if self.retries.is_persistent && self.first < self.last_acknowledged => true,
            _ => sent.at + PATIENCE <= ping,
        })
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

    /// Forgets all envelopes. The numbers go on, so that a late acknowledgement means no new envelope.
    pub(super) fn clear(&mut self) {
        self.first += std::mem::take(&mut self.envelopes).len() as u64;
        self.unacknowledged = 0;
        self.heard = 0;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_position_passes_an_index_only_with_all_envelopes_up_to_it() {
        let mut sent = InFlight::default();
        let [first, message, mention, last] = [5, 7, 7, 9].map(|index| sent.add(index, None, Duration::ZERO));
        for (number, heard) in [(last, 0), (message, 0), (99, 0), (first, 5), (first, 5), (mention, 9)] {
            sent.acknowledge(number);
            assert_eq!(sent.heard(), heard);
        }
    }

    #[test]
    fn only_a_later_ping_stands_for_an_acknowledgement() {
        let mut sent = InFlight::default();
        for index in 1..=MAX_UNACKNOWLEDGED as u64 {
            sent.add(index, Some(0), Duration::from_secs(index));
        }
        sent.pong(PATIENCE);
        assert_eq!((sent.heard(), sent.has_room()), (0, false));
        sent.pong(PATIENCE + Duration::from_secs(2));
        assert_eq!((sent.heard(), sent.has_room()), (2, true));
    }

    #[test]
    fn an_unacknowledged_event_holds_back_the_position_only_of_a_program_that_reports_results() {
        for (is_explicit, heard, repeated) in [(false, 9, &[(5, 1)][..]), (true, 0, &[])] {
            let mut sent = InFlight::new(is_explicit);
            sent.retries.is_persistent = true;
            let [_, second] = [1, 2].map(|part| sent.add(5, Some(part), Duration::ZERO));
            sent.pass(9);
            assert_eq!(sent.heard(), 0);
            sent.acknowledge(second);
            assert_eq!((sent.heard(), sent.retries.due(Duration::ZERO).next()), (heard, None));
            sent.pong(PATIENCE);
            assert_eq!(sent.retries.due(PATIENCE).collect::<Vec<_>>(), repeated);
        }
    }

    #[test]
    fn an_acknowledgement_from_before_a_new_start_counts_for_nothing() {
        let mut sent = InFlight::default();
        let earlier = sent.add(8, None, Duration::ZERO);
        sent.clear();
        sent.add(3, None, Duration::ZERO);
        sent.acknowledge(earlier);
        assert_eq!(sent.heard(), 0);
    }
}
