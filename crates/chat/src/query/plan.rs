//! How a query is answered: from the state at once, or from the views by another thread.

use std::fmt;

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::{Instant, WallTime};
use papo_protocol::log::{Index, Name, NameKind, NameRef};
use papo_protocol::query::{PageRange, QueryReply};
use papo_protocol::{ConversationId, ConversationTopic, Record, Refusal, Timeline};

use crate::search::SearchIndex;
use crate::views::Tables;
use crate::{ChatState, ChunkAddress, Live, channels};

/// Who asks a query, and what the servidor knows.
#[derive(Debug)]
pub struct Asker<'a> {
    /// The state, which includes everything that the asker has seen.
    pub chat: &'a ChatState,
    /// The state outside the log.
    pub live: &'a mut Live,
    /// The servidor's monotonic time.
    pub now: Instant,
    /// The wall time, or the agreed time for a query that [compares timestamps](papo_protocol::query::QueryFacts::compares_timestamps).
    pub time: WallTime,
    /// The id of the user, if a session has proved it.
    pub user: Option<Index>,
}

impl Asker<'_> {
    pub(crate) fn user(&self) -> Result<Index, Refusal> {
        self.user.ok_or(Refusal::NotAuthenticated)
    }

    /// The asker of a query for [users and operators](super::Audience::AuthenticatedOrOperator), if they administer the chat.
    pub(crate) fn administrator(&self) -> Result<Index, Refusal> {
        Some(self.user.unwrap_or(OPERATOR))
            .filter(|user| self.chat.accounts.administers(*user))
            .ok_or(Refusal::Denied)
    }

    pub(crate) fn may_see(&self, other: Index) -> bool {
        self.user.is_none_or(|user| self.chat.channels.may_see(user, other))
    }

    /// The listed users whom the asker may see, in the order in which they were listed.
    pub(crate) fn visible_users(&self) -> Vec<Index> {
        let (names, channels) = (self.chat.accounts.user_names(), &self.chat.channels);
        match self.user.filter(|user| channels.is_guest(*user)) {
            Some(guest) => names.listed_among(channels.seen_by_guest(guest)),
            None => names.listed().collect(),
        }
    }

    pub(crate) fn name(&self) -> Option<Name> {
        self.user.map(|user| self.chat.accounts.user_names().name(user))
    }

    /// The channel or the private conversation, if the asker may read it.
    pub(crate) fn conversation(
        &self,
        channel: Option<&NameRef>,
        with: Option<&NameRef>,
    ) -> Result<ConversationId, Refusal> {
        let chat = self.chat;
        if let Some(channel) = channel {
            let id = channel.name().and_then(|name| channels::id_of(chat, NameKind::Channel, name));
            let id = id.filter(|id| chat.channels.may_read(self.user, *id));
            return id.map(ConversationId::Channel).ok_or(Refusal::NoSuchChannel);
        }
        let other = with.and_then(|with| channels::find_partner(chat, with.name()?));
        let other =
            other.filter(|other| self.user.is_none_or(|user| chat.channels.may_look_back(user, *other)));
        other.map(ConversationId::User).ok_or(Refusal::NoSuchUser)
    }

    /// The channel, if the asker may read it or is an operator.
    pub(crate) fn overseen_channel(&self, channel: &NameRef) -> Result<Index, Refusal> {
        let id = channel.name().and_then(|name| channels::id_of(self.chat, NameKind::Channel, name));
        id.filter(|id| self.chat.channels.may_oversee(self.user.unwrap_or(OPERATOR), *id))
            .ok_or(Refusal::NoSuchChannel)
    }

    /// The [conversation](Self::conversation), if the asker may also let it know what they are doing.
    pub(crate) fn conversation_to_signal(
        &self,
        channel: Option<&NameRef>,
        with: Option<&NameRef>,
    ) -> Result<ConversationId, Refusal> {
        let user = self.user()?;
        let conversation = self.conversation(channel, with)?;
        match conversation {
            ConversationId::Channel(id) if channels::is_banned(self.chat, user, id) => {
                return Err(Refusal::Banned);
            }
            ConversationId::Channel(id) if self.chat.channels.is_archived(id) => {
                return Err(Refusal::Archived);
            }
            ConversationId::User(other) => self.chat.channels.require_reach(user, other)?,
            ConversationId::Channel(_) => {}
        }
        Ok(conversation)
    }
}

/// The topics to which the devices of a user subscribe.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SyncTopics {
    /// The topics of channels.
    pub channels: Vec<ConversationTopic>,
    /// The topic of the user's private messages.
    pub inbox: ConversationTopic,
    /// The index at which the page must end, because channels that were created later are left out.
    pub until: Option<Index>,
}

/// What a servidor does to answer a query.
#[derive(Debug)]
pub enum Plan {
    /// Send this reply.
    Reply(QueryReply),
    /// Read the views.
    Read(TableRead),
    /// Read the search index and the views.
    Search(SearchRead),
    /// Send this reply once the read markers that are known now are in the log.
    AfterMarkers(QueryReply),
    /// Read a chunk of a file, and send a [`FilePart`](papo_protocol::query::FilePart).
    Chunk(ChunkAddress),
    /// Read a page of records.
    Page {
        /// The timeline to read.
        timeline: Timeline,
        /// The page to read.
        page: PageRange,
        /// The most records to return.
        limit: usize,
    },
    /// Read what the asker missed, as [`Sync`](papo_protocol::query::Sync) describes.
    Since {
        /// The timelines to read.
        timelines: Vec<Timeline>,
        /// The topics on which they are published.
        topics: SyncTopics,
        /// Only records after this index are returned.
        since: Index,
        /// When the client had everything up to `since`.
        at: Option<WallTime>,
        /// The most records to return.
        limit: usize,
    },
}

/// Sets the mentions of a message that was written before the log held them.
type FindMentions<'a> = &'a dyn Fn(&mut Record);

type ReadFn = dyn FnOnce(&dyn Tables) -> Finish + Send;

type SearchFn = dyn FnOnce(&dyn Tables, &dyn SearchIndex) -> Finish + Send;

type FinishFn = dyn FnOnce(&ChatState, FindMentions<'_>) -> Result<QueryReply, Refusal> + Send;

/// The first half of an answer, for the thread that has the views.
pub struct TableRead(Box<ReadFn>);

/// The same, for the thread that has the search index too.
pub struct SearchRead(Box<SearchFn>);

/// The second half of an answer, for the thread that has the names.
pub struct Finish(Box<FinishFn>);

impl Plan {
    /// Reads the views with `read`, and makes the reply from its result with `finish`.
    pub(crate) fn read<T: Send + 'static>(
        read: impl FnOnce(&dyn Tables) -> T + Send + 'static,
        finish: impl FnOnce(T, &ChatState, FindMentions<'_>) -> Result<QueryReply, Refusal> + Send + 'static,
    ) -> Self {
        Self::Read(TableRead(Box::new(move |tables| {
            let found = read(tables);
            Finish(Box::new(move |chat, find_mentions| finish(found, chat, find_mentions)))
        })))
    }

    /// The same with the search index.
    pub(crate) fn search<T: Send + 'static>(
        read: impl FnOnce(&dyn Tables, &dyn SearchIndex) -> T + Send + 'static,
        finish: impl FnOnce(T, &ChatState, FindMentions<'_>) -> Result<QueryReply, Refusal> + Send + 'static,
    ) -> Self {
        Self::Search(SearchRead(Box::new(move |tables, index| {
            let found = read(tables, index);
            Finish(Box::new(move |chat, find_mentions| finish(found, chat, find_mentions)))
        })))
    }
}

impl SearchRead {
    /// Reads what the reply needs.
    pub fn run(self, tables: &dyn Tables, index: &dyn SearchIndex) -> Finish {
        self.0(tables, index)
    }
}

impl TableRead {
    /// Reads what the reply needs.
    pub fn run(self, tables: &dyn Tables) -> Finish {
        self.0(tables)
    }
}

impl Finish {
    /// Makes the reply. `find_mentions` is called for messages that were written before the log held mentions.
    ///
    /// # Errors
    /// The reason for the refusal.
    pub fn run(self, chat: &ChatState, find_mentions: FindMentions<'_>) -> Result<QueryReply, Refusal> {
        self.0(chat, find_mentions)
    }
}

impl fmt::Debug for TableRead {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("TableRead(..)")
    }
}

impl fmt::Debug for SearchRead {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SearchRead(..)")
    }
}

impl fmt::Debug for Finish {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Finish(..)")
    }
}
