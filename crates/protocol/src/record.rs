use serde::{Deserialize, Serialize};

use super::channels::topic::ConversationTopic;
use super::disguise::{Disguise, IdOf};
use super::files::{FileInfo, with_links};
use super::message_link::MessageLink;
use super::operation::{ConversationRef, Operation};
use crate::clock::{Lamport, WallTime};
use crate::log::Index;

/// An event of the chat, as users see it: with names instead of ids.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Record {
    /// Its index in the log.
    pub index: Index,
    /// When it happened: the entry's time, or the time in the system that it was imported from.
    pub time: WallTime,
    /// Its Lamport clock.
    pub clock: Lamport,
    /// The author's name; empty if there is none.
    pub from: String,
    /// What happened.
    pub operation: Operation,
    /// The request id, if the client chose one.
    pub request_id: Option<String>,
}

impl Record {
    /// The text of the message; `None` if this is not a message or the text was erased.
    pub fn text(&self) -> Option<&str> {
        self.operation.text()?.as_str()
    }

    /// The files of the message.
    pub fn files(&self) -> impl Iterator<Item = &FileInfo> {
        let files = self.operation.extensions().into_iter().flat_map(|extensions| &extensions.files);
        files.filter_map(|file| file.info.as_deref())
    }

    /// The same, to change them.
    pub fn files_mut(&mut self) -> impl Iterator<Item = &mut FileInfo> {
        let files = self.operation.extensions_mut().into_iter().flat_map(|extensions| &mut extensions.files);
        files.filter_map(|file| file.info.as_deref_mut())
    }

    /// The text for clients that know no files: a line with its name and link follows for each.
    pub fn text_with_links(&self) -> Option<String> {
        Some(with_links(self.text()?, self.files()))
    }

    /// The root of the thread, if this is a reply.
    pub fn thread(&self) -> Option<Index> {
        self.operation.extensions()?.reply_to
    }

    /// The earlier messages that look different after it: its target, and the root of a thread that it makes longer or shorter.
    pub fn changed_messages(&self) -> impl Iterator<Item = Index> + use<> {
        let root = if let Operation::DeleteMessage(delete) = &self.operation { delete.thread } else { None };
        self.operation.handler().target_entry().into_iter().chain(root)
    }

    /// Whether its request id has the form that `papo import` uses. Any client can choose that form, so no result may depend on it.
    pub fn may_be_imported(&self) -> bool {
        self.request_id.as_ref().is_some_and(|id| Disguise::read(IdOf::UncertainRecord(id)).is_some())
    }

    /// The number in the request id of a record that is known to be imported, if it has one.
    pub fn import_id(request_id: &str) -> Option<u128> {
        let Disguise::Import(id) = Disguise::read(IdOf::ImportedRecord(request_id))? else { return None };
        Some(id)
    }

    /// Names a message for ever: a restore changes its index, but not its time and clock.
    pub fn link(&self) -> String {
        Self::link_at(self.time, self.clock)
    }

    /// The [link](Record::link) of the message with this time and clock.
    pub fn link_at(time: WallTime, clock: Lamport) -> String {
        MessageLink::at(time, clock).into()
    }

    /// The conversation that shows it, if any.
    pub fn conversation(&self) -> Option<ConversationName> {
        self.operation.handler().conversation().map(|conversation| match conversation {
            ConversationRef::Channel(channel) => ConversationName::Channel(channel.display().to_owned()),
            ConversationRef::User(user) => ConversationName::User(user.display().to_owned()),
        })
    }

    /// Its conversation as `reader` knows it: a private one by the other person.
    pub fn conversation_for(&self, reader: &str) -> Option<ConversationName> {
        Some(match self.conversation()? {
            ConversationName::User(_) if self.from != reader => ConversationName::User(self.from.clone()),
            conversation => conversation,
        })
    }
}

/// A conversation, by the id of its channel or user.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum ConversationId {
    /// A channel.
    Channel(Index),
    /// The private messages to one user.
    User(Index),
}

/// A conversation, by the name of its channel or user.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum ConversationName {
    /// A channel.
    Channel(String),
    /// The private messages to one user.
    User(String),
}

impl ConversationName {
    /// The conversation that the keys `channel` and `with` name.
    pub fn of_keys(channel: Option<&str>, with: Option<&str>) -> Option<Self> {
        let channel = channel.map(|name| Self::Channel(name.to_owned()));
        channel.or_else(|| with.map(|name| Self::User(name.to_owned())))
    }

    /// The name of the channel or user.
    pub fn name(&self) -> &str {
        let (Self::Channel(name) | Self::User(name)) = self;
        name
    }
}

/// A record to publish, with its topic and the index of the previous record there.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Delivery {
    /// The event to publish.
    pub record: Record,
    /// Where it is published.
    pub topic: ConversationTopic,
    /// The index of the previous record in the same conversation, 0 for none.
    pub previous: Index,
    /// The author's own inbox, if a copy goes there for the author's other devices, with the index of the
    /// previous record there.
    pub copy: Option<(ConversationTopic, Index)>,
    /// The topics of the later names of a renamed channel, which get the message too.
    pub aliases: Vec<ConversationTopic>,
}

/// A sequence of records that can be read in pages. It is the key of the view that the store derives from the
/// log, and holds the ids of users and channels.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Timeline {
    /// All events of a channel.
    Channel(Index),
    /// All private messages between two users; the lower id comes first.
    Pair(Index, Index),
    /// All private messages that one user sent or received.
    Inbox(Index),
}

impl Timeline {
    /// The private conversation of two users, in either order.
    pub fn pair(one: Index, other: Index) -> Self {
        Self::Pair(one.min(other), one.max(other))
    }

    /// The timeline of a conversation of `user`.
    pub fn between(user: Index, conversation: ConversationId) -> Self {
        match conversation {
            ConversationId::Channel(channel) => Self::Channel(channel),
            ConversationId::User(other) => Self::pair(user, other),
        }
    }

    /// The reverse of [`Timeline::between`].
    pub fn seen_by(self, user: Index) -> ConversationId {
        match self {
            Self::Channel(channel) => ConversationId::Channel(channel),
            Self::Pair(one, other) => ConversationId::User(if one == user { other } else { one }),
            Self::Inbox(owner) => ConversationId::User(owner),
        }
    }

    /// The timelines that show what `author` does in `conversation`: one for a channel, three for another
    /// user, two for a note to oneself.
    pub fn of(author: Index, conversation: ConversationId) -> Vec<Self> {
        match conversation {
            ConversationId::Channel(channel) => vec![Self::Channel(channel)],
            ConversationId::User(user) if user == author => vec![Self::pair(user, user), Self::Inbox(user)],
            ConversationId::User(user) => {
                vec![Self::pair(author, user), Self::Inbox(author), Self::Inbox(user)]
            }
        }
    }
}
