use papo_core::chat::{Operation, RestoreStep};
use papo_core::clock::{Lamport, WallTime};
use papo_core::log::{Index, Name, Payload};

use crate::Service;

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
    /// List the users.
    Users,
    /// List the channels.
    Channels,
    /// Describe a channel.
    About {
        /// The channel.
        channel: Name,
    },
    /// Read a page of a conversation.
    History {
        /// The conversation.
        conversation: Conversation,
        /// The page.
        page: PageRange,
        /// The most records to return, 1 to 200.
        limit: usize,
    },
    /// Read everything that the author missed, in private and in the channels they follow.
    Sync {
        /// The last index that the client has. Only records after it are returned.
        since: Index,
        /// When the client had everything up to `since`. If the log was restored from a backup later, this shows how
        /// much of it is still the same.
        at: Option<WallTime>,
        /// The most records to return, 1 to 200.
        limit: usize,
    },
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

/// Which page of a conversation to read. Every page is in ascending order, and the bounds are exclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum PageRange {
    /// The last messages.
    Newest,
    /// The last messages before an index: reading backwards.
    Before(Index),
    /// The first messages after an index: reading on.
    After(Index),
    /// The first messages after `after` and before `before`, to fill a gap.
    Between {
        /// The message before the gap.
        after: Index,
        /// The message after the gap.
        before: Index,
    },
}

impl PageRange {
    /// Returns the page after one index and before another, if these are given.
    pub fn new(after: Option<Index>, before: Option<Index>) -> Self {
        match (after, before) {
            (None, None) => Self::Newest,
            (None, Some(before)) => Self::Before(before),
            (Some(after), None) => Self::After(after),
            (Some(after), Some(before)) => Self::Between { after, before },
        }
    }

    /// Returns the indices that [`PageRange::new`] was given.
    pub fn bounds(self) -> (Option<Index>, Option<Index>) {
        match self {
            Self::Newest => (None, None),
            Self::Before(before) => (None, Some(before)),
            Self::After(after) => (Some(after), None),
            Self::Between { after, before } => (Some(after), Some(before)),
        }
    }
}

impl Body {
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
    }

    /// Returns the requested service.
    pub fn service(&self) -> Service {
        match self {
            Self::Write(operation) => operation.into(),
            Self::Import { .. } => Service::IMPORT,
            Self::Restore(_) => Service::RESTORE,
            Self::Users => Service::USERS,
            Self::Channels => Service::CHANNELS,
            Self::About { .. } => Service::ABOUT,
            Self::History { .. } => Service::HISTORY,
            Self::Sync { .. } => Service::SYNC,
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
