use papo_protocol::FileId;
use serde::{Deserialize, Serialize};

use crate::audit::act::Act;
use crate::audit::files::FileContent;

/// The id that all retries of a request share. It must be unique in an audit.
pub type RequestId = String;

/// One line of a ledger: what happened to one client, and when.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// Microseconds since the ledger began, by the observer's monotonic clock. It never decreases along a ledger.
    pub at: u64,
    /// The observer's client that it concerns. If the client is logged in, this is the user's name.
    pub client: String,
    /// What happened.
    #[serde(flatten)]
    pub event: Event,
}

/// What an observer outside the cluster can see.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "event", rename_all = "snake_case")]
pub enum Event {
    /// A request is about to be sent, for the first time or again. This is recorded *before* sending.
    Attempted {
        /// The request's id.
        request_id: RequestId,
        /// What the request asks for.
        #[serde(flatten)]
        act: Act,
        /// The request whose message this one answers. That message must come first in every history.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        replies_to: Option<RequestId>,
    },
    /// The request was answered `sucesso` or `OK`.
    Acknowledged {
        /// The request's id.
        request_id: RequestId,
        /// The index that the answer reflects: the request's own, or a later one.
        index: u64,
    },
    /// The request was refused for good, for example because a name is taken. Every retry gets the same answer.
    Refused {
        /// The request's id.
        request_id: RequestId,
        /// The text of the answer.
        reason: String,
    },
    /// This attempt was turned away and certainly never ordered. A retry may succeed.
    TurnedAway {
        /// The request's id.
        request_id: RequestId,
        /// The text of the answer.
        reason: String,
    },
    /// No answer arrived in time, or the answer says that the outcome is unknown. The request may have taken effect.
    Unknown {
        /// The request's id.
        request_id: RequestId,
        /// The text of the answer, or the reason why there is none.
        reason: String,
    },
    /// From here on, the client must be shown every message of `topic` after `after`, once and in order.
    Follows {
        /// The topic.
        topic: Topic,
        /// Messages up to this index need not be shown, but may be.
        after: u64,
    },
    /// Messages of `topic` after `upto` need not be shown any more.
    Unfollows {
        /// The topic.
        topic: Topic,
        /// The last index that must still be shown.
        upto: u64,
    },
    /// A message was shown to the client.
    Shown {
        /// The topic.
        topic: Topic,
        /// The message's index in the log.
        index: u64,
        /// The id that its author gave it, if the message has one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        request_id: Option<RequestId>,
    },
    /// The client has had enough time to be shown everything up to `index`.
    CaughtUp {
        /// The last index that must have been shown by now.
        index: u64,
    },
    /// The client's read, which is any request that writes nothing, was answered.
    Read {
        /// When the client asked, by the same clock as [`Entry::at`].
        asked: u64,
        /// The `seen` that it sent, or 0.
        seen: u64,
        /// The index that the answer reflects.
        index: u64,
    },
    /// The client read a page of history.
    Page {
        /// The topic.
        topic: Topic,
        /// When the client asked, by the same clock as [`Entry::at`].
        asked: u64,
        /// The `seen` that it sent, or 0.
        seen: u64,
        /// The index that the answer reflects.
        index: u64,
        /// Whether it is the newest page, which reaches to `index`, or one from the middle.
        newest: bool,
        /// The indices of its messages, in the order of the page.
        messages: Vec<u64>,
    },
    /// The last chunk of an upload was acknowledged.
    FileConfirmed {
        /// The file.
        file: FileId,
        /// What was sent.
        content: FileContent,
    },
    /// An upload was refused because of a limit, or because the disks have no room.
    FileRefused {
        /// The text of the answer.
        reason: String,
    },
    /// The client downloaded its file.
    FileRead {
        /// The file.
        file: FileId,
        /// What it got, or `None` if there was no such file.
        content: Option<FileContent>,
    },
    /// A request that erases the file is about to be sent.
    FileErasing {
        /// The file.
        file: FileId,
    },
    /// That request was acknowledged.
    FileErased {
        /// The file.
        file: FileId,
        /// The index that the answer reflects.
        index: u64,
    },
}

/// A sequence of messages that can be followed or read. Names are spelled as they are shown.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Topic {
    /// Everything that is said in a channel.
    Channel(String),
    /// Everything that two users say to each other in private.
    Conversation(String, String),
    /// What the first user says to the second in private.
    Private(String, String),
}

impl Topic {
    /// Whether this topic contains every message of `other`.
    pub(crate) fn includes(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Conversation(one, another), Self::Private(from, to) | Self::Conversation(from, to)) => {
                (one, another) == (from, to) || (one, another) == (to, from)
            }
            _ => self == other,
        }
    }
}

impl std::fmt::Display for Topic {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Channel(channel) => write!(f, "channel {channel}"),
            Self::Conversation(one, other) => write!(f, "the conversation of {one} and {other}"),
            Self::Private(from, to) => write!(f, "what {from} says to {to} in private"),
        }
    }
}
