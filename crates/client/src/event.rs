//! The events that a session reports to its application.

use std::sync::Arc;

use papo_protocol::log::Index;
use papo_protocol::wire::Service;
use papo_protocol::wire::reply::{Answer, Failure};
use papo_protocol::{ConversationName, Record, Signal};

use crate::Saved;

/// The id of a request. All retries of the request share it, and no other request of any client has it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RequestId(Arc<str>);

impl RequestId {
    /// Returns a new random id (UUID 4).
    pub fn random() -> Self {
        Self(uuid::Uuid::new_v4().to_string().into())
    }

    /// The id as it is sent.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl std::borrow::Borrow<str> for RequestId {
    fn borrow(&self) -> &str {
        &self.0
    }
}

impl From<&str> for RequestId {
    /// An id chosen by the caller, for instance one kept on disk so that a later process can retry the request. It must
    /// have 1 to 64 bytes without control characters, or every servidor refuses the request.
    fn from(id: &str) -> Self {
        Self(id.into())
    }
}

impl std::fmt::Display for RequestId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.0)
    }
}

/// An event of a session. Events arrive in the order in which they happened.
#[derive(Clone, Debug, PartialEq)]
#[allow(clippy::large_enum_variant, reason = "most events are records, and programs match on them")]
pub enum Event {
    /// The chat answers, for the first time or again after [`Event::Lost`].
    Connected,
    /// The chat has stopped answering. The application need not do anything: the session keeps trying, and after
    /// reconnecting it shows what was missed before anything newer.
    Lost,
    /// The chat is reachable but cannot serve requests now, for this reason. Sent at most once after each [`Event::Lost`].
    Unavailable(Failure),
    /// The login succeeded.
    LoggedIn {
        /// The user's name in its registered spelling.
        user: String,
    },
    /// The chat no longer accepts this session, because the cluster is another one or the token is invalid. Nothing
    /// more is delivered. Log in with a new session. The session's open writes are answered before this event.
    SessionRejected(Failure),
    /// The session now shows everything that happens in the channel after index `after`.
    Following {
        /// The channel's name in its registered spelling.
        channel: String,
        /// The index that delivery starts after.
        after: Index,
    },
    /// The session no longer shows the channel.
    Unfollowed {
        /// The channel.
        channel: String,
        /// Everything in the channel up to this index was shown.
        upto: Index,
    },
    /// A message, or another operation that the user sees. Each record arrives once. Records of one conversation arrive
    /// in log order, with none missing.
    Message(Shown),
    /// The chat was restored from a backup. What was shown after an index may be gone. What the chat has there now follows.
    Restored {
        /// Everything that the chat has up to this index was shown. Some of what was shown below it may be gone too.
        upto: Index,
    },
    /// Another user is typing, or the session's user has read something. Signals may be lost, or arrive twice.
    Signal(Signal),
    /// A request has ended.
    Answered(Answered),
    /// Everything up to an index has been shown, after a login, an [`Event::Lost`] or a gap.
    CaughtUp {
        /// That index.
        upto: Index,
        /// The number of messages that were shown late.
        missed: u64,
    },
    /// The state that a later process needs to resume the session. Sent at once after the records that it covers, and only
    /// if [`crate::SessionOptions::progress`] is set.
    Progress(Saved),
}

/// A record to show.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shown {
    /// The message or other operation.
    pub record: Arc<Record>,
    /// The conversation it belongs to.
    pub to: ConversationName,
    /// Whether it was fetched later instead of being delivered when it happened. Never true with `own`.
    pub missed: bool,
    /// The id of the request that caused it, if this session made that request, or the one that it resumes saw it confirmed.
    /// The record proves that the request is stored, whatever its outcome was. The user's own *private* messages arrive
    /// only when missed messages are fetched.
    pub own: Option<RequestId>,
}

/// The result of a request.
#[derive(Clone, Debug, PartialEq)]
pub struct Answered {
    /// The request's id.
    pub request: RequestId,
    /// The service that was requested.
    pub service: Service,
    /// The `seen` index that the request was sent with.
    pub seen: Index,
    /// The index that the answer reflects, or 0 if there is none.
    pub index: Index,
    /// The outcome.
    pub outcome: RequestOutcome,
}

/// The outcome of a request.
#[derive(Clone, Debug, PartialEq)]
#[allow(clippy::large_enum_variant, reason = "nearly all outcomes are answers")]
pub enum RequestOutcome {
    /// A write took effect and is durable, or a read returned this answer.
    Stored(Answer),
    /// The request was decided and had no effect. Every retry gives the same result.
    Refused(Failure),
    /// The request may have taken effect, or may still do so. A retry with the same id settles it.
    Unknown(Failure),
    /// The request had no effect. A retry may succeed.
    Failed(Failure),
}

impl RequestOutcome {
    /// Why the request did not succeed, or `None` if it did.
    pub fn failure(&self) -> Option<&Failure> {
        match self {
            Self::Stored(_) => None,
            Self::Refused(failure) | Self::Unknown(failure) | Self::Failed(failure) => Some(failure),
        }
    }
}
