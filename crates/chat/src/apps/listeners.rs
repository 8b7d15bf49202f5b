//! The bots that receive events, and how far they have come.

use papo_protocol::log::Index;
use papo_protocol::{ConversationId, Operation, Refusal};
use serde::{Deserialize, Serialize};

use super::Apps;
use super::allowance::Allowance;
use crate::operation::ApplyContext;
use crate::{ChatState, apps};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Listener {
    /// The bot keeps its own position. Releases have let such bots write without an allowance.
    Stream,
    /// The bot has heard everything up to `position`.
    Socket { position: Index, allowance: Allowance },
}

impl Apps {
    /// How far a bot has heard, if the log keeps that for it.
    pub(super) fn position_of(&self, bot: Index) -> Option<Index> {
        match self.listeners.get(&bot)? {
            Listener::Socket { position, .. } => Some(*position),
            Listener::Stream => None,
        }
    }

    pub(super) fn advance_position(&mut self, bot: Index, upto: Index) {
        if let Some(Listener::Socket { position, .. }) = self.listeners.get_mut(&bot) {
            *position = upto.max(*position);
        }
    }

    fn allowance_of(&mut self, bot: Index, context: ApplyContext) -> Option<&mut Allowance> {
        let Listener::Socket { position, allowance } = self.listeners.get_mut(&bot)? else {
            return None;
        };
        *allowance = allowance.at(context.time, *position);
        Some(allowance)
    }

    /// Lets a bot answer the entry that is being applied.
    pub(super) fn prompt(&mut self, bot: Index, context: ApplyContext) {
        if let Some(allowance) = self.allowance_of(bot, context) {
            allowance.hear_prompt(context.index);
        }
    }

    /// Refuses a message by which bots would keep answering each other.
    pub(crate) fn require_allowance(
        &self,
        operation: &Operation,
        context: ApplyContext,
    ) -> Result<(), Refusal> {
        if let Some(Listener::Socket { position, allowance }) = self.listeners.get(&context.author)
            && operation.text().is_some()
            && !context.is_imported
            && !allowance.at(context.time, *position).write()
        {
            return Err(Refusal::BotLoop);
        }
        Ok(())
    }
}

/// Starts a bot at the present, or at the first command that waits for it.
pub(super) fn keep_position_of(chat: &mut ChatState, bot: Index, context: ApplyContext) {
    if chat.apps.position_of(bot).is_none() {
        let position = chat.apps.waiting_for(bot).next().map_or(context.index, |(first, _)| first - 1);
        chat.apps
            .listeners
            .insert(bot, Listener::Socket { position, allowance: Allowance::new(chat.time()) });
    }
}

pub(super) fn skip_backlog(chat: &mut ChatState, bot: Index, upto: Index) {
    chat.apps.advance_position(bot, upto);
    chat.apps.skip_retries(bot, upto);
    apps::expire_interactions(chat, |interaction| interaction.bot == bot);
}

pub(super) fn note_for_listeners(chat: &mut ChatState, operation: &Operation, context: ApplyContext) {
    let Some(conversation) = operation.handler().conversation() else { return };
    let conversation = conversation.id(context.index);
    let author = chat.apps.listeners.get(&context.author).copied();
    let is_message = operation.text().is_some() && chat.messages.first_part_of(context.index).is_none();
    if is_message && author == Some(Listener::Stream) {
        apps::assume_answer(chat, context.author, conversation);
    } else if is_message && let Some(allowance) = chat.apps.allowance_of(context.author, context) {
        allowance.write();
    }
    for bot in listeners_in(chat, conversation).into_iter().filter(|bot| *bot != context.author) {
        if author.is_none() {
            chat.apps.prompt(bot, context);
        } else if is_message && let Some(allowance) = chat.apps.allowance_of(bot, context) {
            allowance.hear_bot();
        }
    }
}

/// Goes through the members or through the listeners, whichever are fewer, because every message asks this.
fn listeners_in(chat: &ChatState, conversation: ConversationId) -> Vec<Index> {
    let listeners = &chat.apps.listeners;
    let listens = |user: &Index| listeners.contains_key(user);
    match conversation {
        ConversationId::User(user) => [user].into_iter().filter(listens).collect(),
        ConversationId::Channel(channel) if chat.channels.memberships.count(channel) <= listeners.len() => {
            chat.channels.members(channel).filter(listens).collect()
        }
        ConversationId::Channel(channel) => {
            listeners.keys().copied().filter(|bot| chat.channels.is_member(*bot, channel)).collect()
        }
    }
}
