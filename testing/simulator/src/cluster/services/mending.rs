//! Drives the real repairer of each servidor as the servidor's loop does. It runs only on [one machine](Cluster::on_one_machine).

use std::sync::Arc;

use papo_chat::ChunkId;
use papo_chat::repair::{Answer, Input, Job, Message, Notice, Output, Task};
use papo_protocol::log::Entry;
use papo_protocol::voters::ServerName;

use super::ServiceEvent;
use crate::checks::require;
use crate::cluster::disk::Health;
use crate::cluster::node::Incoming;
use crate::cluster::time::{MS, Time, US};
use crate::cluster::{Cluster, Packet};
use crate::coverage::Happening;

const TICK: Time = 500 * MS;

impl Cluster {
    /// Continues at the bookmark, and with the entries in memory that lack their bytes.
    pub(super) fn resume_mending(&mut self, node: usize) {
        let content = &self.nodes[node].disk.content;
        let bookmark = content.bookmark.clone();
        let mut in_memory = content.log.clone();
        let (now, requests, replica) = self.process(node);
        requests.workers.repair.resume(now, bookmark);
        in_memory.retain(|entry| replica.recent_entry(entry.index).is_some());
        self.suspect(node, &in_memory);
        self.mender_ticks(node, self.nodes[node].generation);
    }

    pub(super) fn mender_ticks(&mut self, node: usize, generation: u64) {
        if self.is_current(node, generation) {
            self.nodes[node].disk.content.bookmark =
                self.process(node).1.workers.repair.repairer().bookmark();
            self.deliver(node, Incoming::Mending(Input::Tick));
            self.at(TICK, ServiceEvent::MenderTicks { node, generation });
        }
    }

    /// Tells the repairer of those entries that lack their bytes.
    pub(in crate::cluster) fn suspect(&mut self, node: usize, entries: &[Arc<Entry>]) {
        for chunk in entries.iter().filter(|entry| entry.lacks_bytes()).filter_map(|entry| ChunkId::of(entry))
        {
            let bad_copies = &mut self.reference_log.bad_copies;
            assert!(bad_copies.has(chunk), "{chunk:?} lacks its bytes, and no fault has taken them");
            bad_copies.add(chunk, &self.nodes[node].name);
            self.tell_repairer(node, Input::Suspect(chunk));
        }
    }

    pub(in crate::cluster) fn tell_repairer(&mut self, node: usize, input: Input) {
        let (now, requests, replica) = self.process(node);
        requests.workers.repair.handle(now, replica, input);
        self.mender_acts(node);
    }

    /// Carries out the repairer's outputs.
    pub(in crate::cluster) fn mender_acts(&mut self, node: usize) {
        while let Some(output) = self.process(node).1.workers.repair.poll_output() {
            self.tell(|| format!("{}: {output:?}", self.nodes[node].name));
            match output {
                Output::Send { to, message } => self.send_mending(node, to, message),
                Output::Run(job) => {
                    if matches!(job.task, Task::Store(_)) {
                        require(self.reference_log.files.may_store(job.chunk.file, self.applied(node)));
                    }
                    let generation = self.nodes[node].generation;
                    let after = self.rng.u64(10 * US..20 * MS);
                    self.at(after, ServiceEvent::ExaminesChunk { node, generation, job });
                }
                Output::Settled(chunk, outcome) => {
                    let (now, requests, replica) = self.process(node);
                    for answer in requests.chunk_is_settled(now, replica, chunk, &outcome) {
                        self.send_answer(node, Some(answer));
                    }
                }
                Output::Notice(chunk, Notice::Lost) => self.check_lost(node, chunk),
                Output::Notice(_, Notice::Mended) => self.coverage.count(Happening::CopyMended),
                Output::Notice(_, Notice::GivenUp) => {}
            }
        }
    }

    fn send_mending(&mut self, node: usize, to: ServerName, message: Message) {
        if let Message::Ask { chunk, attempt, .. } = message
            && !self.status(node).peers.iter().any(|peer| peer.alive && peer.id.name == to)
        {
            let message = Message::Answer { chunk, attempt, answer: Answer::Unknown };
            return self.tell_repairer(node, Input::Received { from: to, message });
        }
        let packet = Packet::Mending { from: self.nodes[node].name.clone(), message };
        self.transmit((node, self.number(&to)), packet);
    }

    pub(super) fn examines_chunk(&mut self, node: usize, generation: u64, job: Job) {
        if !self.is_current(node, generation) {
            return;
        }
        let disk = &mut self.nodes[node].disk;
        if disk.health == Health::Stuck {
            return self.at(20 * MS, ServiceEvent::ExaminesChunk { node, generation, job });
        }
        let finding = disk.examine(job.chunk.entry, &job.task);
        self.deliver(node, Incoming::Mending(Input::Done(job, finding)));
    }

    /// A servidor can only have asked the voters that it knows of.
    fn check_lost(&mut self, node: usize, chunk: ChunkId) {
        self.coverage.count(Happening::FileLost);
        let mut voters: Vec<_> = self.status(node).voters.into_iter().map(|voter| voter.id.name).collect();
        voters.retain(|name| self.reference_log.voter_set().named(name).is_some());
        require(self.reference_log.bad_copies.may_be_lost(chunk.file, &voters));
    }
}
