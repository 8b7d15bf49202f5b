//! Bots that listen: their events, commands and presses, and their answers that only one person sees.
//!
//! **Keeps** the commands and settings of bots, the titles of chats with them, the interactions of the last half hour, the open views,
//! how far each bot has heard, and the lasting ids.
//!
//! **Uses** `accounts`, `channels`, `programs`, `messages`, and the signals of `attention`.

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

use self::answers::KeptAnswer;
use self::choices::Choices;
use self::commands::Command;
use self::ids::Ids;
use self::interactions::Interactions;
use self::listeners::Listener;
use self::news::Watch;
use self::open_views::OpenViews;
use self::retries::Retries;
use self::settings::BotSettings;
use super::ChatState;
use super::ending::Ending;
use super::messages::revisions::Revisions;
use super::operation::ApplyContext;
use super::snapshot::Texts;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Apps {
    commands: BTreeMap<String, Command>,
    interactions: Interactions,
    listeners: BTreeMap<Index, Listener>,
    retries: BTreeMap<Index, Retries>,
    ids: Ids,
    views: OpenViews,
    /// By the interactions that they answer.
    answers: BTreeMap<Index, KeptAnswer>,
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

impl ChatState {
    /// Returns the user, if that is a bot with tokens.
    fn require_bot(&self, user: Index) -> Result<Index, Refusal> {
        self.owner_of_bot(user).map(|_| user).ok_or(Refusal::NotABot)
    }

    /// Call it before an entry is applied. A message is always a change and never news, and imports bring no events.
    pub(super) fn watch_in_apps(&mut self, entry: &Entry, context: ApplyContext) -> Option<Watch> {
        let operation = entry
            .payload
            .operation()
            .filter(|operation| operation.text().is_none() && !context.is_imported)?;
        self.changes.extend(self.repetition(entry, operation));
        self.watch_for_news(entry, operation)
    }

    /// Call it for every accepted entry.
    pub(super) fn note_in_apps(&mut self, entry: &Entry, context: ApplyContext, before: Option<Watch>) {
        let Some(operation) = entry.payload.operation() else { return };
        self.give_lasting_ids(entry, operation);
        if let Some(before) = before {
            self.note_news(entry.index, &before);
        }
        if !context.is_imported {
            self.note_for_listeners(operation, context);
        }
    }

    /// The original of a restored chat has delivered its backlog, or still does. Its modals may have been submitted.
    pub(super) fn skip_all_backlogs(&mut self, index: Index) {
        self.close_modals(|_| true);
        for bot in self.bots().collect::<Vec<_>>() {
            self.skip_backlog(bot, index);
        }
    }

    pub(super) fn end_in_apps(&mut self, ending: Ending) {
        match ending {
            Ending::AccountDeleted(user) => {
                self.remove_commands(|_, command| command.bot == user);
                self.expire_interactions(|interaction| interaction.bot == user || interaction.user == user);
                self.apps.listeners.remove(&user);
                self.remove_views_of(user);
                self.apps.retries.remove(&user);
                self.announce_app(user);
                self.remove_bot_settings(user);
                self.apps.address_readers.remove(&user);
            }
            Ending::AccountDeactivated(user) => {
                self.close_modals(|view| view.bot == user || view.user == user);
                self.announce_app(user);
            }
            Ending::ChannelDeleted(channel) => self.expire_interactions(|interaction| {
                interaction.conversation == ConversationId::Channel(channel)
            }),
            Ending::Sessions(..) | Ending::SessionKey | Ending::Credentials(_) => {}
        }
    }
}
