//! Which entries are damaged on this disk, and how their repairs stand.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::time::Duration;

use super::repairing::Attempt;
use crate::StateMachine;
use crate::clock::Instant;
use crate::log::{Index, LogEntry};
use crate::repair::{Condition, Troubles};

/// How many attempts run at a time. Their answers share a connection with the heartbeats.
const AT_A_TIME: usize = 4;
/// See [`Troubles::postpone`].
const PAUSE_PER_RUN: Duration = Duration::from_millis(50);

/// Runs of damaged entries, each named by its first index. A cut file lacks millions in one run.
#[derive(Debug)]
pub(super) struct Repairs<S: StateMachine> {
    /// The last index of each run.
    runs: BTreeMap<Index, Index>,
    troubles: Troubles<Index>,
    pub(super) attempts: BTreeMap<Index, Attempt<S::Entry>>,
    /// The last entry that was applied before the newest run was known. A copy must come with the erasures up to there.
    pub(super) erased_up_to: Index,
    /// What later entries have erased from the runs.
    erasures: Vec<<S::Entry as LogEntry>::Erasure>,
}

impl<S: StateMachine> Repairs<S> {
    pub(super) fn new() -> Self {
        let (runs, troubles, attempts, erasures) = Default::default();
        Self { runs, troubles, attempts, erased_up_to: 0, erasures }
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (RangeInclusive<Index>, Condition)> {
        self.troubles.range(..).map(|(first, condition)| (first..=self.runs[&first], condition))
    }

    /// `None` unless this entry is known to be damaged.
    pub(super) fn condition(&self, index: Index) -> Option<Condition> {
        self.troubles.condition(*self.run_with(index)?.start())
    }

    pub(super) fn run_with(&self, index: Index) -> Option<RangeInclusive<Index>> {
        let (first, last) = self.runs.range(..=index).next_back()?;
        (index <= *last).then_some(*first..=*last)
    }

    /// Adds those of these entries that are in no run yet. Returns whether there were any.
    pub(super) fn add(&mut self, now: Instant, damaged: RangeInclusive<Index>) -> bool {
        let (mut first, last) = damaged.into_inner();
        let before = self.runs.len();
        while first <= last {
            let end = self.run_with(first).map(|known| *known.end()).unwrap_or_else(|| {
                let end = self.runs.range(first..=last).next().map_or(last, |(next, _)| next - 1);
                self.runs.insert(first, end);
                self.troubles.add(now, first);
                end
            });
            first = end + 1;
        }
        self.runs.len() > before
    }

    /// Replaces a run by those parts of it that are still damaged, each of which gets an attempt of its own.
    pub(super) fn replace(
        &mut self,
        now: Instant,
        first: Index,
        parts: impl IntoIterator<Item = RangeInclusive<Index>>,
    ) {
        self.remove(first);
        for part in parts {
            self.add(now, part);
        }
        if self.runs.is_empty() {
            self.erasures.clear();
        }
    }

    /// Lets a run end at `last`, and makes the rest of it another run.
    pub(super) fn split_after(&mut self, now: Instant, last: Index) {
        if let Some(run) = self.run_with(last) {
            self.runs.insert(*run.start(), last);
            self.add(now, last + 1..=*run.end());
        }
    }

    /// Forgets the runs from this index on, because their entries are replaced.
    pub(super) fn abandon_from(&mut self, index: Index) {
        for first in self.runs.range(index..).map(|(first, _)| *first).collect::<Vec<_>>() {
            self.remove(first);
        }
    }

    fn remove(&mut self, first: Index) {
        self.runs.remove(&first);
        self.troubles.remove(first);
        self.attempts.remove(&first);
    }

    /// Returns the run whose turn it is.
    pub(super) fn due(&self, now: Instant) -> Option<RangeInclusive<Index>> {
        self.run_with(self.troubles.first_due(now).filter(|_| self.attempts.len() < AT_A_TIME)?)
    }

    /// Begins an attempt, or its next step.
    pub(super) fn begin(&mut self, first: Index, attempt: Attempt<S::Entry>) {
        self.troubles.begin_attempt(first);
        self.attempts.insert(first, attempt);
    }

    /// Ends an attempt that has not repaired its run.
    pub(super) fn postpone(&mut self, now: Instant, first: Index, condition: Condition) {
        self.attempts.remove(&first);
        self.troubles.postpone(now, first, condition, PAUSE_PER_RUN);
    }

    pub(super) fn hurry_run(&mut self, now: Instant, first: Index) {
        self.troubles.hurry(now, first);
    }

    /// Ends all pauses.
    pub(super) fn hurry(&mut self, now: Instant) {
        for first in self.runs.keys() {
            self.troubles.hurry(now, *first);
        }
    }

    pub(super) fn deadline(&self) -> Option<Instant> {
        let next = self.troubles.next_due().filter(|_| self.attempts.len() < AT_A_TIME);
        self.attempts.values().filter_map(Attempt::deadline).chain(next).min()
    }

    /// Whether an attempt runs, or is due.
    pub(super) fn is_trying(&self, now: Instant) -> bool {
        !self.attempts.is_empty() || self.troubles.first_due(now).is_some()
    }

    pub(super) fn note_erasure(&mut self, what: <S::Entry as LogEntry>::Erasure) {
        if self.run_with(what.into()).is_some() {
            self.erasures.push(what);
        }
    }

    pub(super) fn has_erased_from(&self, index: Index) -> bool {
        self.erasures.iter().any(|what| (*what).into() == index)
    }

    /// Erases from a copy what was erased from its entry during the repair.
    pub(super) fn erase_from(&self, entry: &mut S::Entry) {
        let index = entry.header().index;
        self.erasures.iter().filter(|what| (**what).into() == index).for_each(|what| entry.erase(*what));
    }
}
