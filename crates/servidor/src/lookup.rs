//! The reads from the disk that requests and workers wait for.

mod chunk;
mod own;

use papo_access::EarlierImport;
use papo_chat::ChunkAddress;
use papo_chat::operation::WithRule;
use papo_chat::query::{Finish, SearchRead, SyncTopics, TableRead};
use papo_chat::replica::RequestToken;
use papo_chat::search::{NoIndex, SearchIndex};
use papo_chat::views::{Tables, present_with_mentions, was_accepted};
use papo_protocol::log::{Entry, Index};
use papo_protocol::query::PageRange;
use papo_protocol::wire::Service;
use papo_protocol::{Operation, Refusal};
use papo_store::{PageQuery, ReadError, Records, RecordsQuery, Since, SinceQuery, TimelinePage};

pub(crate) use self::chunk::Chunk;
use self::chunk::read_chunk;
pub(crate) use self::own::{Deletions, OwnFound, OwnRead};
use crate::bugs::reading;

/// The history, as the store or a simulator provides it. Each method calls `reply` with the result, at once or later.
pub trait Views {
    /// Reads a page of a conversation.
    fn page(&self, query: PageQuery, reply: impl FnOnce(Result<TimelinePage, ReadError>) + Send + 'static);
    /// Reads what was said after an index.
    fn since(&self, query: SinceQuery, reply: impl FnOnce(Result<Since, ReadError>) + Send + 'static);
    /// Reads records of the log.
    fn records(&self, query: RecordsQuery, reply: impl FnOnce(Result<Records, ReadError>) + Send + 'static);
    /// Reads whatever `read` needs of the tables.
    fn tables<T>(
        &self,
        read: impl FnOnce(&dyn Tables) -> T + Send + 'static,
        reply: impl FnOnce(Result<T, ReadError>) + Send + 'static,
    );
    /// The same with the search index, if there is one.
    fn search<T>(
        &self,
        read: impl FnOnce(&dyn Tables, &dyn SearchIndex) -> T + Send + 'static,
        reply: impl FnOnce(Result<T, ReadError>) + Send + 'static,
    ) {
        self.tables(move |tables| read(tables, &NoIndex), reply);
    }
}

impl Views for papo_store::Views {
    fn page(&self, query: PageQuery, reply: impl FnOnce(Result<TimelinePage, ReadError>) + Send + 'static) {
        self.page(query, reply);
    }

    fn since(&self, query: SinceQuery, reply: impl FnOnce(Result<Since, ReadError>) + Send + 'static) {
        self.since(query, reply);
    }

    fn records(&self, query: RecordsQuery, reply: impl FnOnce(Result<Records, ReadError>) + Send + 'static) {
        self.records(query, reply);
    }

    fn tables<T>(
        &self,
        read: impl FnOnce(&dyn Tables) -> T + Send + 'static,
        reply: impl FnOnce(Result<T, ReadError>) + Send + 'static,
    ) {
        self.tables(read, reply);
    }

    fn search<T>(
        &self,
        read: impl FnOnce(&dyn Tables, &dyn SearchIndex) -> T + Send + 'static,
        reply: impl FnOnce(Result<T, ReadError>) + Send + 'static,
    ) {
        self.search(read, reply);
    }
}

/// A read from the disk that a request waits for.
#[derive(Debug)]
pub struct Lookup {
    pub(crate) token: RequestToken,
    pub(crate) read: Read,
}

#[derive(Debug)]
pub(crate) enum Read {
    Page {
        query: PageQuery,
        asked: PageRange,
    },
    Since {
        query: SinceQuery,
        applied: Index,
        topics: SyncTopics,
    },
    Records(RecordsQuery),
    Tables(Service, TableRead),
    Search(Service, SearchRead),
    Chunk(ChunkAddress),
    Import(EarlierImport),
    /// The entry that a write refers to.
    Target {
        index: Index,
        operation: Box<Operation>,
        author: Index,
    },
    Own(OwnRead),
}

/// The result of a [`Lookup`].
#[derive(Debug)]
pub struct ReadDone {
    pub(crate) token: RequestToken,
    pub(crate) is_search: bool,
    pub(crate) found: Result<Found, ReadError>,
}

#[derive(Debug)]
pub(crate) enum Found {
    Answer(Material),
    /// The entry that a write refers to, and whether the write is within its limits.
    Target(Option<Box<Entry>>, Result<(), Refusal>),
    Own(OwnFound),
    Chunk(ChunkAddress, Chunk),
    /// The index at which the message was imported before.
    Import(Option<Index>),
}

/// What an answer is made of.
#[derive(Debug)]
pub(crate) enum Material {
    Page {
        page: TimelinePage,
        asked: PageRange,
    },
    /// Messages of the channels that the user followed when `applied` was the last applied index.
    Since {
        since: Since,
        applied: Index,
        topics: SyncTopics,
    },
    Records(Records),
    /// With the index up to which the tables were complete.
    Tables(Finish, Index),
}

impl Lookup {
    /// Starts the read. `done` gets the result.
    pub fn run(self, views: &impl Views, done: impl FnOnce(ReadDone) + Send + 'static) {
        let (token, is_search) = (self.token, matches!(self.read, Read::Search(..)));
        let reply = move |found| done(ReadDone { token, is_search, found });
        match self.read {
            Read::Page { query, asked } => {
                views.page(query, move |found| {
                    reply(found.map(|page| Found::Answer(Material::Page { page, asked })));
                });
            }
            Read::Since { query, applied, topics } => views.since(query, move |found| {
                reply(found.map(|since| Found::Answer(Material::Since { since, applied, topics })));
            }),
            Read::Records(query) => {
                views.records(query, move |found| reply(found.map(Material::Records).map(Found::Answer)));
            }
            Read::Tables(service, read) => views.tables(
                move |tables| {
                    let finish = reading(service, || read.run(tables));
                    Found::Answer(Material::Tables(finish, tables.applied()))
                },
                reply,
            ),
            Read::Search(service, read) => views.search(
                move |tables, index| {
                    let finish = reading(service, || read.run(tables, index));
                    Found::Answer(Material::Tables(finish, tables.applied()))
                },
                reply,
            ),
            Read::Chunk(at) => {
                views.tables(move |tables| Found::Chunk(at, read_chunk(tables, at.entry)), reply);
            }
            Read::Import(earlier) => views.tables(move |tables| Found::Import(earlier.find(tables)), reply),
            Read::Target { index, operation, author } => views.tables(
                move |tables| {
                    // A view is in no conversation. Its entry is named by the state, and not by the client.
                    let is_view =
                        matches!(&*operation, Operation::Interact(request) if request.view.is_some());
                    let mut entry =
                        tables.entry(index).filter(|entry| is_view || was_accepted(tables, entry));
                    if let (
                        Some(entry),
                        Operation::EditMessage(_)
                        | Operation::MentionNewcomer(_)
                        | Operation::NotifyAnyway(_),
                    ) = (&mut entry, &*operation)
                    {
                        present_with_mentions(tables, entry);
                    }
                    Found::Target(entry.map(Box::new), operation.rule().check_limits(tables, author))
                },
                reply,
            ),
            Read::Own(read) => views.tables(move |tables| Found::Own(read.run(tables)), reply),
        }
    }
}
