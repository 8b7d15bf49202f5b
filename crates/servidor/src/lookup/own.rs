//! The reads that a servidor makes for its own work.

use papo_chat::views::{ALL, List, Order, Tables};
use papo_chat::{BulkDeletion, DueMessage, DueRead, MailRead, MailReadDone, SweepRead, SweepReadDone};
use papo_protocol::log::Index;
use papo_protocol::{Operation, Timeline};

use super::chunk::{Chunk, read_chunk};

/// How many texts of a deleted channel one entry erases. Messages wait for the disk meanwhile.
const PURGE_BATCH: usize = 256;

#[derive(Debug)]
pub(crate) enum OwnRead {
    /// The first chunk of a file whose text is to be logged.
    FileText(Index),
    /// The oldest entries of a deleted channel that are not erased yet.
    Purge(Index),
    /// The next messages that have reached their age.
    Sweep(SweepRead),
    /// The next messages of somebody whose messages are all deleted.
    Deletions(BulkDeletion),
    /// The scheduled messages whose time has come.
    Due(DueRead),
    /// What some people have not read.
    Mail(MailRead),
}

#[derive(Debug)]
pub(crate) enum OwnFound {
    FileText(Chunk),
    Purge(Index, Vec<Index>),
    Sweep(SweepReadDone),
    Deletions(Deletions),
    Due(Vec<DueMessage>),
    Mail(MailReadDone),
}

/// The result of [`BulkDeletion::run`].
pub(crate) type Deletions = (Vec<(Option<Index>, Operation)>, BulkDeletion);

impl OwnRead {
    pub(super) fn run(self, tables: &dyn Tables) -> OwnFound {
        match self {
            Self::FileText(entry) => OwnFound::FileText(read_chunk(tables, entry)),
            Self::Purge(channel) => OwnFound::Purge(channel, oldest_entries(tables, channel)),
            Self::Sweep(read) => OwnFound::Sweep(read.run(tables)),
            Self::Deletions(read) => OwnFound::Deletions(read.run(tables)),
            Self::Due(read) => OwnFound::Due(read.run(tables)),
            Self::Mail(read) => OwnFound::Mail(read.run(tables)),
        }
    }
}

fn oldest_entries(tables: &dyn Tables, channel: Index) -> Vec<Index> {
    let mut entries = Vec::new();
    tables.scan(List::Timeline(Timeline::Channel(channel)), ALL, Order::Ascending, &mut |row| {
        entries.push(row.index);
        entries.len() < PURGE_BATCH
    });
    entries
}
