//! Replacing damaged entries by the copies of other servidores. No coordinator is needed, so servidores that are all damaged repair
//! each other.
//!
//! An attempt reads the entries again, asks everybody for them, stores what it can use, and reads that back. A copy can be used if:
//!
//! * it is the entry of this log, and not one that a dead coordinator has left at the same index;
//! * it lacks all that was erased from it here.
//!
//! **An entry is lost only if every voter has said that it lacks it.** If just an erasable part is lost, the rest is stored as if that
//! part had been erased, because applying does not depend on it. Both kinds are named, and asked for again from time to time.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::time::Duration;

use super::{Copies, CopiesRequest, FETCH_ENTRIES, Message, Notice, Output, Peer, SharedState, WriteId};
use crate::StateMachine;
use crate::clock::Instant;
use crate::log::{DiskWrite, Index, LogEntry};
use crate::repair::{Condition, Findings, StoredEntry};
use crate::voters::{ServerId, ServerName};

/// How long the others may take to answer. It covers their first greetings after a start.
const PATIENCE: Duration = Duration::from_secs(2);
/// How many epochs a request offers for comparing the logs.
const EPOCH_ENDS: usize = 16;

/// One attempt at a run of damaged entries.
#[derive(Debug)]
pub(super) enum Attempt<E> {
    /// `stored` has the indices that this attempt has replaced.
    Reading {
        read: u64,
        stored: Vec<Index>,
    },
    Asking(Inquiry<E>),
    Storing {
        write: WriteId,
        stored: Vec<Index>,
    },
}

#[derive(Debug)]
pub(super) struct Inquiry<E> {
    number: u64,
    /// What this disk has.
    own: Findings<E>,
    answers: BTreeMap<ServerName, Copies<E>>,
    ask_again: Instant,
    until: Instant,
}

impl<E> Attempt<E> {
    pub(super) fn deadline(&self) -> Option<Instant> {
        if let Self::Asking(inquiry) = self { Some(inquiry.ask_again.min(inquiry.until)) } else { None }
    }
}

/// What another servidor's answer shows about one entry.
enum Offer<'a, E> {
    /// A copy of this log's entry, and whether it certainly lacks what was erased.
    Copy {
        copy: &'a StoredEntry<E>,
        is_current: bool,
    },
    Lacks,
    Unknown,
}

impl<S: StateMachine> SharedState<S> {
    pub(super) fn on_damaged(&mut self, now: Instant, range: RangeInclusive<Index>) {
        let (first, last) = range.into_inner();
        if self.repairs.add(now, first.max(1)..=last.min(self.stored_end())) {
            self.repairs.erased_up_to = self.last_applied();
        }
    }

    /// Takes the steps that are due.
    pub(super) fn advance_repairs(&mut self, now: Instant) {
        if self.repairs.deadline().is_none_or(|due| now < due) {
            return;
        }
        for first in self.repairs.attempts.keys().copied().collect::<Vec<_>>() {
            self.ask_for_copies(now, first);
            self.judge_answers(now, first);
        }
        while let Some(run) = self.repairs.due(now) {
            self.read_run(now, run, Vec::new());
        }
    }

    fn read_run(&mut self, now: Instant, run: RangeInclusive<Index>, stored: Vec<Index>) {
        let first = *run.start();
        let last = self.stored_end().min(*run.end()).min(first + FETCH_ENTRIES as Index - 1);
        if first > last {
            return self.repairs.replace(now, first, []);
        }
        let read = self.number_read();
        self.repairs.begin(first, Attempt::Reading { read, stored });
        self.outputs.push_back(Output::ExamineLog { read, range: first..=last });
    }

    pub(super) fn on_log_examined(&mut self, now: Instant, read: u64, found: Findings<S::Entry>) {
        if let Some(loan) = self.loans.remove(&read) {
            // So damage that one servidor meets is looked for by all.
            found.damaged().into_iter().for_each(|run| self.on_damaged(now, run));
            return self.send_copies(loan, found);
        }
        let first = *found.range.start();
        let stored = match self.repairs.attempts.get_mut(&first) {
            Some(Attempt::Reading { read: awaited, stored }) if *awaited == read => std::mem::take(stored),
            _ => return,
        };
        self.note_findings(&found, &stored);
        self.repairs.split_after(now, *found.range.end());
        let damaged = self.without_lost_texts(found.clone()).damaged();
        if damaged != [found.range.clone()] {
            self.repairs.replace(now, first, damaged);
        } else if stored.is_empty() {
            self.look_for_copies(now, found);
        } else if self.damage.lost_texts.contains(&first) && found.get(first).is_some_and(|it| it.is_whole) {
            self.repairs.postpone(now, first, Condition::Lost);
        } else {
            self.repairs.postpone(now, first, Condition::Unmended);
        }
    }

    fn note_findings(&mut self, found: &Findings<S::Entry>, stored: &[Index]) {
        if let Some(remainder) = &mut self.remainder {
            found.entries.iter().for_each(|copy| remainder.note_copy(copy.entry.header().position()));
        }
        let is_mended = |index: &&Index| {
            found.get(**index).is_some_and(|copy| copy.is_whole) && !self.damage.lost_texts.contains(index)
        };
        let count = stored.iter().filter(is_mended).count() as u64;
        if count > 0 {
            self.notice(Notice::Mended { first: *found.range.start(), count });
        }
    }

    fn look_for_copies(&mut self, now: Instant, own: Findings<S::Entry>) {
        let first = *own.range.start();
        if first > self.stored_end() {
            return self.repairs.replace(now, first, []);
        }
        let in_memory = self.copies_in_memory(&own.range).map(|found| self.without_lost_texts(found).entries);
        let whole = in_memory.into_iter().flatten().filter(|copy| copy.is_whole).map(|copy| copy.entry);
        let whole: Vec<_> = whole.collect();
        if !whole.is_empty() {
            return self.store_copies(now, first, whole);
        }
        let (number, answers) = (self.rng.u64(..), BTreeMap::new());
        let inquiry = Inquiry { number, own, answers, ask_again: now, until: now + PATIENCE };
        self.repairs.begin(first, Attempt::Asking(inquiry));
        self.ask_for_copies(now, first);
        self.judge_answers(now, first);
    }

    fn ask_for_copies(&mut self, now: Instant, first: Index) {
        let lenders = self.lenders(now);
        let Some(Attempt::Asking(inquiry)) = self.repairs.attempts.get_mut(&first) else { return };
        if now < inquiry.ask_again {
            return;
        }
        inquiry.ask_again = now + self.settings.timing.retry;
        let epoch_ends = self.remainder.iter().flat_map(|it| it.epoch_ends(first)).take(EPOCH_ENDS).collect();
        let request = CopiesRequest { attempt: inquiry.number, range: inquiry.own.range.clone(), epoch_ends };
        let silent: Vec<_> = lenders.into_iter().filter(|name| !inquiry.answers.contains_key(name)).collect();
        for name in silent {
            self.send(&name, Message::CopiesRequest(request.clone()));
        }
    }

    /// The servidores that are alive, and whose builds know these messages.
    fn lenders(&self, now: Instant) -> BTreeSet<ServerName> {
        let lends = |peer: &Peer| {
            peer.heard_within(now, self.settings.timing.alive_within())
                && peer.hello.as_ref().is_some_and(|hello| hello.cluster_version >= S::LENDS_COPIES_SINCE)
        };
        self.peers.iter().filter(|(_, peer)| lends(peer)).map(|(id, _)| id.name.clone()).collect()
    }

    pub(super) fn on_copies(&mut self, now: Instant, from: &ServerId, copies: Copies<S::Entry>) {
        let first = *copies.found.range.start();
        if let Some(Attempt::Asking(inquiry)) = self.repairs.attempts.get_mut(&first)
            && inquiry.number == copies.attempt
        {
            inquiry.answers.insert(from.name.clone(), copies);
            self.judge_answers(now, first);
        }
    }

    fn judge_answers(&mut self, now: Instant, first: Index) {
        let Some(Attempt::Asking(inquiry)) = self.repairs.attempts.get(&first) else { return };
        let lenders = self.lenders(now);
        let have_answered = |names: &BTreeSet<_>| names.iter().all(|name| inquiry.answers.contains_key(name));
        let is_last_chance = have_answered(&lenders) || now >= inquiry.until;
        let whole =
            inquiry.own.range.clone().filter_map(|index| self.whole_copy(inquiry, index, is_last_chance));
        let whole: Vec<_> = whole.collect();
        if !whole.is_empty() {
            return self.store_copies(now, first, whole);
        }
        let mut everybody: BTreeSet<_> =
            self.latest_voters().voters().iter().map(|it| it.id.name.clone()).collect();
        everybody
            .extend(lenders.into_iter().chain(self.settings.founders.iter().filter(|_| first == 1).cloned()));
        everybody.remove(&self.me.name);
        // An earlier hole may hide who the others are.
        let is_decided = have_answered(&everybody) && first <= self.log.last().index + 1;
        if is_decided && self.do_all_lack(inquiry, first) {
            self.give_up(now, first);
        } else if is_decided || now >= inquiry.until {
            // What was known to be lost stays so while a servidor is silent.
            let was_lost =
                self.repairs.condition(first) == Some(Condition::Lost) || self.has_lost_text_on_disk(first);
            self.repairs.postpone(now, first, if was_lost { Condition::Lost } else { Condition::Unmended });
        }
    }

    /// Verifies what an answer has at one index.
    fn offer<'a>(
        &self,
        own: &Findings<S::Entry>,
        answer: &'a Copies<S::Entry>,
        index: Index,
    ) -> Offer<'a, S::Entry> {
        let Some(copy) = answer.found.get(index) else {
            return if answer.found.range.contains(&index) { Offer::Lacks } else { Offer::Unknown };
        };
        let position = copy.entry.header().position();
        match (own.get(index), &self.remainder) {
            (Some(own), _) if own.entry.fingerprint() != copy.entry.fingerprint() => return Offer::Lacks,
            // It was copied after its text was lost.
            (Some(own), _) if own.entry == copy.entry && self.damage.lost_texts.contains(&index) => {
                return Offer::Lacks;
            }
            (Some(_), _) => {}
            (None, Some(remainder)) if index > self.log.last().index => {
                if !remainder.may_hold(position) {
                    return Offer::Lacks;
                }
                // Unless the hole hides that this log has forked, all logs have the same committed entries.
                let is_committed = || {
                    index <= remainder.committed.min(answer.erased_up_to)
                        && self.latest_voters().contains(&self.me)
                };
                if index > answer.matches_up_to && !is_committed() {
                    return Offer::Unknown;
                }
            }
            (None, _) if !self.log.holds(position) => return Offer::Lacks,
            (None, _) => {}
        }
        let committed = self.remainder.as_ref().map_or(0, |remainder| remainder.committed);
        Offer::Copy { copy, is_current: answer.erased_up_to >= self.repairs.erased_up_to.max(committed) }
    }

    /// The copies that can be stored. One that may lack erasures will do `if_need_be`, as long as this servidor has yet to apply its entry:
    /// it will then carry out all of them itself before it serves anybody.
    fn usable_copies<'a>(
        &self,
        inquiry: &'a Inquiry<S::Entry>,
        index: Index,
        if_need_be: bool,
    ) -> impl Iterator<Item = (&'a StoredEntry<S::Entry>, Index)> {
        inquiry.answers.values().filter_map(move |answer| match self.offer(&inquiry.own, answer, index) {
            Offer::Copy { copy, is_current } if is_current || if_need_be && index > self.last_applied() => {
                Some((copy, answer.erased_up_to))
            }
            Offer::Copy { .. } | Offer::Lacks | Offer::Unknown => None,
        })
    }

    fn whole_copy(
        &self,
        inquiry: &Inquiry<S::Entry>,
        index: Index,
        if_need_be: bool,
    ) -> Option<Arc<S::Entry>> {
        let whole = self.usable_copies(inquiry, index, if_need_be).filter(|(copy, _)| copy.is_whole);
        whole.max_by_key(|(_, erased_up_to)| *erased_up_to).map(|(copy, _)| Arc::clone(&copy.entry))
    }

    /// Whether all who have answered lack a whole copy. A part of one may be usable only later.
    fn do_all_lack(&self, inquiry: &Inquiry<S::Entry>, index: Index) -> bool {
        let has_part =
            inquiry.own.get(index).is_some() || self.usable_copies(inquiry, index, true).next().is_some();
        inquiry.answers.values().all(|answer| match self.offer(&inquiry.own, answer, index) {
            Offer::Copy { copy, .. } => !copy.is_whole && has_part,
            Offer::Lacks => true,
            Offer::Unknown => false,
        })
    }

    /// Ends an attempt at a run whose first entry nobody has. It stays one run with the next entries that are lost entirely.
    fn give_up(&mut self, now: Instant, first: Index) {
        let Some(Attempt::Asking(inquiry)) = self.repairs.attempts.remove(&first) else { return };
        let best_part = |index| {
            let parts =
                self.usable_copies(&inquiry, index, true).map(|(copy, _)| copy).chain(inquiry.own.get(index));
            parts.max_by_key(|copy| copy.entry.approximate_size()).map(|copy| Arc::clone(&copy.entry))
        };
        if let Some(part) = best_part(first) {
            self.repairs.split_after(now, first);
            if inquiry.own.get(first).is_some_and(|own| own.is_whole) {
                return self.repairs.postpone(now, first, Condition::Lost);
            }
            if !self.repairs.has_erased_from(first) && self.damage.lost_texts.insert(first) {
                self.persist_damage(now);
                self.notice(Notice::TextLost(first));
            }
            return self.store(now, first, vec![part]);
        }
        let is_lost = |index: &Index| self.do_all_lack(&inquiry, *index) && best_part(*index).is_none();
        let last = inquiry.own.range.clone().take_while(is_lost).last().unwrap_or(first);
        self.repairs.split_after(now, last);
        let committed = self.remainder.as_ref().map_or(self.commit, |remainder| remainder.committed);
        if self.repairs.condition(first) != Some(Condition::Lost) && first <= committed {
            self.notice(Notice::EntryLost(first));
        }
        self.repairs.postpone(now, first, Condition::Lost);
    }

    fn store_copies(&mut self, now: Instant, first: Index, copies: Vec<Arc<S::Entry>>) {
        let is_found_again = self.damage.lost_texts.remove(&first);
        if is_found_again {
            self.repairs.replace(now, first, [first..=first]);
        }
        self.store(now, first, copies);
        if is_found_again {
            self.persist_damage(now);
        }
    }

    fn store(&mut self, now: Instant, first: Index, mut entries: Vec<Arc<S::Entry>>) {
        for entry in &mut entries {
            self.repairs.erase_from(Arc::make_mut(entry));
            self.log.replace(Arc::clone(entry));
        }
        let stored = entries.iter().map(|entry| entry.header().index).collect();
        let write = self.persist_behind_log(now, DiskWrite::Repair(entries));
        self.repairs.begin(first, Attempt::Storing { write, stored });
    }

    /// Reads back the repairs that are durable. A disk may be unable to store them.
    pub(super) fn on_repairs_durable(&mut self, now: Instant, up_to: WriteId) {
        let is_stored =
            |attempt: &Attempt<_>| matches!(attempt, Attempt::Storing { write, .. } if *write <= up_to);
        let done: Vec<_> = self.repairs.attempts.extract_if(.., |_, attempt| is_stored(attempt)).collect();
        for (first, attempt) in done {
            if let (Attempt::Storing { stored, .. }, Some(run)) = (attempt, self.repairs.run_with(first)) {
                self.read_run(now, run, stored);
            }
        }
    }

    /// Stops naming and looking for these texts.
    pub(super) fn forget_lost_texts(&mut self, now: Instant, indices: impl IntoIterator<Item = Index>) {
        let before = self.damage.lost_texts.len();
        for index in indices {
            if self.damage.lost_texts.remove(&index) {
                self.repairs.replace(now, index, [index..=index]);
            }
        }
        if self.damage.lost_texts.len() < before {
            self.persist_damage(now);
        }
    }

    /// Whether this entry's text is lost, and the disk has stored the rest.
    pub(super) fn has_lost_text_on_disk(&self, index: Index) -> bool {
        self.damage.lost_texts.contains(&index)
            && !matches!(self.repairs.attempts.get(&index), Some(Attempt::Storing { .. }))
    }

    /// Marks the entries that only look whole, because they were stored without their lost texts.
    pub(super) fn without_lost_texts(&self, mut found: Findings<S::Entry>) -> Findings<S::Entry> {
        for copy in &mut found.entries {
            copy.is_whole &= !self.damage.lost_texts.contains(&copy.index());
        }
        found
    }

    pub(super) fn persist_damage(&mut self, now: Instant) {
        self.persist_behind_log(now, DiskWrite::NoteDamage(self.damage.clone()));
    }
}
