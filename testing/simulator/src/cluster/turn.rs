//! A servidor's turn: the core handles the inbox, and the simulator carries out its outputs.

use std::sync::Arc;

use papo_chat::replica::{Input, Message, Notice, Output, ReplicaRequest, StepDownReason};
use papo_protocol::clock::Now;
use papo_protocol::log::{DiskWrite, Entry, Payload};
use papo_protocol::voters::Voter;
use papo_protocol::{Availability, Operation, Outcome, Role};

use super::disk::Health;
use super::network::{Fate, Link};
use super::node::{Incoming, Node};
use super::time::{MS, Time, US, span};
use super::{Change, Cluster, Event, Packet};
use crate::checks::agreement::{Agreement, Stored};
use crate::checks::files::Place;
use crate::checks::p3_convergence::at;
use crate::checks::{p7_availability, p10_refusal, p11_growth, require};
use crate::coverage::Happening;
use crate::plan::Point;

/// The most entries that may wait for a disk: what a coordinator leaves unapplied, and some batches.
const BACKLOG: usize = 2 * 16_384;

/// Brokers stop using a servidor that has been silent for this long.
const SILENCE: Time = 400 * MS;
/// The most messages that wait on a jammed link. More are dropped.
const MAX_QUEUED: usize = 100;

/// A process that asks this often in a row to be woken at once, while no time passes, is in a busy loop.
const MAX_SPINS: u32 = 20;

impl Cluster {
    /// Puts something into a process's inbox, which the process handles a moment later.
    pub(super) fn deliver(&mut self, node: usize, incoming: Incoming) {
        let slow = self.nodes[node].slow;
        let slow = if slow > 0 { self.rng.u64(..slow) } else { 0 };
        let at = self.now + self.rng.u64(5 * US..100 * US) + slow;
        let process = &mut self.nodes[node];
        if process.replica.is_none() {
            return;
        }
        process.inbox.push(incoming);
        if process.turn_at.is_none() && !process.paused {
            process.turn_at = Some(at);
            let generation = process.generation;
            self.schedule(at, Event::Turn { node, generation });
        }
    }

    pub(super) fn turn(&mut self, node: usize) {
        let process = &mut self.nodes[node];
        if !process.runs() {
            return;
        }
        let now = process.clocks.read(self.now);
        let mut told_durable = false;
        for incoming in std::mem::take(&mut process.inbox) {
            told_durable |= matches!(incoming, Incoming::Input(Input::Durable(_)));
            if matches!(incoming, Incoming::Input(Input::Stop)) && self.services.is_some() {
                self.saves_markers(node);
                if !self.carry_out_all(node, now) {
                    return;
                }
            }
            self.take_in(node, now, incoming);
        }
        let Some(replica) = &mut self.nodes[node].replica else { return };
        if now.instant >= replica.deadline() {
            replica.handle(now, Input::Tick);
        }
        self.check_node(node);
        self.check_queues(node);
        if told_durable && self.nodes[node].dies_at == Some(Point::BeforeActing) {
            return self.die(node, Point::BeforeActing);
        }
        if !self.carry_out_all(node, now) {
            return;
        }
        if self.services.is_some() {
            self.keeps_up(node);
            self.mender_acts(node);
            if !self.carry_out_all(node, now) {
                return;
            }
            self.publishes_signals(node);
            self.copies_markers(node);
        }
        self.starts_jobs(node);
        self.take_snapshot(node);
        self.sync(node);
        self.sleep(node);
        self.end_if_drained(node);
    }

    /// Carries out the core's outputs. Returns false if the process died meanwhile.
    fn carry_out_all(&mut self, node: usize, now: Now) -> bool {
        self.check_node(node);
        while let Some(output) =
            self.nodes[node].replica.as_mut().and_then(|replica| replica.poll_output(now))
        {
            if self.nodes[node].dies_after == Some(0) {
                self.die(node, Point::AmidOutputs(0));
                return false;
            }
            let persists = matches!(output, Output::Persist { .. });
            if persists && self.nodes[node].dies_at == Some(Point::BeforePersist) {
                self.die(node, Point::BeforePersist);
                return false;
            }
            self.nodes[node].dies_after = self.nodes[node].dies_after.map(|left| left - 1);
            self.nodes[node].outputs += 1;
            self.carry_out(node, output);
        }
        true
    }

    fn take_in(&mut self, node: usize, now: Now, incoming: Incoming) {
        let input = match incoming {
            Incoming::Input(input) => input,
            Incoming::Request { token, request, patience } => {
                Input::Request(ReplicaRequest { token, deadline: now.instant + span(patience), request })
            }
            Incoming::Dispatch { broker, frames } => return self.takes_request(node, broker, frames),
            Incoming::Direct { body } => return self.takes_direct(node, Vec::new(), &body),
            Incoming::Operator { body } => return self.takes_direct(node, vec![b"operator".to_vec()], &body),
            Incoming::Mending(input) => return self.tell_repairer(node, input),
            Incoming::Markers(copies) => return self.holds_markers(node, copies),
            Incoming::Done(done) => return self.takes_done(node, done),
        };
        if let Input::LogRead { entries, .. } = &input {
            self.suspect(node, entries);
        }
        self.nodes[node].replica.as_mut().expect("it runs").handle(now, input);
    }

    /// Sets the process's timer to the core's deadline.
    fn sleep(&mut self, node: usize) {
        let process = &mut self.nodes[node];
        let Some(replica) = &process.replica else { return };
        let wake_at = process.clocks.moment(replica.deadline());
        process.spins = if wake_at <= self.now { process.spins + 1 } else { 0 };
        if process.spins == MAX_SPINS {
            require(p7_availability::busy_loop(&self.nodes[node].name));
        }
        let process = &mut self.nodes[node];
        process.wake_at = wake_at;
        // Deadlines move later all the time. An alarm that fires early sets itself to the current deadline.
        if process.alarm.is_none_or(|alarm| wake_at < alarm) {
            self.set_alarm(node, wake_at);
        }
    }

    fn set_alarm(&mut self, node: usize, at: Time) {
        let process = &mut self.nodes[node];
        process.alarm = Some(at);
        let generation = process.generation;
        self.schedule(at, Event::Wakes { node, generation });
    }

    /// Handles an alarm, which may belong to an earlier deadline than the current one.
    pub(super) fn wakes(&mut self, node: usize) {
        let process = &mut self.nodes[node];
        if process.alarm.is_some_and(|alarm| alarm <= self.now) {
            process.alarm = None;
        }
        if process.wake_at <= self.now {
            self.turn(node);
        } else if process.alarm.is_none_or(|alarm| process.wake_at < alarm) {
            let at = process.wake_at;
            self.set_alarm(node, at);
        }
    }

    fn carry_out(&mut self, node: usize, output: Output) {
        if self.trace && !matches!(output, Output::Send { .. } | Output::Broadcast(_) | Output::SendHello(_))
        {
            eprintln!("{} {}: {output:?}", self.clock(), self.nodes[node].name);
        }
        match output {
            Output::Send { to, message } => {
                let to = self.number(&to);
                self.send(node, to, &message);
            }
            Output::SendHello(hello) => {
                self.send_all(node, &Message::Hello(hello));
            }
            Output::Broadcast(message) => self.send_all(node, &message),
            Output::Persist { id, write } => {
                if let DiskWrite::ReplaceDiskId(_) = &write {
                    self.keep_lost_disk(node);
                }
                if let DiskWrite::Append { entries, .. } = &write {
                    entries.iter().for_each(|entry| self.nodes[node].check_readable(entry));
                    self.suspect(node, entries);
                }
                if let DiskWrite::Repair(entries) = &write {
                    self.suspect(node, entries);
                }
                if let DiskWrite::NoteDamage(record) = &write {
                    self.reference_log.damage.name(&record.lost_texts);
                }
                self.notice_cut(node, &write);
                self.check_change(node, &write);
                self.nodes[node].disk.push(id, write);
            }
            Output::ReadLog { read, from, count } => self.read_log(node, read, from, count),
            Output::ExamineLog { read, range } => self.examine_log(node, read, range),
            Output::Answer { token, answer } => {
                if self.answers_request(node, token, answer) {
                    return;
                }
                let applied = self.applied(node);
                let shown = self.nodes[node].shown;
                let at = self.now + self.rng.u64(50 * US..300 * US);
                self.schedule(at, Event::Answered { node, token, answer, applied, shown });
            }
            Output::UpdateViews { updates, applied } => {
                let shown = &mut self.nodes[node].shown;
                assert!(applied >= *shown, "what the views hold only grows");
                assert!(
                    updates.iter().all(|update| update.index > *shown && update.index <= applied),
                    "what was accepted is indexed once, and completely"
                );
                *shown = applied;
                self.nodes[node].index(updates);
            }
            Output::Publish(delivery) => {
                self.publish(node, &delivery);
                for proxy in 0..self.proxies.len() {
                    // Each proxy has one connection, so publications arrive in order.
                    let at = self.now + 100 * US;
                    self.schedule(at, Event::Published { proxy, delivery: delivery.clone() });
                }
            }
            Output::PublishLastIndex { topic, index } => {
                self.tell_tip(node, &topic, index);
                let told = self.tips.entry(topic.of).or_default();
                *told = (*told).max(index);
            }
            Output::Announce { .. } => {}
            Output::Availability(availability) => {
                self.nodes[node].availability = availability;
                // The last heartbeat of a dead coordinator lets a new process serve, but does not tell it the time.
                self.nodes[node].has_served |=
                    availability == Availability::Serving && self.coordinator().is_some();
                self.announced.push((self.now, node, availability));
                self.tell_brokers(node);
            }
            Output::Notice(notice) => self.take_notice(node, notice),
        }
    }

    fn notice_cut(&mut self, node: usize, write: &DiskWrite) {
        let DiskWrite::Append { after, .. } = write else { return };
        if *after < self.nodes[node].disk.content.log.len() as u64 {
            self.coverage.count(Happening::Suffix);
        }
    }

    fn take_notice(&mut self, node: usize, notice: Notice) {
        self.count_notice(node, &notice);
        match &notice {
            Notice::Coordinates(epoch) => {
                let me = self.nodes[node].replica.as_ref().expect("it runs").me().clone();
                self.reference_log.coordinates(*epoch, &me);
                self.excuse_clock_at_start();
            }
            Notice::HistoryDiffers(..) => {
                panic!("{node} finds another history, and no disk was restored: {notice:?}")
            }
            Notice::TextLost(index) | Notice::EntryLost(index) => self.check_lost_entry(node, *index),
            Notice::RivalCoordinator(rival, epoch) => self.reference_log.coordinates(*epoch, &rival.clone()),
            _ => {}
        }
        self.notices.push((self.now, node, notice));
    }

    fn count_notice(&mut self, node: usize, notice: &Notice) {
        let happening = match notice {
            Notice::Suspected => Happening::Suspected,
            Notice::Campaigns(_) => Happening::Candidacy,
            Notice::Coordinates(_) => Happening::Elected,
            Notice::TransfersLeadership(_)
                if !self.reference_log.chat.cluster.desired_members().contains(&self.nodes[node].name) =>
            {
                Happening::DismissedCoordinator
            }
            Notice::TransfersLeadership(_) => Happening::LeadershipTransfer,
            Notice::SteppedDown(StepDownReason::HigherEpoch) => Happening::HigherEpoch,
            Notice::SteppedDown(StepDownReason::NoMajority) => Happening::NoMajority,
            Notice::SteppedDown(StepDownReason::Disk) => Happening::DiskStepDown,
            Notice::Mended { .. } => Happening::EntryMended,
            Notice::TextLost(_) => Happening::TextLost,
            Notice::EntryLost(_) => Happening::EntryLost,
            Notice::Follows(..) if std::mem::take(&mut self.nodes[node].returns) => Happening::Rejoin,
            _ => return,
        };
        self.coverage.count(happening);
    }

    fn send_all(&mut self, node: usize, message: &Message) {
        for to in 0..self.nodes.len() {
            if to != node {
                self.send(node, to, message);
            }
        }
    }

    fn send(&mut self, node: usize, to: usize, message: &Message) {
        self.check_words(node, message);
        let replica = self.nodes[node].replica.as_ref().expect("it runs");
        let packet = Packet::Replica {
            from: replica.me().clone(),
            cluster: replica.cluster(),
            message: message.clone(),
        };
        self.transmit((node, to), packet);
    }

    pub(super) fn transmit(&mut self, link @ (_, to): Link, packet: Packet) {
        let (at, again) = match self.network.fate(&mut self.rng, &mut self.coverage, self.now, link, &packet)
        {
            Fate::Lost => return,
            Fate::Waits => return self.queue(link, packet),
            Fate::Arrives { at, again } => (at, again),
        };
        let copy = again.map(|again| (again, packet.clone()));
        self.schedule(at, Event::Arrives { to, packet });
        if let Some((at, packet)) = copy {
            self.schedule(at, Event::Arrives { to, packet });
        }
    }

    /// Queues a packet on a jammed link. A full queue drops new packets.
    fn queue(&mut self, link: Link, packet: Packet) {
        let queue = self.jammed.entry(link).or_default();
        if queue.len() < MAX_QUEUED {
            queue.push_back(packet);
        } else {
            self.coverage.count(Happening::JamLost);
        }
    }

    fn read_log(&mut self, node: usize, read: u64, from: u64, count: usize) {
        let process = &self.nodes[node];
        let (generation, content) = (process.generation, &process.disk.content);
        // This may include entries that are still being written, as with a real disk.
        let entries: Vec<_> = (from..).take(count).map_while(|index| content.read(index)).cloned().collect();
        if entries.is_empty() && from <= content.last_index() {
            self.report_damage(node, from..=from, Happening::ReadBackMetDamage);
        }
        self.log_reads += 1;
        self.coverage.count(Happening::ReadBack);
        let at = self.now + self.rng.u64(100 * US..2 * MS);
        self.schedule(at, Event::LogRead { node, generation, read, entries });
    }

    /// Starts a sync of everything that is queued for the disk.
    pub(super) fn sync(&mut self, node: usize) {
        let took = self.rng.u64(self.sync.clone()) + self.nodes[node].disk.slow;
        let process = &mut self.nodes[node];
        if process.dies_at == Some(Point::BeforeSync) && process.disk.has_work() && process.runs() {
            return self.die(node, Point::BeforeSync);
        }
        if process.disk.begin().is_none() {
            if process.disk.health == Health::Stuck && process.disk.has_work() && process.replica.is_some() {
                self.coverage.count(Happening::DiskStuck);
            }
            return;
        }
        let generation = process.generation;
        if process.dies_at == Some(Point::DuringSync) {
            self.schedule(self.now + took / 2, Event::Dies { node, generation, at: Point::DuringSync });
        }
        self.schedule(self.now + took, Event::Synced { node, generation });
    }

    pub(super) fn synced(&mut self, node: usize) {
        if std::mem::take(&mut self.nodes[node].disk.fails) {
            // A failed fsync is never retried. The process ends, and its successor starts from what is on the disk.
            self.coverage.count(Happening::FsyncFailed);
            return self.crash(node);
        }
        if let Some(up_to) = self.nodes[node].disk.finish() {
            if self.nodes[node].dies_at == Some(Point::AfterSync) {
                return self.die(node, Point::AfterSync);
            }
            for index in std::mem::take(&mut self.nodes[node].disk.met_damage) {
                self.report_damage(node, index..=index, Happening::ErasureMetDamage);
            }
            self.deliver(node, Incoming::Input(Input::Durable(up_to)));
            self.check_erased(node);
        }
        self.sync(node);
    }

    pub(super) fn applied(&self, node: usize) -> u64 {
        self.nodes[node].replica.as_ref().map_or(0, |replica| replica.chat().last_applied())
    }

    /// Checks that a servidor's disk holds nothing that it has applied the erasure of, once all writes are stored.
    pub fn check_erased(&self, node: usize) {
        let Node { name, disk, .. } = &self.nodes[node];
        if !disk.has_work() {
            self.reference_log.check_erased(name, self.applied(node), |what| disk.content.has(what));
        }
    }

    /// Checks that the disk of a servidor that has applied the whole log holds every file as it was sent.
    pub fn check_files(&self, node: usize) {
        let Node { name, disk, .. } = &self.nodes[node];
        let bytes = |index| disk.content.log.get(at(index))?.bytes();
        require(self.reference_log.files.are_stored(name, &self.reference_log.bad_copies, bytes));
    }

    /// Compares what a servidor has applied with what the others have.
    fn check_node(&mut self, node: usize) {
        let Some(replica) = &self.nodes[node].replica else { return };
        let (applied, digest) = (replica.chat().last_applied(), replica.chat().digest());
        let process = &self.nodes[node];
        let known = process.checked;
        assert!(applied >= known, "what was applied stays applied");
        if applied == known {
            return;
        }
        let log = &process.disk.content.log;
        assert!(applied <= log.len() as u64, "{} applied what is not on its disk", process.name);
        let fresh: Vec<_> = log[known as usize..applied as usize].to_vec();
        for entry in &fresh {
            if let Some(outcome) = self.reference_log.applied(entry, &self.nodes[node].name) {
                self.count_entry(entry);
                self.count_operation(entry, outcome);
                self.check_durable(entry, node);
            }
        }
        self.reference_log.check_state(&self.nodes[node].name, applied, digest);
        self.nodes[node].checked = applied;
    }

    fn count_operation(&mut self, entry: &Entry, outcome: Outcome) {
        let erased = self.reference_log.files.all().filter(|(_, file)| file.ended == Some(entry.index));
        for (_, file) in erased {
            let is_unsent = file.place.0 == Place::Unsent;
            self.coverage.count(if is_unsent { Happening::UploadErased } else { Happening::FileErased });
        }
        let happening = match (entry.payload.operation(), outcome) {
            (Some(Operation::EditMessage(_)), Outcome::Refused(_)) => Happening::EditRefused,
            (Some(Operation::UploadChunk(_)), Outcome::Refused(_)) => Happening::ChunkRefused,
            (None, Outcome::Done) if matches!(entry.payload, Payload::Purge { .. }) => Happening::Purged,
            (Some(operation), Outcome::Done) => match operation {
                Operation::EditMessage(_) => Happening::Edited,
                Operation::DeleteMessage(_) => Happening::Deleted,
                Operation::React(_) => Happening::Reacted,
                Operation::Pin(_) => Happening::Pinned,
                Operation::MarkUnread(_) => Happening::MarkedUnread,
                Operation::Remind(_) => Happening::Reminded,
                Operation::Unschedule(_) => Happening::ScheduledWithdrawn,
                Operation::AddPreview(_) => Happening::Previewed,
                _ if self.reference_log.scheduled.sent_by(operation).is_some() => Happening::ScheduledSent,
                _ if self.reference_log.mentions_a_handle(operation) => Happening::HandleCalled,
                Operation::RenameChannel(_) => Happening::Renamed,
                Operation::ArchiveChannel(_) => Happening::Archived,
                Operation::UnarchiveChannel(_) => Happening::Unarchived,
                Operation::TransferChannel(_) => Happening::Transferred,
                Operation::DeleteChannel(_) => Happening::ChannelDeleted,
                Operation::CreateGroup(_) => Happening::Grouped,
                Operation::Ban(ban) if ban.channel.is_none() => Happening::Expelled,
                Operation::DeleteAccount(_) => Happening::AccountDeleted,
                Operation::SaveMarkers(_) => Happening::MarkersSaved,
                Operation::UploadChunk(chunk) if chunk.offset > 0 => Happening::LaterChunk,
                _ if operation.extensions().is_some_and(|it| !it.files.is_empty()) => Happening::FileSent,
                _ if operation.extensions().is_some_and(|it| it.reply_to.is_some()) => Happening::Replied,
                _ => return,
            },
            _ => return,
        };
        self.coverage.count(happening);
    }

    fn count_entry(&mut self, entry: &Entry) {
        match entry.payload {
            Payload::AddDesiredMember { .. } => self.coverage.count(Happening::Admitted),
            Payload::RemoveDesiredMember { .. } => self.coverage.count(Happening::Dismissed),
            Payload::AddVoter(_) => {
                self.coverage.count(Happening::VoterAdded);
                if self.reference_log.grew() {
                    self.coverage.count(Happening::Grown);
                }
            }
            Payload::RemoveVoter { replaced_by, .. } => {
                self.coverage.count(Happening::VoterRemoved);
                if replaced_by.is_none() {
                    self.coverage.count(Happening::Shrunk);
                }
            }
            _ => {}
        }
    }

    /// Checks that an applied entry is on the disks of a majority: of the voters at that index, or of the next list of voters,
    /// which a coordinator uses from the moment it appends the change.
    fn check_durable(&self, entry: &Entry, by: usize) {
        let status = self.status(by);
        assert!(status.applied <= status.commit && status.commit <= status.last, "applied <= commit <= last");
        let stored = |voter: &&Voter| {
            let disks = self.nodes.iter().map(|node| &node.disk.content).chain(&self.lost);
            disks
                .filter(|content| content.id == voter.id.disk)
                .any(|content| content.holds(entry, &self.reference_log.bad_copies))
        };
        let then = self.reference_log.voter_set().voters();
        let next = self.changes.iter().filter(|change| {
            let follows = change.position.index > entry.index && change.position.epoch >= entry.epoch;
            follows && p11_growth::changed(entry.index, then, &change.voters).is_ok()
        });
        let lists = next.map(|change| &change.voters[..]).chain([&status.voters[..]]);
        let count = |list: &[Voter]| (list.iter().filter(stored).count(), list.len());
        let (disks, voters) =
            lists.map(count).find(|(disks, voters)| *disks > voters / 2).unwrap_or_else(|| count(then));
        self.reference_log.check_durable(&status.me.name, entry, disks, voters);
    }

    /// Checks that a coordinator changes the voters one at a time.
    fn check_change(&mut self, node: usize, write: &DiskWrite) {
        let DiskWrite::Append { after, entries, committed } = write else { return };
        let Some(at) = entries.iter().position(|entry| p11_growth::is_change(entry)) else { return };
        let status = self.status(node);
        if status.role != Role::Coordinator || entries[at].epoch != status.epoch {
            return;
        }
        let disk = &self.nodes[node].disk;
        // Entries that are still queued for the disk count as well.
        let before: Vec<Arc<Entry>> =
            disk.expected(*after).into_iter().chain(entries[..at].iter().cloned()).collect();
        let name = &self.nodes[node].name;
        require(p11_growth::ordered(name, &entries[at], *committed, before.iter().map(|entry| &**entry)));
        self.changes.push(Change { position: entries[at].position(), voters: status.voters });
    }

    /// Checks that everything a servidor says it has stored is on its disk, and that it follows no coordinator of an epoch older than its vote.
    fn check_words(&self, node: usize, message: &Message) {
        let content = &self.nodes[node].disk.content;
        // A vote tells the end that was lost.
        let last = if matches!(message, Message::Ack(_)) { content.last() } else { content.former_end() };
        let stored = Stored { vote: &content.vote, last };
        require(Agreement::says(&self.nodes[node].name, message, stored));
    }

    /// Checks that queues stay bounded, however long something is stuck.
    fn check_queues(&self, node: usize) {
        let process = &self.nodes[node];
        let Some(replica) = &process.replica else { return };
        require(p10_refusal::bounded(
            &process.name,
            "entries that wait for the disk",
            process.disk.backlog(),
            BACKLOG,
        ));
        let waiting = replica.waiting();
        require(p10_refusal::bounded(&process.name, "requests", waiting, 2 * process.limit));
    }

    /// Whether brokers send requests to this servidor: it announced that it serves, and has not been silent for too long.
    pub fn serves(&self, node: usize) -> bool {
        let process = &self.nodes[node];
        let silent = process.paused && self.now - process.paused_at > SILENCE;
        process.availability == Availability::Serving && process.replica.is_some() && !silent
    }
}
