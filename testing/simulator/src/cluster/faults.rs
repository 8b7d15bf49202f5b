//! Faults, and how each one ends.

use papo_chat::replica::{Input, Message, Replica};
use papo_protocol::voters::{DiskId, ServerId};

use super::disk::{Content, Health};
use super::network::Link;
use super::node::Incoming;
use super::time::{Time, US};
use super::{Cluster, Event};
use crate::coverage::Happening;
use crate::plan::Point;

impl Cluster {
    /// Starts every servidor that is down.
    pub fn start_all(&mut self) {
        for node in 0..self.nodes.len() {
            if self.nodes[node].replica.is_none() {
                self.start(node);
            }
        }
    }

    /// Starts the process from what is on the disk. A damaged disk is refused, and the operator replaces it: the next start finds
    /// an empty one.
    pub fn start(&mut self, node: usize) {
        if self.nodes[node].disk.damaged {
            self.coverage.count(Happening::DamageRefused);
            return self.wipe(node);
        }
        self.note(node, "starts");
        self.nodes[node].returns = !self.nodes[node].disk.content.log.is_empty();
        if self.nodes[node].returns {
            self.coverage.count(Happening::Restart);
        }
        self.damage_snapshot(node);
        if self.nodes[node].disk.content.ends_unreadably() {
            self.keep_lost_disk(node);
            self.nodes[node].disk.content.drop_unreadable_end();
        }
        let process = &mut self.nodes[node];

        let had_snapshot = process.disk.content.snapshot.is_some();
        process.start(self.now, &mut self.rng);
        let (content, replica) = (&process.disk.content, process.replica.as_ref().expect("it was started"));
        self.coverage.add(Happening::StartWithHole, replica.has_hole().into());
        self.coverage.add(Happening::StartWithLostEnd, (content.former_end() > content.last()).into());
        let has_lost_snapshot = had_snapshot && content.snapshot.is_none();
        self.coverage.add(Happening::SnapshotMetDamage, (has_lost_snapshot && replica.has_hole()).into());
        let applied = replica.chat().last_applied();
        process.checked = 0;
        process.shown = applied;
        process.spins = 0;
        process.wake_at = 0;
        process.alarm = None;
        if process.disk.health == Health::Full {
            self.coverage.count(Happening::DiskFull);
            process.inbox.push(Incoming::Input(Input::DiskFull(true)));
        }
        let generation = process.generation;
        process.turn_at = Some(self.now);
        self.schedule(self.now, Event::Turn { node, generation });
        self.scrub(node, None);
        self.service_starts(node);
    }

    /// Kills the process if it runs, and starts a build that supports this cluster version.
    pub fn install(&mut self, node: usize, supported_version: u32) {
        if self.nodes[node].replica.is_some() {
            self.crash(node);
        }
        self.nodes[node].supported_version = supported_version;
        self.start(node);
    }

    /// An operator asks every servidor once to finish the upgrade.
    pub fn finish_upgrade(&mut self) {
        (0..self.nodes.len()).for_each(|node| self.deliver(node, Incoming::Input(Input::FinishUpgrade)));
    }

    /// SIGKILL. Writes that were not synced may be lost too.
    pub fn crash(&mut self, node: usize) {
        self.note(node, "crashes");
        let unsynced = self.nodes[node].crash(&mut self.rng);
        if unsynced.lost > 0 {
            self.coverage.count(Happening::UnsyncedLost);
        }
        if unsynced.kept > 0 {
            self.coverage.count(Happening::UnsyncedKept);
        }
        if unsynced.lost > 0 && unsynced.kept > 0 {
            self.coverage.count(Happening::Torn);
        }
    }

    /// Kills the process at the planned point of its work.
    pub(super) fn die(&mut self, node: usize, at: Point) {
        self.coverage.count(match at {
            Point::AtOnce => Happening::CrashAtOnce,
            Point::BeforePersist => Happening::CrashBeforePersist,
            Point::BeforeSync => Happening::CrashBeforeSync,
            Point::DuringSync => Happening::CrashDuringSync,
            Point::AfterSync => Happening::CrashAfterSync,
            Point::BeforeActing => Happening::CrashBeforeActing,
            Point::AmidOutputs(_) => Happening::CrashAmidOutputs,
        });
        self.crash(node);
    }

    /// Arranges that the process is killed when it reaches this point.
    pub fn crash_at(&mut self, node: usize, at: Point) {
        match at {
            Point::AtOnce => self.die(node, at),
            Point::AmidOutputs(outputs) => self.nodes[node].dies_after = Some(outputs),
            _ => self.nodes[node].dies_at = Some(at),
        }
    }

    /// SIGSTOP.
    pub fn pause(&mut self, node: usize) {
        self.note(node, "is stopped");
        if !self.nodes[node].paused {
            self.nodes[node].paused_at = self.now;
        }
        self.nodes[node].paused = true;
    }

    /// SIGCONT.
    pub fn resume(&mut self, node: usize) {
        self.note(node, "goes on");
        let process = &mut self.nodes[node];
        if !process.paused {
            return;
        }
        self.coverage.count(Happening::Pause);
        process.paused = false;
        let generation = process.generation;
        process.turn_at = Some(self.now);
        self.schedule(self.now, Event::Turn { node, generation });
    }

    /// SIGTERM.
    pub fn stop(&mut self, node: usize) {
        self.note(node, "is asked to stop");
        self.nodes[node].stopping = true;
        self.deliver(node, Incoming::Input(Input::Stop));
    }

    /// SIGTERM, followed by SIGKILL after `grace`. The process ends as soon as it has drained.
    pub fn terminate(&mut self, node: usize, grace: Time) {
        self.coverage.count(Happening::Drain);
        self.stop(node);
        let process = &mut self.nodes[node];
        if !std::mem::replace(&mut process.ends, true) {
            let generation = process.generation;
            self.schedule(self.now + grace, Event::GraceOver { node, generation });
        }
    }

    /// Ends a process that was asked to end and has nothing left to do, as the servidor's loop does.
    pub(super) fn end_if_drained(&mut self, node: usize) {
        let process = &self.nodes[node];
        if !process.ends || !process.replica.as_ref().is_some_and(Replica::drained) {
            return;
        }
        assert!(!process.disk.has_work(), "{} is drained, and waits for its disk", process.name);
        self.note(node, "ends");
        self.coverage.count(Happening::StoppedInOrder);
        self.nodes[node].end();
    }

    /// Whether a servidor that was asked to stop has drained, or is down already.
    pub fn is_drained(&self, node: usize) -> bool {
        self.nodes[node].replica.as_ref().is_none_or(Replica::drained)
    }

    /// Replaces the disk with an empty one. The servidor must be down.
    pub fn wipe(&mut self, node: usize) {
        assert!(self.nodes[node].replica.is_none(), "a running process holds its disk");
        self.note(node, "loses its disk");
        self.coverage.count(Happening::DiskWiped);
        self.keep_lost_disk(node);
        let id = self.rng.u64(1..);
        self.nodes[node].disk = super::disk::Disk::empty(id);
    }

    /// Rolls the disk back to `snapshot`, with the same identity. The servidor must be down.
    pub fn roll_back(&mut self, node: usize, snapshot: Content) {
        assert!(self.nodes[node].replica.is_none(), "a running process holds its disk");
        self.note(node, "is rolled back");
        self.keep_lost_disk(node);
        self.nodes[node].disk.content = snapshot;
    }

    /// Restores the node's snapshot as a disk with a new identity. The servidor must be down.
    pub fn restore(&mut self, node: usize) {
        let Some(snapshot) = self.nodes[node].snapshot.clone() else { return };
        self.coverage.count(Happening::SnapshotRestored);
        let id = DiskId(self.rng.u64(1..));
        self.keep_lost_disk(node);
        self.nodes[node].disk = super::disk::Disk::empty(id.0);
        self.nodes[node].disk.content = Content { id, ..snapshot };
        self.note(node, "gets an old snapshot as its new disk");
    }

    pub(super) fn keep_lost_disk(&mut self, node: usize) {
        let content = self.nodes[node].disk.content.clone();
        self.lost.push(content);
    }

    /// Makes the disk full, stuck, or well again.
    pub fn set_disk(&mut self, node: usize, health: Health) {
        let before = std::mem::replace(&mut self.nodes[node].disk.health, health);
        self.note(node, &format!("has a disk that is {health:?}"));
        if before != health && health == Health::Full && self.nodes[node].replica.is_some() {
            self.coverage.count(Happening::DiskFull);
        }
        if (before == Health::Full) != (health == Health::Full) {
            self.deliver(node, Incoming::Input(Input::DiskFull(health == Health::Full)));
        }
        self.sync(node);
    }

    /// Moves the host's wall clock by `nanos` nanoseconds.
    pub fn jump_clock(&mut self, node: usize, nanos: i64) {
        self.note(node, &format!("has its clock moved by {} ms", nanos / 1_000_000));
        self.nodes[node].clocks.offset += nanos;
        self.coverage.count(Happening::ClockJump);
    }

    /// Makes the host's clocks fast by `ppm` parts per million from now on.
    pub fn drift(&mut self, node: usize, ppm: i64) {
        self.note(node, &format!("has clocks that are fast by {ppm} ppm"));
        self.nodes[node].clocks.begin_to_drift(self.now, ppm);
        self.coverage.count(Happening::ClockDrift);
    }

    /// Kills the process and starts it at another address. The others learn the address within `known_within`.
    pub fn move_away(&mut self, node: usize, known_within: Time) {
        self.crash(node);
        self.note(node, "gets another address");
        self.coverage.count(Happening::Moved);
        for other in (0..self.nodes.len()).filter(|other| *other != node) {
            self.network.misleads((other, node), true);
            let at = self.now + self.rng.u64(..=known_within);
            self.schedule(at, Event::Resolved { link: (other, node) });
        }
        self.start(node);
    }

    /// Holds back everything that is sent on this link until [`Cluster::heal`].
    pub fn jam(&mut self, from: usize, to: usize) {
        self.note(from, &format!("has its link to s{} jammed", to + 1));
        self.network.jam((from, to));
        self.jammed.entry((from, to)).or_default();
    }

    /// Whether a servidor is down, paused or slow, has a disk that accepts no writes, or has a broken link.
    pub fn is_broken(&self, node: usize) -> bool {
        let process = &self.nodes[node];
        !process.runs()
            || process.slow > 0
            || process.disk.health != Health::Well
            || self.network.hinders(node)
    }

    /// Delivers a message that nobody sent, or that was sent long ago.
    pub fn inject(&mut self, to: usize, from: &ServerId, message: Message) {
        let cluster = self.nodes[to].replica.as_ref().and_then(Replica::cluster);
        self.deliver(to, Incoming::Input(Input::Received { from: from.clone(), cluster, message }));
    }

    /// Cuts the groups off from each other. A servidor in no group is alone.
    pub fn partition(&mut self, groups: &[&[usize]]) {
        if self.trace {
            eprintln!("{} partition {groups:?}", self.clock());
        }
        self.network.partition(self.nodes.len(), groups);
    }

    /// Removes all cuts and jams.
    pub fn heal(&mut self) {
        if self.trace {
            eprintln!("{} healed", self.clock());
        }
        self.network.heal();
        for link in self.jammed.keys().copied().collect::<Vec<_>>() {
            self.free(link);
        }
    }

    /// Repairs one link: ends its cut and its jam, and gives the sender the receiver's current address.
    pub fn mend(&mut self, from: usize, to: usize) {
        self.network.mend((from, to));
        self.network.misleads((from, to), false);
        self.free((from, to));
    }

    /// Delivers everything that waits on a jammed link, at once and in order.
    fn free(&mut self, link: Link) {
        self.network.free(link);
        let Some(packets) = self.jammed.remove(&link) else { return };
        if !packets.is_empty() {
            self.coverage.count(Happening::Jammed);
        }
        for packet in packets {
            self.schedule(self.now + 100 * US, Event::Arrives { to: link.1, packet });
        }
    }

    /// Prints an event, if every step is printed.
    pub fn tell(&self, what: impl FnOnce() -> String) {
        if self.trace {
            eprintln!("{} {}", self.clock(), what());
        }
    }

    fn note(&self, node: usize, what: &str) {
        if self.trace {
            eprintln!("{} {} {what}", self.clock(), self.nodes[node].name);
        }
    }
}
