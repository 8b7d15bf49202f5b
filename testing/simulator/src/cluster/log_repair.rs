//! How a servidor finds damage to its log, and the checks of what it does about it.

use std::ops::RangeInclusive;

use papo_chat::replica::{DamageStatus, Input};
use papo_protocol::Operation;
use papo_protocol::log::{Entry, ErasableData, Index, Position};
use papo_protocol::voters::{DiskId, Voter, VoterHistory};

use super::node::Incoming;
use super::time::{MS, Time, US, span};
use super::{Cluster, Event};
use crate::checks::p3_convergence::at;
use crate::checks::p18_whole::{self, RowState, StoredLog};
use crate::checks::require;
use crate::coverage::Happening;

/// How long a step of the slow check takes. It is not random, so the check changes no run without damage.
const SCRUB_STEP: Time = 20 * MS;

impl Cluster {
    /// Tells a process that its disk cannot read these entries.
    pub(super) fn report_damage(&mut self, node: usize, entries: RangeInclusive<Index>, met_by: Happening) {
        self.coverage.count(met_by);
        self.deliver(node, Incoming::Input(Input::Damaged(entries)));
    }

    pub(super) fn examine_log(&mut self, node: usize, read: u64, range: RangeInclusive<Index>) {
        // A disk may stop early.
        let last = if self.rng.u8(..4) == 0 { self.rng.u64(range.clone()) } else { *range.end() };
        let process = &self.nodes[node];
        let (generation, found) = (process.generation, process.disk.content.examine(*range.start()..=last));
        let at = self.now + self.rng.u64(100 * US..2 * MS) + process.disk.slow;
        self.schedule(at, Event::LogExamined { node, generation, read, found });
    }

    /// Ends the step of the slow check that has read these entries, and begins the next one if it is due.
    pub(super) fn scrub(&mut self, node: usize, read: Option<RangeInclusive<Index>>) {
        let process = &mut self.nodes[node];
        let (now, generation) = (process.clocks.read(self.now).instant, process.generation);
        let mut damaged = Vec::new();
        if let Some(range) = read {
            process.scrub.step_done(now, *range.end(), span(SCRUB_STEP));
            process.disk.content.scrubbed = process.scrub.bookmark();
            if !process.disk.content.is_whole() {
                damaged = process.disk.content.examine(range).damaged();
            }
        }
        let read = process.scrub.next_step(now, process.replica.as_ref().expect("it runs").stored_end());
        let at = process.scrub.deadline().map_or(self.now + SCRUB_STEP, |due| process.clocks.moment(due));
        self.schedule(at, Event::Scrubs { node, generation, read });
        damaged.into_iter().for_each(|run| self.report_damage(node, run, Happening::ScrubMetDamage));
    }

    /// Checks a claim that an entry or its text is lost. A servidor can only have asked the voters that it may know of.
    pub(super) fn check_lost_entry(&self, node: usize, index: Index) {
        let content = &self.nodes[node].disk.content;
        let Some(position) = content.log.get(at(index)).map(|entry| entry.position()) else { return };
        let known =
            content.log.iter().filter(|entry| entry.index < index || content.read(entry.index).is_some());
        let mut history = VoterHistory::default();
        known.for_each(|entry| history.append(&**entry));
        let holders = self.stored_logs().into_iter().filter(|log| log.has(position, RowState::Whole));
        let is_voter = |disk: &DiskId| {
            let lists = [history.current(), self.reference_log.voter_set()];
            lists.iter().all(|list| list.voters().iter().any(|voter| voter.id.disk == *disk))
        };
        let voters: Vec<DiskId> = holders.map(|log| log.disk).filter(is_voter).collect();
        require(self.reference_log.damage.may_be_lost(position, &voters));
    }

    /// Returns the damage that a running servidor reports.
    pub fn damage(&self, node: usize) -> DamageStatus {
        let node = &self.nodes[node];
        node.replica.as_ref().expect("it runs").damage(node.read_clocks(self.now))
    }

    pub(crate) fn stored_logs(&self) -> Vec<StoredLog> {
        self.nodes
            .iter()
            .filter(|node| !node.disk.damaged)
            .map(|node| node.disk.content.stored_log())
            .collect()
    }

    /// See [`p18_whole::can_recover`].
    pub(crate) fn can_recover(&self, logs: &[StoredLog], lists: &[Vec<Voter>], needed: RowState) -> bool {
        let committed: Vec<Position> =
            self.reference_log.entries().iter().map(|entry| entry.position()).collect();
        let lists: Vec<_> =
            lists.iter().map(|list| list.iter().map(|voter| voter.id.disk).collect()).collect();
        // Without the first entry, nobody knows who the voters are.
        !lists.is_empty() && p18_whole::can_recover(logs, &committed, &lists, needed)
    }

    /// Whether every disk can read its whole log, and no servidor reports damage, except for texts that nobody has.
    pub fn logs_are_whole(&self) -> bool {
        let has_text = |node: usize, index| {
            let entry = self.nodes[node].disk.content.log.get(at(index));
            entry.is_some_and(|entry| entry.holds(ErasableData::Text(index)))
        };
        let reports_none = |node| {
            let DamageStatus { runs, lost_texts, waits_for, .. } = self.damage(node);
            let is_lost = |index: &Index| !self.running().any(|other| has_text(other, *index));
            runs.is_empty() && waits_for.is_none() && lost_texts.iter().all(is_lost)
        };
        self.nodes.iter().all(|node| node.disk.content.is_whole()) && self.running().all(reports_none)
    }

    /// Checks a cluster that stays damaged: only faults have destroyed committed entries, and each servidor names what it lacks.
    pub fn check_damage_is_named(&mut self) {
        let logs = self.stored_logs();
        let disks: Vec<DiskId> = logs.iter().map(|log| log.disk).collect();
        let mut destroyed: Vec<Position> =
            self.reference_log.entries().iter().map(|entry| entry.position()).collect();
        destroyed.retain(|position| !logs.iter().any(|log| log.has(*position, RowState::TextDamaged)));
        destroyed
            .iter()
            .for_each(|position| require(self.reference_log.damage.may_be_lost(*position, &disks)));
        self.coverage.count(if destroyed.is_empty() {
            Happening::StaysInDoubt
        } else {
            Happening::StaysDestroyed
        });
        for node in self.running() {
            let log = self.nodes[node].disk.content.stored_log();
            require(p18_whole::is_named(&self.nodes[node].name, &log, &self.damage(node)));
        }
    }

    /// Checks that a disk has every text that was neither erased nor named as lost.
    pub fn check_texts(&self, node: usize) {
        let (process, reference_log) = (&self.nodes[node], &self.reference_log);
        for (stored, written) in process.disk.content.log.iter().zip(reference_log.entries()) {
            // The reference log does not know which uses of a device are erased.
            if stored == written || matches!(written.payload.operation(), Some(Operation::NoteDeviceUse(_))) {
                continue;
            }
            let parts = [ErasableData::Text, ErasableData::Name, ErasableData::ChannelName]
                .map(|part| part(written.index));
            let mut written = Entry::clone(written);
            written.set_bytes(None);
            if parts
                .into_iter()
                .any(|part| written.holds(part) && !stored.holds(part) && !reference_log.is_erased(part))
            {
                require(reference_log.damage.may_lack_text(&process.name, written.index));
            }
        }
    }
}
