use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::clock::{WallTime, timestamp};
use crate::log::Index;
use crate::query::{
    Audience, InteractionDetails, LastingIds, Limit, NamedId, PresentMessage, QueryFacts, QueryHandler,
};
use crate::{Control, FileId};

/// Reads what has happened for the asker, a bot: in its conversations since it joined them, and its commands and presses. What is
/// erased, imported, no change, outside the bot's subscriptions or before its position is left out.
///
/// While `more` is true, pass `upto` as `since`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct BotEvents {
    /// Only events after this index are returned.
    pub since: Index,
    /// When the bot had everything up to `since`, as in `sync`.
    #[serde(default, with = "timestamp::optional", skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub at: Option<WallTime>,
    /// Whether only commands and presses are wanted.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub interactions_only: bool,
    /// Whether events of the kind `interact` are wanted too. They are optional, because a client may not know them.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub with_interact: bool,
    /// Asks only for the events of these indices, even if they are before the bot's position.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub again: Vec<Index>,
    /// The most events to return.
    #[serde(default)]
    pub limit: Limit,
}

/// A page of a bot's events.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct BotEventPage {
    /// In the order of the log.
    pub events: Vec<BotEvent>,
    /// The `since` of the next page.
    pub upto: Index,
    /// Whether the next page may have events already.
    pub more: bool,
    /// Whether the chat was restored after `at`, so that `since` means nothing any more. The page is then empty.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub restored: bool,
    /// Whether the bot has sent `listen`.
    pub listens: bool,
    /// Whether it has named its subscriptions.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub subscribed: bool,
    /// Whether it has any settings, such as from a manifest.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_settings: bool,
    /// The last entry of the page that has concerned the bot, if that is no event. Its position should pass that entry too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub passed: Option<Index>,
    /// The ids of the accounts and channels that the events name.
    pub ids: LastingIds,
}

/// What has happened.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum BotEventKind {
    /// A message was written.
    #[default]
    Message,
    /// An earlier message now mentions the bot, which has joined its channel since, or was added by an edit.
    Mention,
    /// A message was edited.
    Edit,
    /// A message was deleted.
    Delete,
    /// A reaction was added.
    ReactionAdded,
    /// A reaction was taken back.
    ReactionRemoved,
    /// Somebody has joined a channel.
    Join,
    /// Somebody has run a command of the bot.
    RunCommand,
    /// Somebody has pressed a button of the bot, or chosen in its menu.
    Press,
    /// A message was pinned. Only a bot that has subscribed gets this kind and the following ones.
    PinAdded,
    /// A message was unpinned.
    PinRemoved,
    /// A channel has another subject.
    Subject,
    /// Somebody else has left a channel, or was removed.
    Leave,
    /// The bot has left a channel, or was removed.
    ChannelLost,
    /// A public channel was created.
    ChannelCreated,
    /// A channel has another name.
    ChannelRenamed,
    /// A channel was archived.
    ChannelArchived,
    /// A channel is no longer archived.
    ChannelUnarchived,
    /// A channel was deleted.
    ChannelDeleted,
    /// An account was created.
    PersonJoined,
    /// An account has another display name, picture, time zone, role or access, or was deleted.
    PersonChanged,
    /// Somebody has set or removed their status.
    StatusChanged,
    /// A custom emoji was added or removed.
    EmojiChanged,
    /// Somebody means another channel in a chat with the bot, an assistant.
    ContextChanged,
    /// Somebody has used a layout, a modal, a shortcut or a tab of the bot. Only Home needs a subscription.
    Interact,
}

/// One event for a bot.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct BotEvent {
    /// What has happened.
    pub service: BotEventKind,
    /// Slack's names of the events that the bot gets for it. What a person asks of the bot has none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub subscriptions: Vec<String>,
    /// The index of its entry. One entry can make somebody join several channels.
    pub index: Index,
    /// When it happened.
    pub timestamp: String,
    /// Who did it, or who has joined, left or changed.
    pub user: String,
    /// The first name of the channel. A command or a press lacks this and `with` if the bot may not read its conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// The other person of the bot's private conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    /// The message that it concerns, with its present text. For a new message, a reaction or a deletion, its reactions,
    /// replies and pin may be left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub about: Option<PresentMessage>,
    /// The thread in which it happened.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread: Option<ThreadRoot>,
    /// Whether a hook has written that message.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub hook: bool,
    /// The id of the deleted account, or of the deleted or lost channel, whose name the bot cannot get.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub gone: Option<String>,
    /// The picture of a new emoji.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub file: Option<FileId>,
    /// The first name of the channel that the person means in a chat with an assistant.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub context: Option<String>,
    /// The emoji of a reaction.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub emoji: Option<String>,
    /// Who has invited the one who joined.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// The name of a command or of a new emoji, or the new name of a channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// What followed the name of a command, or the new subject.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// The control that was pressed. A menu has only its chosen option.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub control: Option<Control>,
    /// The other menus of that message, each with only the option that the person had chosen, or else its initial one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub menus: Vec<Control>,
    /// What the person has done with `interact`. That comes as a press if the element is also a control.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub interaction: Option<Box<InteractionDetails>>,
    /// The people and channels that the text of a command names, if the bot has asked for their ids.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub named: Option<Vec<NamedId>>,
    /// What the bot has stored with the controls of that message.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub blocks: Option<String>,
    /// The id of the ephemeral message whose control was pressed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ephemeral: Option<u64>,
    /// The time after which a command or a press must not be carried out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expires: Option<String>,
}

/// The first message of a thread.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ThreadRoot {
    /// Its index.
    pub index: Index,
    /// Its link.
    pub link: String,
    /// Its author.
    pub user: String,
    /// All of it, if the reply was also sent to the conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<PresentMessage>,
    /// What its bot has stored with its controls, in the same case.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub blocks: Option<String>,
}

impl QueryHandler for BotEvents {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: true,
        }
    }
}
