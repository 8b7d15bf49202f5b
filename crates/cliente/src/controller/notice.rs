use std::path::PathBuf;
use std::sync::Arc;

use papo_client::query::{MessagePage, Person, SearchPage, TokenList, UnreadCounts};
use papo_client::{Answered, ConversationName, Failure, Record, RequestId, Shown, Signal};
use papo_markup::Emoji;
use papo_protocol::wire::Secret;
use papo_protocol::{Control, FileInfo};

use super::PageKind;
use crate::command::ReadHistory;
use crate::language::Both;
use crate::transfer::{Problem, Progress};

/// A notice to print in the chosen output format.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Notice {
    Connected {
        /// Whether the connection had been lost before.
        again: bool,
    },
    /// The chat does not answer.
    Lost {
        /// The broker addresses, if the chat has never answered.
        never_at: Option<String>,
    },
    /// The chat is reachable, but cannot serve requests now.
    Unavailable(Failure),
    LoggedIn {
        user: String,
    },
    LoggedOut {
        user: String,
    },
    /// The session is no longer valid.
    SessionRejected(Failure),
    /// The chat was restored from a backup, and is unchanged up to this index.
    Restored(u64),
    Following(String),
    Unfollowed {
        channel: String,
        /// Whether it happened without a command in this client.
        unasked: bool,
    },
    /// This is now the current channel.
    Entered {
        channel: String,
        created: bool,
    },
    CaughtUp {
        index: u64,
        missed: u64,
        /// Whether the connection was restored before.
        back: bool,
    },
    Message {
        shown: Shown,
        /// Whether it is an own message whose result was unknown until now.
        settled: bool,
        /// Whether it rings the bell.
        rings: bool,
    },
    /// The reply with this index, which was shown, rings the bell.
    Followed(u64),
    /// The same for a message that calls the user by a handle.
    Mentioned(u64),
    /// The user has sent a message.
    Pending {
        request: RequestId,
        own: Arc<Record>,
        /// Whether its answer is taking long. False when it has just been sent.
        late: bool,
    },
    Answered {
        answered: Box<Answered>,
        /// The operation that was requested, if any.
        own: Option<Arc<Record>>,
        /// The text that describes its failure.
        failed: Both,
        hint: Option<String>,
    },
    Signal(Signal),
    /// The reply to a query of the user. People are shown some replies by one of the next notices instead.
    Reply(Box<Answered>),
    Channels {
        all: Vec<String>,
        followed: Vec<String>,
    },
    /// Messages as they are now, from one or more replies.
    Page {
        of: ConversationName,
        page: Box<MessagePage>,
        kind: PageKind,
    },
    /// The buttons and menus of the message with this index, which a page has shown.
    Controls(u64, Vec<Control>),
    /// What a search has found.
    Hits {
        page: Box<SearchPage>,
        /// Whether it continues after hits that were shown.
        is_older: bool,
    },
    People(Vec<Person>),
    /// The user's tokens, or the webhooks of a channel.
    Tokens {
        channel: Option<String>,
        list: Box<TokenList>,
    },
    /// Somebody else has joined or left a channel.
    Member {
        channel: String,
        user: String,
        has_joined: bool,
    },
    /// Retention has erased messages that were shown of this conversation.
    Expired(ConversationName),
    /// A person has logged in without a current channel, and follows these.
    Welcome(Vec<String>),
    /// What is unread after a login.
    Unread(Box<UnreadCounts>),
    History(ReadHistory),
    Link {
        index: u64,
        link: String,
    },
    /// The emoji that have a name.
    Emoji(Vec<Emoji>),
    /// An invitation that the user can pass on.
    Invitation {
        user: Option<String>,
        invitation: Secret,
    },
    /// The transfer with this number takes a while.
    Progress {
        number: u32,
        progress: Progress,
        is_first: bool,
    },
    Saved {
        number: u32,
        file: FileInfo,
        path: PathBuf,
    },
    Cancelled {
        number: u32,
        /// The text that describes what did not happen.
        failed: Both,
    },
    TransferFailed {
        number: u32,
        failed: Both,
        problem: Problem,
    },
    /// An invalid line.
    Mistake(String),
    /// Something that the user should know, though nothing has failed.
    Warning(String),
    /// A text for people, which JSON output omits.
    Remark(String),
}
