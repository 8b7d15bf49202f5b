use crate::clock::{Lamport, WallTime};
use crate::log::{Index, Name, Payload};
use crate::query::{Audience, History, Limit, PageRange, Query, Sync};
use crate::wire::Service;
use crate::{FileId, Operation, RestoreStep};

/// What a request asks for. Its texts and names are valid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Body {
    /// Carry out an operation.
    Write(Operation),
    /// Import an operation of another system, with its original time and clock.
    Import {
        /// The operation.
        operation: Operation,
        /// Its original time; [`WallTime::UNIX_EPOCH`] if unknown.
        time: WallTime,
        /// Its original Lamport clock; 0 if unknown.
        clock: Lamport,
    },
    /// Carry out one step of restoring a backup.
    Restore(RestoreStep),
    /// Answer a query.
    Read(Query),
    /// Report the status of the cluster.
    Status,
    /// List what the cluster supports.
    Features,
    /// Create an invitation.
    Invitation {
        /// The only name that the invitation is valid for. It may belong to an existing user.
        user: Option<Name>,
        /// Whether the invited user becomes an administrator.
        is_admin: bool,
    },
    /// Read the records of the log, in order.
    Export {
        /// Only records after this index are returned.
        after: Index,
        /// The most records to return, 1 to 200.
        limit: usize,
    },
}

/// A conversation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Conversation {
    /// A channel.
    Channel(Name),
    /// The private messages between the author and another user.
    With(Name),
    /// All private messages by and to the author.
    Inbox,
}

impl Body {
    /// The request for a query.
    pub fn read(query: impl Into<Query>) -> Self {
        Self::Read(query.into())
    }

    /// The request for a page of a conversation.
    pub fn history(conversation: Conversation, page: PageRange, limit: usize) -> Self {
        let (channel, with) = match conversation {
            Conversation::Channel(channel) => (Some(channel.into()), None),
            Conversation::With(user) => (None, Some(user.into())),
            Conversation::Inbox => (None, None),
        };
        let (after, before) = page.bounds();
        Self::read(History { channel, with, after, before, limit: Limit::new(limit) })
    }

    /// The request for what the author missed.
    pub fn sync(since: Index, at: Option<WallTime>, limit: usize) -> Self {
        Self::read(Sync { since, at, limit: Limit::new(limit) })
    }

    /// Returns what is written to the log, or `None` for a request that only reads.
    pub fn payload(&self) -> Option<Payload> {
        match self.clone() {
            Self::Write(operation) => Some(Payload::Chat(operation)),
            Self::Import { operation, time, clock } => Some(Payload::Imported { operation, time, clock }),
            Self::Restore(step) => Some(Payload::Restore(step)),
            _ => None,
        }
    }

    /// Whether this may need an operator's key. An export contains everything, and an import speaks in the name of others.
    pub fn needs_trust(&self) -> bool {
        matches!(self, Self::Import { .. } | Self::Restore(_) | Self::Export { .. })
            || matches!(self, Self::Read(query) if query.facts().audience == Audience::Backups)
    }

    /// The operation that it writes, imports or restores.
    pub const fn operation(&self) -> Option<&Operation> {
        match self {
            Self::Write(operation)
            | Self::Import { operation, .. }
            | Self::Restore(RestoreStep::Record { operation, .. }) => Some(operation),
            _ => None,
        }
    }

    /// The same, to change it.
    pub const fn operation_mut(&mut self) -> Option<&mut Operation> {
        match self {
            Self::Write(operation)
            | Self::Import { operation, .. }
            | Self::Restore(RestoreStep::Record { operation, .. }) => Some(operation),
            _ => None,
        }
    }

    /// The file that it reads, or to which it adds a chunk.
    pub const fn file(&self) -> Option<FileId> {
        match (self, self.operation()) {
            (Self::Read(Query::Download(download)), _) => Some(download.file),
            (Self::Read(Query::DescribeFile(query)), _) => Some(query.file),
            (_, Some(Operation::UploadChunk(chunk))) => Some(chunk.file),
            _ => None,
        }
    }

    /// Returns the requested service.
    pub fn service(&self) -> Service {
        match self {
            Self::Write(operation) => operation.into(),
            Self::Import { .. } => Service::IMPORT,
            Self::Restore(_) => Service::RESTORE,
            Self::Read(query) => Service::of_query(query),
            Self::Features => Service::FEATURES,
            Self::Status => Service::STATUS,
            Self::Export { .. } => Service::EXPORT,
            Self::Invitation { .. } => Service::INVITATION,
        }
    }
}

impl From<Operation> for Body {
    fn from(operation: Operation) -> Self {
        Self::Write(operation)
    }
}
