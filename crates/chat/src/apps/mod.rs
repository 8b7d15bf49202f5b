//! Bots that listen: their events, commands and presses, and their answers that only one person sees.
//!
//! **Keeps** the commands and settings of bots, the titles of chats with them, the interactions of the last half hour, the open views,
//! how far each bot has heard, and the lasting ids.

mod allowance;
mod answers;
pub(super) mod assistants;
mod choices;
mod commands;
pub(super) mod ids;
pub(super) mod interactions;
mod listeners;
pub(super) mod named;
mod news;
mod open_views;
pub(super) mod operations;
mod proof;
pub(super) mod reads;
mod repeats;
pub(super) mod retries;
pub(super) mod settings;
pub(super) mod sockets;
pub(super) mod streams;
mod subscriptions;

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::log::{Entry, Index};
use papo_protocol::{ConversationId, Refusal};
use serde::{Deserialize, Serialize};

use self::choices::Choices;
use self::commands::Command;
use self::ids::Ids;
use self::interactions::Interactions;
use self::listeners::Listener;
use self::news::Watch;
use self::open_views::OpenViews;
use self::retries::Retries;
use self::settings::BotSettings;
use crate::ChatState;
use crate::ending::Ending;
use crate::erasable_text::Texts;
use crate::messages::revisions::Revisions;
use crate::operation::ApplyContext;

use self::answers::*;
pub(crate) use self::assistants::*;
use self::commands::*;
pub(crate) use self::ids::*;
pub(crate) use self::interactions::*;
use self::listeners::*;
use self::named::*;
pub(crate) use self::news::*;
use self::open_views::*;
use self::proof::*;
pub use self::repeats::*;
pub(crate) use self::settings::*;
use self::subscriptions::*;

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Apps {
    commands: BTreeMap<String, Command>,
    interactions: Interactions,
    listeners: BTreeMap<Index, Listener>,
    retries: BTreeMap<Index, Retries>,
    ids: Ids,
    views: OpenViews,
    answers: Answers,
    choices: Choices,
    stream_writers: streams::Writers,
    settings: BTreeMap<Index, BotSettings>,
    /// The bots that see e-mail addresses.
    address_readers: BTreeSet<Index>,
    /// For each root of a thread with a title, the entry that holds it.
    titles: Revisions,
}

impl Apps {
    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        self.commands.values_mut().try_for_each(|command| texts.fill(&mut command.description, "description"))
    }
}

/// Returns the user, if that is a bot with tokens.
fn require_bot(chat: &ChatState, user: Index) -> Result<Index, Refusal> {
    chat.accounts.owner_of_bot(user).map(|_| user).ok_or(Refusal::NotABot)
}

/// Call it before an entry is applied. A message is always a change and never news, and imports bring no events.
pub(crate) fn watch_in_apps(chat: &mut ChatState, entry: &Entry, context: ApplyContext) -> Option<Watch> {
    let operation =
        entry.payload.operation().filter(|operation| operation.text().is_none() && !context.is_imported)?;
    chat.changes.extend(repetition(chat, entry, operation));
    watch_for_news(chat, entry, operation)
}

/// Call it for every accepted entry.
pub(crate) fn note_in_apps(
    chat: &mut ChatState,
    entry: &Entry,
    context: ApplyContext,
    before: Option<Watch>,
) {
    let Some(operation) = entry.payload.operation() else { return };
    give_lasting_ids(chat, entry, operation);
    if let Some(before) = before {
        note_news(chat, entry.index, &before);
    }
    if !context.is_imported {
        note_for_listeners(chat, operation, context);
    }
}

/// The original of a restored chat has delivered its backlog, or still does. Its modals may have been submitted.
pub(crate) fn skip_all_backlogs(chat: &mut ChatState, index: Index) {
    close_all_modals(chat);
    for bot in chat.accounts.bots().collect::<Vec<_>>() {
        skip_backlog(chat, bot, index);
    }
}

pub(crate) fn end_in_apps(chat: &mut ChatState, ending: Ending) {
    match ending {
        Ending::AccountDeleted(user) => {
            remove_commands(chat, |_, command| command.bot == user);
            expire_interactions(chat, |interaction| interaction.bot == user || interaction.user == user);
            chat.apps.listeners.remove(&user);
            remove_views_of(chat, user);
            chat.apps.retries.remove(&user);
            announce_app(chat, user);
            remove_bot_settings(chat, user);
            chat.apps.address_readers.remove(&user);
        }
        Ending::AccountDeactivated(user) => {
            close_modals_of(chat, user);
            announce_app(chat, user);
        }
        Ending::ChannelDeleted(channel) => expire_interactions(chat, |interaction| {
            interaction.conversation == ConversationId::Channel(channel)
        }),
        Ending::Sessions(..) | Ending::SessionKey | Ending::Credentials(_) => {}
    }
}
