//! Which of Slack's events each kind of event is, and which of those a bot gets.

use std::collections::BTreeSet;

use papo_protocol::log::Index;
use papo_protocol::query::BotEventKind as Kind;

use super::Apps;
use crate::ChatState;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ConversationKind {
    Public,
    Private,
    Group,
    Direct,
}

impl ConversationKind {
    pub(super) const ALL: [Self; 4] = [Self::Public, Self::Private, Self::Group, Self::Direct];
}

/// What a bot has subscribed to; `None` if it has named nothing.
#[derive(Default)]
pub(super) struct Subscriptions(Option<BTreeSet<String>>);

impl Subscriptions {
    /// The kinds that a bot gets if it has named nothing, each under its first name.
    const DEFAULT: [Kind; 8] = [
        Kind::Message,
        Kind::Mention,
        Kind::Edit,
        Kind::Delete,
        Kind::ReactionAdded,
        Kind::ReactionRemoved,
        Kind::Join,
        Kind::ContextChanged,
    ];

    pub(super) fn of(chat: &ChatState, bot: Index) -> Self {
        Self(chat.apps.named_subscriptions(bot).cloned())
    }

    pub(super) fn has_named(&self, name: &str) -> bool {
        self.0.as_ref().is_some_and(|named| named.contains(name))
    }

    /// The names under which the bot gets an event.
    pub(super) fn matching(&self, kind: Kind, place: ConversationKind) -> Vec<&'static str> {
        let mut names = names(kind, place);
        match &self.0 {
            Some(named) => names.retain(|name| named.contains(*name)),
            None if Self::DEFAULT.contains(&kind) => names.truncate(1),
            None => names.clear(),
        }
        names
    }

    /// Whether the bot wants more of a channel's timeline than its own mentions.
    pub(super) fn follows(&self, place: ConversationKind) -> bool {
        let kinds = [
            Kind::Message,
            Kind::Join,
            Kind::ReactionAdded,
            Kind::ReactionRemoved,
            Kind::PinAdded,
            Kind::PinRemoved,
        ];
        self.has_named("file_shared") || kinds.iter().any(|kind| !self.matching(*kind, place).is_empty())
    }
}

fn names(kind: Kind, place: ConversationKind) -> Vec<&'static str> {
    let message = match place {
        ConversationKind::Public => "message.channels",
        ConversationKind::Private => "message.groups",
        ConversationKind::Group => "message.mpim",
        ConversationKind::Direct => "message.im",
    };
    let either = |public, private| vec![if place == ConversationKind::Public { public } else { private }];
    match kind {
        Kind::Message | Kind::Edit | Kind::Delete | Kind::Subject => vec![message],
        Kind::Mention if place != ConversationKind::Direct => vec!["app_mention"],
        Kind::ReactionAdded => vec!["reaction_added"],
        Kind::ReactionRemoved => vec!["reaction_removed"],
        Kind::PinAdded => vec!["pin_added"],
        Kind::PinRemoved => vec!["pin_removed"],
        Kind::Join => vec!["member_joined_channel", message],
        Kind::Leave => vec!["member_left_channel", message],
        Kind::ChannelCreated => vec!["channel_created"],
        Kind::ChannelRenamed => either("channel_rename", "group_rename"),
        Kind::ChannelArchived => either("channel_archive", "group_archive"),
        Kind::ChannelUnarchived => either("channel_unarchive", "group_unarchive"),
        Kind::ChannelDeleted => either("channel_deleted", "group_deleted"),
        Kind::ChannelLost => either("channel_left", "group_left"),
        Kind::PersonJoined => vec!["team_join"],
        Kind::PersonChanged => vec!["user_change", "user_profile_changed"],
        Kind::StatusChanged => vec!["user_change", "user_profile_changed", "user_status_changed"],
        Kind::EmojiChanged => vec!["emoji_changed"],
        Kind::ContextChanged => vec!["assistant_thread_context_changed"],
        Kind::Mention | Kind::RunCommand | Kind::Press | Kind::Interact => Vec::new(),
    }
}

impl Apps {
    pub(super) fn named_subscriptions(&self, bot: Index) -> Option<&BTreeSet<String>> {
        self.bot_settings(bot)?.events.as_ref()
    }
}

pub(super) fn kind_of_channel(chat: &ChatState, channel: Index) -> ConversationKind {
    if chat.channels.is_group(channel) {
        ConversationKind::Group
    } else if chat.channels.may_read(None, channel) {
        ConversationKind::Public
    } else {
        ConversationKind::Private
    }
}
