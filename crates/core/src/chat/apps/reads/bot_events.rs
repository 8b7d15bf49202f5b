pub(super) mod find;
mod show;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use self::find::Search;
use crate::chat::query::{
    Asker, Audience, LastingIds, Limit, Plan, PresentMessage, QueryHandler, QueryReply,
};
use crate::chat::{Control, Refusal};
use crate::clock::{WallTime, timestamp};
use crate::log::Index;

/// Reads what has happened for the asker, a bot: in its conversations since it joined them, and its commands and presses. What is
/// erased, imported or before the bot's position is left out.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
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
    /// The most events to return.
    #[serde(default)]
    pub limit: Limit,
}

/// A page of a bot's events.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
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
    /// The ids of the accounts and channels that the events name.
    pub ids: LastingIds,
}

/// What has happened.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum BotEventKind {
    /// A message was written.
    #[default]
    Message,
    /// An earlier message now calls the bot, which has joined its channel since.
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
}

/// One event for a bot.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct BotEvent {
    /// What has happened.
    pub service: BotEventKind,
    /// The index of its entry. One entry can make somebody join several channels.
    pub index: Index,
    /// When it happened.
    pub timestamp: String,
    /// Who did it, or who has joined.
    pub user: String,
    /// The first name of the channel. A command or a press lacks this and `with` if the bot may not read its conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// The other person of the bot's private conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    /// The message that it concerns, with its present text. Its reactions, replies and pin may be left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub about: Option<PresentMessage>,
    /// The thread in which it happened.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread: Option<ThreadRoot>,
    /// The emoji of a reaction.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub emoji: Option<String>,
    /// Who has invited the one who joined.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// The name of a command.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// What followed the name of a command.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// The control that was pressed. A menu has only its chosen option.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub control: Option<Control>,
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
#[non_exhaustive]
pub struct ThreadRoot {
    /// Its index.
    pub index: Index,
    /// Its link.
    pub link: String,
    /// Its author.
    pub user: String,
}

impl QueryHandler for BotEvents {
    fn audience(&self) -> Audience<'_> {
        Audience::Authenticated
    }

    fn compares_timestamps(&self) -> bool {
        true
    }

    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let bot = chat.require_bot(asker.user()?)?;
        let Self { since, at, limit, .. } = *self;
        let search = if self.interactions_only {
            Search::of_interactions(chat, bot, since, asker.time)
        } else {
            Search::of_everything(chat, bot, since.max(chat.position_of(bot).unwrap_or(0)), asker.time)
        };
        Ok(Plan::read(
            move |tables| {
                let was_there = |at| {
                    since <= tables.applied() && tables.entry(since).is_none_or(|entry| entry.time <= at)
                };
                at.is_none_or(was_there).then(|| search.run(tables, limit.get()))
            },
            move |found, chat, find_mentions| {
                let page = match found {
                    Some(found) => show::page(chat, bot, &found, find_mentions),
                    None => BotEventPage { restored: true, ..BotEventPage::default() },
                };
                Ok(QueryReply::BotEvents(Box::new(page)))
            },
        ))
    }
}
