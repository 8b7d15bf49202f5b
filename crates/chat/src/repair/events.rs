//! What goes into a [`Repairer`](super::Repairer), and what comes out.

use papo_protocol::clock::Instant;
use papo_protocol::log::Blob;
use papo_protocol::voters::ServerName;
use serde::{Deserialize, Serialize};

use crate::{ChatState, ChunkId};

/// What the servidor knows when an event happens.
#[derive(Clone, Copy, Debug)]
pub struct Context<'a> {
    /// The time.
    pub now: Instant,
    /// What it has applied.
    pub chat: &'a ChatState,
    /// The other servidores that may have copies: at least all voters, whether they answer or not.
    pub others: &'a [ServerName],
    /// Only the coordinator goes through the bucket, whose requests cost money.
    pub coordinates: bool,
}

/// An event.
#[derive(Clone, Debug)]
pub enum Input {
    /// About half a second has passed.
    Tick,
    /// An entry was stored or read without its bytes. It need not be applied yet.
    Suspect(ChunkId),
    /// A download has met a bad copy, and waits for [`Output::Settled`].
    Needed(ChunkId),
    /// A message has arrived.
    Received {
        /// Its sender.
        from: ServerName,
        /// The message.
        message: Message,
    },
    /// A job is finished.
    Done(Job, Finding),
    /// An operator wants all chunks read now, and another try for those that were given up.
    CheckAll {
        /// Whether that includes those in the bucket.
        bucket: bool,
    },
}

/// Something to do.
#[derive(Clone, Debug)]
pub enum Output {
    /// Send a message, which may get lost.
    Send {
        /// Its receiver.
        to: ServerName,
        /// The message.
        message: Message,
    },
    /// Run a job, and answer with [`Input::Done`] exactly once.
    Run(Job),
    /// Answer the downloads that wait for this chunk.
    Settled(ChunkId, Outcome),
    /// Tell the operator.
    Notice(ChunkId, Notice),
}

/// What servidores tell each other about chunks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Message {
    /// Asks whether the receiver has a good copy.
    Ask {
        /// The chunk.
        chunk: ChunkId,
        /// The answer returns it.
        attempt: u64,
        /// Whether the receiver is to send its copy.
        with_bytes: bool,
    },
    /// The answer to [`Message::Ask`].
    Answer {
        /// The chunk.
        chunk: ChunkId,
        /// The number from the question.
        attempt: u64,
        /// What the sender has just found.
        answer: Answer,
    },
    /// The sender has a chunk again that it took for lost.
    Found {
        /// The chunk.
        chunk: ChunkId,
    },
}

/// What another servidor has of a chunk.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Answer {
    /// A good copy.
    Has,
    /// These bytes.
    Bytes(Blob),
    /// No good copy.
    Lacks,
    /// It cannot tell.
    Unknown,
}

/// Work for the disk or the bucket.
#[derive(Clone, Debug)]
pub struct Job {
    /// The chunk.
    pub chunk: ChunkId,
    /// What to do with it.
    pub task: Task,
    pub(super) purpose: Purpose,
}

/// What to do with a chunk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Task {
    /// See whether it is there, without reading it.
    Look,
    /// Read and verify it.
    Read,
    /// Store these bytes if its entry still has their digest, and read them back.
    Store(Blob),
}

/// What waits for a job.
#[derive(Clone, Debug)]
pub(super) enum Purpose {
    Pass(usize),
    Check(u64),
    Attempt(u64),
    Answer { to: ServerName, attempt: u64, with_bytes: bool },
}

/// The result of a job.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    /// The copy is there, and was not read.
    Present,
    /// The copy has these bytes, which are right.
    Good(Blob),
    /// The copy is missing, damaged or unreadable.
    Bad,
    /// The job has shown nothing: the chunk is erased, or the bucket is down, for example.
    Unknown,
}

/// What a download gets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The bytes.
    Whole(Blob),
    /// Nothing here, but another servidor may have them.
    Elsewhere,
    /// Nobody has them.
    Lost,
}

/// What has become of a chunk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Notice {
    /// Its copy here was replaced by a good one.
    Mended,
    /// Its copy here is no longer replaced.
    GivenUp,
    /// Nobody has it.
    Lost,
}
