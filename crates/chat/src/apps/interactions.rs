//! Commands that people have run, buttons that they have pressed, and forms that they have sent. Each is an entry of the log for one bot alone.
//!
//! Its texts are erased as soon as the bot acknowledges it, or it expires.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index};
use papo_protocol::operation::{BotTab, ConversationRef, ExpireInteractions};
use papo_protocol::{ANSWER_TIME, ConversationId, InteractionKind, InteractionState, Refusal, Signal};
use serde::{Deserialize, Serialize};

use super::Apps;
use crate::operation::ApplyContext;
use crate::views::Change;
use crate::{ChatState, channels};

/// After this time, the person is told that the bot has not answered.
pub(super) const LIFETIME: Duration = Duration::from_mins(2);
/// Delivery ends a little earlier, so that the bot has time to acknowledge the last one.
const DELIVERY: Duration = Duration::from_secs(115);

/// The most interactions that wait: of one person, and of all together.
const MAX_OF_USER: usize = 200;
const MAX_WAITING: usize = 10_000;
/// The most ended ones that are remembered.
const MAX_ENDED: usize = 10_000;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Interaction {
    pub(super) bot: Index,
    pub(super) user: Index,
    /// As the user sees it.
    pub(super) conversation: ConversationId,
    pub(super) thread: Option<Index>,
    /// The message whose control was pressed.
    pub(super) message: Option<Index>,
    pub(super) command: Option<String>,
    /// A command and a press have none.
    pub(super) kind: Option<InteractionKind>,
    /// The view in which it was made.
    pub(super) view: Option<Index>,
    /// The fingerprint of the menu that needs suggestions.
    pub(super) menu: Option<u64>,
    pub(super) tab: Option<BotTab>,
    pub(super) has_opened_view: bool,
    pub(super) is_claimed: bool,
    pub(super) time: WallTime,
    pub(super) state: InteractionState,
}

impl Interaction {
    /// Whether the person has asked the bot for something, so that it may open a modal.
    pub(super) const fn is_trigger(&self) -> bool {
        match self.kind {
            None | Some(InteractionKind::Action | InteractionKind::Submit | InteractionKind::Shortcut) => {
                true
            }
            Some(InteractionKind::Close | InteractionKind::Suggest | InteractionKind::OpenHome) => false,
        }
    }

    /// Whether only an acknowledgement can answer it.
    const fn needs_acknowledgement(&self) -> bool {
        matches!(self.kind, Some(InteractionKind::Submit | InteractionKind::Suggest))
    }

    /// Whether anybody waits to learn of its present state.
    const fn is_signalled(&self) -> bool {
        match self.state {
            InteractionState::Waiting => true,
            InteractionState::Answered => self.is_trigger() || self.needs_acknowledgement(),
            InteractionState::Expired => self.is_trigger(),
        }
    }

    pub(super) fn delivered_until(&self) -> WallTime {
        self.time.plus(DELIVERY)
    }

    pub(super) fn is_overdue(&self, now: WallTime) -> bool {
        self.time.plus(LIFETIME) <= now
    }
}

/// By their entries.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Interactions {
    waiting: BTreeMap<Index, Interaction>,
    ended: BTreeMap<Index, Interaction>,
}

/// Returns an interaction of the author, if they may write in that conversation.
pub(super) fn new_interaction(
    chat: &ChatState,
    context: ApplyContext,
    bot: Index,
    conversation: ConversationRef<'_>,
) -> Result<Interaction, Refusal> {
    if context.is_imported || chat.accounts.is_bot(context.author) {
        return Err(Refusal::Denied);
    }
    match conversation {
        ConversationRef::Channel(channel) => _ = channels::require_writer(chat, context, channel)?,
        ConversationRef::User(other) => {
            chat.accounts.user_names().require(other, Refusal::NoSuchRecipient)?;
            chat.channels.require_reach(context.author, other.id(context.index))?;
        }
    }
    let waiting = &chat.apps.interactions.waiting;
    let of_user = waiting.values().filter(|interaction| interaction.user == context.author);
    if waiting.len() >= MAX_WAITING || of_user.count() >= MAX_OF_USER {
        return Err(Refusal::TooManyInteractions);
    }
    Ok(Interaction {
        bot,
        user: context.author,
        conversation: conversation.id(context.index),
        thread: None,
        message: None,
        command: None,
        kind: None,
        view: None,
        menu: None,
        tab: None,
        has_opened_view: false,
        is_claimed: false,
        time: context.time,
        state: InteractionState::Waiting,
    })
}

pub(super) fn add_interaction(chat: &mut ChatState, context: ApplyContext, interaction: Interaction) {
    let ended = &mut chat.apps.interactions.ended;
    while let Some((_, oldest)) = ended.first_key_value()
        && (ended.len() > MAX_ENDED || oldest.time.plus(ANSWER_TIME) < context.time)
    {
        ended.pop_first();
    }
    chat.apps.prompt(interaction.bot, context);
    chat.apps.interactions.waiting.insert(context.index, interaction);
    chat.note(Change::Interaction { entry: context.index });
}

impl Apps {
    pub(super) fn interaction(&self, entry: Index) -> Option<&Interaction> {
        let Interactions { waiting, ended } = &self.interactions;
        waiting.get(&entry).or_else(|| ended.get(&entry))
    }

    pub(super) fn interaction_for(&self, bot: Index, entry: Index) -> Result<&Interaction, Refusal> {
        self.interaction(entry).filter(|interaction| interaction.bot == bot).ok_or(Refusal::NoSuchInteraction)
    }

    pub(super) fn is_waiting(&self, entry: Index) -> bool {
        self.interactions.waiting.contains_key(&entry)
    }

    /// Succeeds once, and only while the interaction may be carried out.
    pub(super) fn claim_interaction(&mut self, entry: Index, now: WallTime) -> Result<(), Refusal> {
        let waiting = self.interactions.waiting.get_mut(&entry);
        let free =
            waiting.filter(|interaction| !interaction.is_claimed && now < interaction.delivered_until());
        free.ok_or(Refusal::NoSuchInteraction)?.is_claimed = true;
        Ok(())
    }

    /// What the bot has not acknowledged, the oldest first.
    pub(super) fn waiting_for(&self, bot: Index) -> impl Iterator<Item = (Index, &Interaction)> {
        let waiting = self.interactions.waiting.iter().map(|(entry, interaction)| (*entry, interaction));
        waiting.filter(move |(_, interaction)| interaction.bot == bot)
    }

    /// The write that ends the interactions, answers and modals whose time is over, if there are any.
    pub fn overdue_interactions(&self, now: WallTime) -> Option<ExpireInteractions> {
        let overdue = self.interactions.waiting.iter().take_while(|(_, it)| it.is_overdue(now));
        let has_others = self.answers.overdue(now).chain(self.views.overdue_modals(now)).next().is_some();
        let upto = overdue.last().map(|(entry, _)| *entry).or(has_others.then_some(0))?;
        Some(ExpireInteractions { upto })
    }
}

/// The entry with the controls of an interaction's message, or with the Home tab that it has opened.
pub(super) fn content_for(chat: &ChatState, interaction: &Interaction) -> Option<Index> {
    if interaction.kind == Some(InteractionKind::OpenHome) {
        return chat.apps.views.home(interaction.bot, interaction.user).map(|home| home.content.entry);
    }
    chat.messages.controls_of(interaction.message?)
}

/// A modal shows that the bot has got the interaction. Only a submission needs a further answer.
pub(super) fn use_trigger(chat: &mut ChatState, entry: Index) {
    let Interactions { waiting, ended } = &mut chat.apps.interactions;
    let Some(trigger) = waiting.get_mut(&entry).or_else(|| ended.get_mut(&entry)) else { return };
    trigger.has_opened_view = true;
    if !trigger.needs_acknowledgement() {
        end_interaction(chat, entry, InteractionState::Answered);
    }
}

/// Ends an interaction as answered. Returns the view whose submission that has settled.
pub(super) fn answer_interaction(chat: &mut ChatState, entry: Index) -> Option<Index> {
    end_interaction(chat, entry, InteractionState::Answered);
    let id = chat.apps.submitted_view(entry)?.id;
    let view = chat.apps.views.get_mut(id)?;
    view.submission = None;
    chat.changes.push(view.change());
    Some(id)
}

fn end_interaction(chat: &mut ChatState, entry: Index, state: InteractionState) {
    let Some(mut interaction) = chat.apps.interactions.waiting.remove(&entry) else { return };
    if interaction.state == InteractionState::Waiting {
        interaction.state = state;
        chat.note(Change::Interaction { entry });
    }
    chat.erasures.push(ErasableData::Text(entry));
    chat.apps.interactions.ended.insert(entry, interaction);
}

pub(super) fn expire_interactions(chat: &mut ChatState, is_meant: impl Fn(&Interaction) -> bool) {
    let meant = chat.apps.interactions.waiting.iter().filter(|(_, interaction)| is_meant(interaction));
    for entry in meant.map(|(entry, _)| *entry).collect::<Vec<_>>() {
        end_interaction(chat, entry, InteractionState::Expired);
    }
}

/// Takes what a bot writes in a conversation for its answer. The bot may not have meant it so, and therefore delivery goes on.
pub(super) fn assume_answer(chat: &mut ChatState, bot: Index, written_in: ConversationId) {
    for (entry, interaction) in &mut chat.apps.interactions.waiting {
        let is_there = match written_in {
            ConversationId::Channel(_) => interaction.conversation == written_in,
            ConversationId::User(user) => interaction.user == user,
        };
        let is_open = interaction.state == InteractionState::Waiting && !interaction.needs_acknowledgement();
        if is_there && interaction.bot == bot && is_open {
            interaction.state = InteractionState::Answered;
            chat.changes.push(Change::Interaction { entry: *entry });
        }
    }
}

pub(super) fn expire_interactions_upto(chat: &mut ChatState, upto: Index) {
    while let Some((entry, _)) = chat.apps.interactions.waiting.range(..=upto).next() {
        end_interaction(chat, *entry, InteractionState::Expired);
    }
}

/// Wakes the bot for a new interaction, or tells the person what has become of it. Returns the receiver too.
pub(crate) fn interaction_signal(chat: &ChatState, entry: Index) -> Option<(Index, Signal)> {
    let &Interaction { bot, user, conversation, thread, state, kind, ref command, .. } =
        chat.apps.interaction(entry).filter(|interaction| interaction.is_signalled())?;
    let receiver = if state == InteractionState::Waiting { bot } else { user };
    let shows_place = receiver == user && channels::may_open(chat, user, conversation);
    let (channel, with) =
        if shows_place { channels::conversation_keys(chat, conversation) } else { (None, None) };
    let signal = Signal::Interaction {
        interaction: entry,
        state,
        bot: chat.accounts.user_names().display(bot).to_owned(),
        command: command.clone(),
        kind,
        channel,
        with,
        thread: thread.filter(|_| shows_place),
    };
    chat.accounts.user_names().is_listed(receiver).then_some((receiver, signal))
}
