//! The copies of files as an operator sees them: whether they are good, and what a download gives.

use papo_chat::ChunkId;
use papo_chat::repair::Input;
use papo_protocol::Refusal;
use papo_protocol::query::{Download, QueryReply};
use papo_protocol::wire::reply::{Answer, Reason};
use papo_protocol::wire::request::{Body, Request};

use crate::checks::p3_convergence::at;
use crate::checks::p17_mended::{self, CopyState};
use crate::checks::{Check, broken, require};
use crate::cluster::Cluster;
use crate::cluster::node::Incoming;
use crate::cluster::time::{MS, S, Time};

/// How long a download is repeated while the servidor leaves it to others.
const PATIENCE: Time = 30 * S;

impl Cluster {
    /// Does what `papo files check` does.
    pub fn check_all_copies(&mut self) {
        for node in 0..self.nodes.len() {
            self.deliver(node, Incoming::Mending(Input::CheckAll { bucket: false }));
        }
    }

    /// Returns the state of a chunk at each running servidor that has its entry.
    pub fn copies(&mut self, chunk: ChunkId) -> Vec<CopyState> {
        let running: Vec<usize> = self.running().collect();
        let state = |node: usize| {
            Some(if self.process(node).1.workers.repair.repairer().is_lost(chunk) {
                CopyState::NamedLost
            } else if self.nodes[node].disk.content.log.get(at(chunk.entry))?.bytes().is_some() {
                CopyState::Good
            } else {
                CopyState::Bad
            })
        };
        running.into_iter().filter_map(state).collect()
    }

    /// Waits until each chunk is good everywhere, or named as lost everywhere.
    #[track_caller]
    pub fn wait_until_mended(&mut self, limit: Time) {
        let end = self.now + limit;
        while self.are_copies_settled().is_err() && self.now < end {
            self.pass(100 * MS);
        }
        require(self.are_copies_settled());
    }

    fn are_copies_settled(&mut self) -> Check {
        let chunks: Vec<ChunkId> = self.reference_log.files.chunks().collect();
        chunks.into_iter().try_for_each(|chunk| p17_mended::settled(chunk, &self.copies(chunk)))
    }

    /// Checks that a servidor serves a chunk if anybody has it, and otherwise says that it is lost. All must be well.
    #[track_caller]
    pub fn check_served(&mut self, node: usize, chunk: ChunkId) {
        let exists = self.copies(chunk).contains(&CopyState::Good);
        let end = self.now + PATIENCE;
        loop {
            match self.download(node, chunk) {
                Ok(()) => return,
                Err(Reason::Refused(Refusal::FileLost)) if !exists => return,
                Err(Reason::Refused(Refusal::NoSuchFile))
                    if !self.reference_log.chat.files.has_chunk(chunk) =>
                {
                    return;
                }
                // The last copy may be on a dismissed servidor that has only just returned.
                Err(Reason::Refused(Refusal::FileLost)) if self.now < end => self.pass(100 * MS),
                Err(reason) if reason.is_worth_a_retry() && self.now < end => self.pass(100 * MS),
                Err(reason) => {
                    require(broken("P17 mended", format!("a download of {chunk:?} gets {reason:?}")));
                }
            }
        }
    }

    /// Downloads a chunk from a servidor as a backup does, and checks its bytes.
    ///
    /// # Errors
    /// If the servidor does not give it.
    pub fn download(&mut self, node: usize, chunk: ChunkId) -> Result<(), Reason> {
        let offset = self.reference_log.entries()[at(chunk.entry)].chunk().expect("it is a chunk").offset;
        let request = Request::new(Body::read(Download { file: chunk.file, offset, backup: true }));
        self.deliver(node, Incoming::Operator { body: vec![request.encode()] });
        self.until("a download is answered", PATIENCE, |cluster| {
            cluster.services.as_ref().is_some_and(|services| services.operators_reply.is_some())
        });
        let reply = self.services_mut().operators_reply.take().expect("it has arrived");
        let Answer::Read(QueryReply::Download(part)) = reply.answer.map_err(|failure| failure.reason)? else {
            panic!("a download is answered with something else")
        };
        require(self.reference_log.files.downloaded(chunk.file, offset, reply.index, &part.data));
        Ok(())
    }
}
