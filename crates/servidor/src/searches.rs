//! The searches that wait for the one thread that answers them.
//!
//! One can take a thousand times as long as another, so their order of arrival would let one person hold up everybody. The person who
//! has lately used the thread least goes first.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::clock::Instant;
use papo_protocol::log::Index;

use crate::queue::Next;

/// How many may wait.
const MOST_WAITING: usize = 256;
/// The time of a search counts against its asker for this many times as long.
const MEMORY: u32 = 64;
/// Without this, somebody who has searched alone for an hour would come last for days.
const LONGEST_CHARGE: Duration = Duration::from_mins(5);

#[derive(Debug)]
struct Waiting<T> {
    asker: Index,
    deadline: Instant,
    search: T,
}

/// A fair queue.
#[derive(Debug)]
pub(crate) struct Searches<T> {
    /// In their order of arrival.
    waiting: Vec<Waiting<T>>,
    /// The asker of the search that runs, and when it began.
    running: Option<(Index, Instant)>,
    /// Until when the earlier searches of each asker count.
    charged_until: BTreeMap<Index, Instant>,
}

impl<T> Searches<T> {
    pub(crate) const fn new() -> Self {
        Self { waiting: Vec::new(), running: None, charged_until: BTreeMap::new() }
    }

    /// Adds a search, to be started before `deadline`. If too many wait, returns the last one of the asker who has the most.
    pub(crate) fn add(&mut self, asker: Index, deadline: Instant, search: T) -> Option<T> {
        self.waiting.push(Waiting { asker, deadline, search });
        if self.waiting.len() <= MOST_WAITING {
            return None;
        }
        let mut counts = BTreeMap::<Index, usize>::new();
        for waiting in &self.waiting {
            *counts.entry(waiting.asker).or_default() += 1;
        }
        let position = (0..self.waiting.len()).max_by_key(|at| counts[&self.waiting[*at].asker])?;
        Some(self.waiting.remove(position).search)
    }

    /// Returns the next search, unless one runs. After [`Next::Do`], call [`Searches::finished`].
    pub(crate) fn next(&mut self, now: Instant) -> Option<Next<T>> {
        if self.running.is_some() {
            return None;
        }
        if let Some(position) = self.waiting.iter().position(|waiting| waiting.deadline <= now) {
            return Some(Next::TooLate(self.waiting.remove(position).search));
        }
        let position =
            (0..self.waiting.len()).min_by_key(|at| self.charged_until.get(&self.waiting[*at].asker))?;
        let Waiting { asker, search, .. } = self.waiting.remove(position);
        self.running = Some((asker, now));
        Some(Next::Do(search))
    }

    /// Notes that the running search is finished.
    pub(crate) fn finished(&mut self, now: Instant) {
        let Some((asker, began)) = self.running.take() else { return };
        self.charged_until.retain(|_, until| *until > now);
        let until = self.charged_until.entry(asker).or_insert(now);
        *until = (*until + now.duration_since(began) * MEMORY).min(now + LONGEST_CHARGE);
    }

    /// Returns whether no search waits or runs.
    pub(crate) fn is_empty(&self) -> bool {
        self.waiting.is_empty() && self.running.is_none()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LATER: Instant = Instant::from_nanos(u64::MAX);
    const GREEDY: [Index; 3] = [1, 2, 3];
    const MODEST: Index = 4;

    /// Runs the next search, which is its asker's id, and returns that.
    fn run(searches: &mut Searches<Index>, now: &mut Instant) -> Index {
        let Some(Next::Do(asker)) = searches.next(*now) else { panic!("one waits") };
        assert_eq!(searches.next(*now), None, "one runs at a time");
        *now = *now + Duration::from_millis(if asker == MODEST { 5 } else { 700 });
        searches.finished(*now);
        asker
    }

    #[test]
    fn quick_searches_overtake_all_that_the_askers_of_slow_ones_have_queued() {
        let (mut searches, mut now) = (Searches::new(), Instant::ZERO);
        for asker in GREEDY.into_iter().flat_map(|asker| [asker; 50]) {
            searches.add(asker, LATER, asker);
        }
        for _ in 0..20 {
            assert_eq!(GREEDY.map(|_| run(&mut searches, &mut now)), GREEDY, "they take turns");
            for _ in 0..3 {
                searches.add(MODEST, LATER, MODEST);
                assert_eq!(run(&mut searches, &mut now), MODEST);
            }
        }
    }

    #[test]
    fn a_full_queue_turns_away_the_asker_who_has_filled_it() {
        let mut searches = Searches::new();
        for number in 0..MOST_WAITING {
            assert_eq!(searches.add(GREEDY[0], LATER, number), None);
        }
        assert_eq!(searches.add(GREEDY[0], LATER, 1000), Some(1000));
        assert_eq!(searches.add(MODEST, LATER, 1001), Some(MOST_WAITING - 1));
    }

    #[test]
    fn a_late_search_is_dropped_and_does_not_count_as_running() {
        let mut searches = Searches::new();
        searches.add(MODEST, LATER, 1);
        searches.add(MODEST, Instant::ZERO, 2);
        assert_eq!(searches.next(Instant::ZERO), Some(Next::TooLate(2)));
        assert_eq!(searches.next(Instant::ZERO), Some(Next::Do(1)));
        assert!(!searches.is_empty());
        searches.finished(Instant::ZERO);
        assert!(searches.is_empty());
    }
}
