//! The copies that are bad, and when each is tried next.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeBounds;
use std::time::Duration;

use crate::clock::Instant;

/// The pause between two attempts doubles from the first to the longest. What is lost has the longest at once.
const FIRST_PAUSE: Duration = Duration::from_millis(500);
const LONGEST_PAUSE: Duration = Duration::from_secs(15);

/// What is known about a bad copy, from the mildest to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Condition {
    /// The first attempt to replace it has not ended.
    Mending,
    /// Another servidor has a good one, but this copy has gone too often.
    GivenUp,
    /// An attempt has neither replaced it, nor shown that it is lost.
    Unmended,
    /// Nobody has a good one.
    Lost,
}

#[derive(Debug)]
struct Trouble {
    condition: Condition,
    /// `None` during an attempt.
    due: Option<Instant>,
    pause: Duration,
}

/// Bad copies, by whatever names them.
#[derive(Debug)]
pub struct Troubles<K> {
    by_key: BTreeMap<K, Trouble>,
    queue: BTreeSet<(Instant, K)>,
}

impl<K> Default for Troubles<K> {
    fn default() -> Self {
        Self { by_key: BTreeMap::new(), queue: BTreeSet::new() }
    }
}

impl<K: Copy + Ord> Troubles<K> {
    /// Those in a range, in order.
    pub fn range(&self, keys: impl RangeBounds<K>) -> impl DoubleEndedIterator<Item = (K, Condition)> {
        self.by_key.range(keys).map(|(key, trouble)| (*key, trouble.condition))
    }

    /// How many there are.
    pub fn count(&self) -> usize {
        self.by_key.len()
    }

    /// `None` unless this copy is known to be bad.
    pub fn condition(&self, key: K) -> Option<Condition> {
        self.by_key.get(&key).map(|trouble| trouble.condition)
    }

    /// Adds a bad copy. One that is known already keeps its turn, or two servidores would make each other ask without a pause.
    pub fn add(&mut self, now: Instant, key: K) {
        self.by_key.entry(key).or_insert_with(|| {
            self.queue.insert((now, key));
            Trouble { condition: Condition::Mending, due: Some(now), pause: FIRST_PAUSE }
        });
    }

    /// Forgets a copy.
    pub fn remove(&mut self, key: K) {
        self.set_due(key, None);
        self.by_key.remove(&key);
    }

    /// Ends the pause of a copy, if it has one.
    pub fn hurry(&mut self, now: Instant, key: K) {
        if self.by_key.get(&key).is_some_and(|trouble| trouble.due > Some(now)) {
            self.set_due(key, Some(now));
        }
    }

    /// When the next attempt is due.
    pub fn next_due(&self) -> Option<Instant> {
        self.queue.first().map(|(due, _)| *due)
    }

    /// The copy whose turn it is.
    pub fn first_due(&self, now: Instant) -> Option<K> {
        self.queue.first().filter(|(due, _)| *due <= now).map(|(_, key)| *key)
    }

    /// Gives a copy no turn until its attempt is [postponed](Troubles::postpone).
    pub fn begin_attempt(&mut self, key: K) {
        self.set_due(key, None);
    }

    /// Sets the condition of a copy, and gives it another turn after a pause. That may grow by `each` for every bad copy, which limits
    /// the rate of all attempts.
    pub fn postpone(&mut self, now: Instant, key: K, condition: Condition, each: Duration) {
        let longest = LONGEST_PAUSE.max(each * self.by_key.len() as u32);
        let Some(trouble) = self.by_key.get_mut(&key) else { return };
        let due = now + if condition == Condition::Lost { longest } else { trouble.pause };
        trouble.pause = longest.min(trouble.pause * 2);
        trouble.condition = condition;
        self.set_due(key, Some(due));
    }

    fn set_due(&mut self, key: K, due: Option<Instant>) {
        let Some(trouble) = self.by_key.get_mut(&key) else { return };
        if let Some(earlier) = std::mem::replace(&mut trouble.due, due) {
            self.queue.remove(&(earlier, key));
        }
        self.queue.extend(due.map(|due| (due, key)));
    }
}
