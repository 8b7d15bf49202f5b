//! Faults of the one machine on which all servidores run: its clock, and whatever harms its files.

use papo_chat::ChunkId;
use papo_protocol::log::Payload;
use papo_protocol::operation::AcceptClock;
use papo_protocol::{Availability, Operation, SESSION_LIFETIME};

use super::Cluster;
use super::disk::Harm;
use super::time::{HOUR, Time};
use crate::coverage::Happening;

impl Cluster {
    /// Makes servidores check their files, and people choose dates by the true time. It needs [services](Cluster::surround).
    pub fn on_one_machine(&mut self) {
        self.reference_log.is_one_machine = true;
    }

    /// Whether the log says so. It misses a correction that no coordinator has had the time to commit.
    fn logged_clock_is_behind(&self) -> bool {
        let offset = self.reference_log.entries().iter().rev().find_map(|entry| match entry.payload {
            Payload::Clock(reading) => Some(reading.offset),
            _ => None,
        });
        offset.is_some_and(|offset| offset < -HOUR / 2)
    }

    /// Makes all wall clocks wrong by `nanos`. 0 corrects them.
    pub fn set_clock_error(&mut self, nanos: i64) {
        let before = std::mem::replace(&mut self.clock_error, nanos);
        self.was_clock_ahead |= nanos > 0;
        // A further step back counts too, because a late reading of a peer's clock can split its correction in two.
        let was_behind = before < 0 || self.logged_clock_is_behind();
        self.has_clock_wandered |= was_behind && nanos != before && nanos != 0;
        self.move_all_clocks(nanos - before);
        self.age_letters(-nanos);
        match nanos {
            ..0 => self.coverage.count(Happening::AllClocksBehind),
            0 => {}
            1.. => self.coverage.count(Happening::AllClocksAhead),
        }
    }

    /// Moves all wall clocks for good. What they show then is the true time.
    pub fn step_all_clocks(&mut self, nanos: i64) {
        self.reference_log.true_time.step(nanos);
        self.move_all_clocks(nanos);
        self.age_letters(nanos);
        self.coverage.count(Happening::AllClocksStepped);
    }

    fn move_all_clocks(&mut self, nanos: i64) {
        self.reference_log.may_end_sessions |= u128::from(nanos.unsigned_abs()) > SESSION_LIFETIME.as_nanos();
        for node in &mut self.nodes {
            node.clocks.offset += nanos;
            node.has_served |= node.runs() && node.availability == Availability::Serving;
        }
    }

    /// Notes that a waiting mail may end up dated this long before the true time.
    fn age_letters(&mut self, nanos: i64) {
        if nanos > 24 * HOUR {
            self.reference_log.mail_server.excuse();
        }
    }

    /// Lets `span` pass in an instant, as if all servidores were frozen meanwhile.
    pub fn skip(&mut self, span: Time) {
        self.reference_log.true_time.skip(span.cast_signed());
        for node in &mut self.nodes {
            node.clocks.skip(span);
        }
    }

    /// Does what `papo clock accept` does.
    pub fn accept_clock(&mut self) {
        self.command(Operation::from(AcceptClock::default()).into());
    }

    /// A chat that starts cannot tell a wrong clock from a long pause. Call this when a servidor begins to coordinate.
    pub(super) fn excuse_clock_at_start(&mut self) {
        if !self.was_clock_ahead {
            return;
        }
        let voters = self.reference_log.voter_set().voters();
        let veterans = voters.iter().filter(|voter| self.nodes[self.number(&voter.id.name)].has_served);
        if 2 * veterans.count() <= voters.len() {
            self.reference_log.true_time.excuse_lead();
            self.coverage.add(Happening::StartWithWrongClock, u64::from(self.clock_error > 0));
        }
    }

    /// Removes or damages a servidor's copy of a chunk, if it has one.
    pub fn harm_copy(&mut self, node: usize, chunk: ChunkId, harm: Harm) {
        if self.nodes[node].disk.content.harm(chunk, harm) {
            self.reference_log.bad_copies.add(chunk, &self.nodes[node].name);
            self.coverage.count(match harm {
                Harm::Removed => Happening::CopyRemoved,
                Harm::Damaged => Happening::CopyDamaged,
            });
        }
    }

    /// Harms about half of the chunks on each disk, committed or not: the same ones everywhere, or different ones.
    pub fn harm_files(&mut self, are_same: bool) {
        let seed = self.rng.u64(..);
        for node in 0..self.nodes.len() {
            let seed = if are_same { seed } else { self.rng.u64(..) };
            let log = &self.nodes[node].disk.content.log;
            let mut chunks: Vec<ChunkId> = log.iter().filter_map(|entry| ChunkId::of(entry)).collect();
            chunks.retain(|chunk| fastrand::Rng::with_seed(seed ^ chunk.entry).bool());
            for chunk in chunks {
                let harm = if self.rng.bool() { Harm::Removed } else { Harm::Damaged };
                self.harm_copy(node, chunk, harm);
            }
        }
    }
}
