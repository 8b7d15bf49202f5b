use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::log::Index;
use papo_protocol::{ConversationId, ConversationName, ConversationTopic};
use serde::{Deserialize, Serialize};

use super::Channels;
use crate::{ChatState, channels};

/// How many [`SyncNotice`]s are remembered.
const MAX_NOTICES: usize = 1024;

/// The current topics of private conversations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct PrivateTopics {
    /// The entry that gave each private conversation its current topic.
    topic_set_at: BTreeMap<ConversationId, Index>,
    notices: BTreeSet<SyncNotice>,
}

/// Asks subscribers of a topic to send a `sync` request, which returns what they missed. It is published
/// when the topic changes, or when the user's channels change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct SyncNotice {
    /// The entry that caused it.
    index: Index,
    of: ConversationId,
    /// The entry that set the topic on which the notice is published; `None` if that topic is public.
    topic_set_at: Option<Index>,
}

impl PrivateTopics {
    /// Whether the topic of the conversation is secret.
    pub(super) fn is_private(&self, of: ConversationId) -> bool {
        self.topic_set_at.contains_key(&of)
    }

    /// Gives the conversation a new topic. Nothing more is published on the old one.
    pub(super) fn change(&mut self, of: ConversationId, index: Index) {
        // A public topic needs no notice. The author gets the new topic in the reply, and other subscribers
        // must not learn it.
        if self.is_private(of) {
            self.notify(of, index);
        }
        self.topic_set_at.insert(of, index);
    }

    /// The entry that gave the conversation its current topic, if that is secret.
    pub(super) fn set_at(&self, of: ConversationId) -> Option<Index> {
        self.topic_set_at.get(&of).copied()
    }

    /// Gives the conversation a new topic, and tells those who listen on the one that the entry `before` has set.
    pub(super) fn replace(&mut self, of: ConversationId, before: Index, index: Index) {
        self.topic_set_at.insert(of, before);
        self.change(of, index);
    }

    pub(super) fn make_public(&mut self, of: ConversationId) {
        self.topic_set_at.remove(&of);
    }

    /// Moves a private channel to its public topic, and tells those who listen on the secret one.
    pub(super) fn open_channel(&mut self, channel: Index, index: Index) {
        self.notify(ConversationId::Channel(channel), index);
        self.make_public(ConversationId::Channel(channel));
    }

    pub(super) fn drop_notices(&mut self, of: ConversationId) {
        self.notices.retain(|notice| notice.of != of);
    }

    /// Asks all devices of a user to send a `sync` request, because the user's channels changed.
    pub(super) fn notify_devices(&mut self, user: Index, index: Index) {
        // On a public inbox, every client would see it.
        if self.is_private(ConversationId::User(user)) {
            self.notify(ConversationId::User(user), index);
        }
    }

    /// Asks subscribers of the current topic to send a `sync` request, which returns what they missed up to
    /// the entry `index`.
    pub(super) fn notify(&mut self, of: ConversationId, index: Index) {
        let topic_set_at = self.set_at(of);
        self.notices.insert(SyncNotice { index, of, topic_set_at });
        if self.notices.len() > MAX_NOTICES {
            self.notices.pop_first();
        }
    }
}

/// The current topic of that conversation.
pub fn topic(chat: &ChatState, of: ConversationId) -> ConversationTopic {
    topic_set_at(chat, of, chat.channels.private_topics.set_at(of))
}

impl Channels {
    /// The topics of the later names of a public channel. Clients that take a channel's name for its topic subscribe to these.
    pub(crate) fn alias_topics(&self, of: ConversationId) -> Vec<ConversationTopic> {
        let ConversationId::Channel(channel) = of else { return Vec::new() };
        let access = self.access.get(&channel).filter(|access| !access.is_private);
        let names = access.into_iter().flat_map(|access| &access.aliases).map(|id| self.names.display(*id));
        names.map(|name| ConversationTopic::public(ConversationName::Channel(name.to_owned()))).collect()
    }

    pub(crate) fn has_private_topic(&self, of: ConversationId) -> bool {
        self.private_topics.is_private(of)
    }

    pub(crate) fn make_inbox_public(&mut self, user: Index) {
        self.private_topics.make_public(ConversationId::User(user));
    }
}

/// The topic that the conversation got at the entry `index`; its public topic for `None`.
pub(super) fn topic_set_at(chat: &ChatState, of: ConversationId, index: Option<Index>) -> ConversationTopic {
    let name = match of {
        ConversationId::Channel(channel) => {
            ConversationName::Channel(chat.channels.names.display(channel).to_owned())
        }
        ConversationId::User(user) => {
            ConversationName::User(chat.accounts.user_names().display(user).to_owned())
        }
    };
    let secret = index.zip(chat.accounts.session_key()).map(|(index, key)| key.topic_secret(of, index));
    ConversationTopic { of: name, secret }
}

/// The topics on which the devices of a user must hear of the entry `index`.
pub(crate) fn notice_topics(
    chat: &ChatState,
    user: Index,
    index: Index,
) -> impl Iterator<Item = ConversationTopic> {
    let of = ConversationId::User(user);
    let notice = |topic_set_at| SyncNotice { index, of, topic_set_at };
    let notices = chat.channels.private_topics.notices.range(notice(None)..=notice(Some(index)));
    notices.map(move |notice| topic_set_at(chat, of, notice.topic_set_at))
}

/// The topics on which the members of channels must hear that the entry `index` has moved those channels.
pub(crate) fn abandoned_topics(chat: &ChatState, index: Index) -> impl Iterator<Item = ConversationTopic> {
    [&chat.channels.private_topics, &chat.channels.passes]
        .into_iter()
        .flat_map(move |it| it.notices.iter().rev().take_while(move |notice| notice.index >= index))
        .filter(move |notice| notice.index == index && matches!(notice.of, ConversationId::Channel(_)))
        .map(|notice| topic_set_at(chat, notice.of, notice.topic_set_at))
}

/// The topics of conversations with activity after `since`, each with the index of the last activity,
/// most recent first. At most 1024 of them. Runs in time proportional to the output.
///
/// These are followed by the topics whose subscribers must send a `sync` request, each with the index of
/// the entry that is the reason.
pub fn recent_tips(chat: &ChatState, since: Index) -> impl Iterator<Item = (ConversationTopic, Index)> {
    let tips = chat.channels.tips.recent(since).map(|(conversation, tip)| (topic(chat, conversation), tip));
    let notices = [&chat.channels.private_topics, &chat.channels.passes]
        .into_iter()
        .flat_map(move |it| it.notices.iter().rev().take_while(move |notice| notice.index > since));
    tips.chain(notices.map(|notice| (topic_set_at(chat, notice.of, notice.topic_set_at), notice.index)))
}

/// Replaces every topic that ended sessions of the user may know.
pub(crate) fn replace_topics_of(chat: &mut ChatState, user: Index, index: Index) {
    chat.channels.private_topics.change(ConversationId::User(user), index);
    for channel in chat.channels.channels_of(user).map(ConversationId::Channel).collect::<Vec<_>>() {
        if chat.channels.private_topics.is_private(channel) {
            chat.channels.private_topics.change(channel, index);
        } else {
            channels::replace_pass(chat, channel, index);
        }
    }
}
