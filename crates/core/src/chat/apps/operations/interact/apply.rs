//! What each kind of interaction changes.

use super::Interact;
use crate::chat::apps::interactions::Interaction;
use crate::chat::apps::open_views::View;
use crate::chat::messages::operations::target;
use crate::chat::operation::{ApplyContext, ConversationRef};
use crate::chat::{ChatState, ConversationId, Refusal};
use crate::log::{ErasableData, Index};

impl Interact {
    pub(super) fn own_view<'a>(&self, chat: &'a ChatState, user: Index) -> Result<&'a View, Refusal> {
        let own = self.view.and_then(|id| chat.apps.views.get(id)).filter(|view| view.user == user);
        let view = own.ok_or(Refusal::NoSuchView)?;
        if self.revision.is_some_and(|seen| seen != view.content.entry) {
            Err(Refusal::ViewChanged)
        } else {
            Ok(view)
        }
    }

    fn interaction(&self, chat: &ChatState, context: ApplyContext) -> Result<Interaction, Refusal> {
        let name = self.bot.as_ref().ok_or(Refusal::NoSuchControl)?;
        let bot = name.id(context.index);
        if !chat.may_use_bot(context.author, bot) {
            return Err(Refusal::BotGone);
        }
        let private = ConversationRef::User(name);
        let conversation = target::conversation(self.channel.as_ref(), self.dst.as_ref()).unwrap_or(private);
        // Choosing a conversation in a form needs no right to write there.
        let written_in = if self.view.is_some() { private } else { conversation };
        Ok(Interaction {
            conversation: conversation.id(context.index),
            thread: self.thread,
            message: self.target,
            kind: Some(self.kind),
            view: self.view,
            menu: self.menu,
            tab: self.tab,
            ..chat.new_interaction(context, bot, written_in)?
        })
    }

    pub(super) fn use_element(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if self.view.is_some() {
            self.own_view(chat, context.author)?;
        }
        if self.details.is_none() || self.target.is_some_and(|message| chat.controls_of(message).is_none()) {
            return Err(Refusal::NoSuchControl);
        }
        let interaction = self.interaction(chat, context)?;
        if self.target.is_some() && !may_bot_read(chat, &interaction) {
            return Err(Refusal::BotGone);
        }
        if self.menu.is_some() {
            chat.expire_interactions(|outdated| outdated.menu == self.menu);
        }
        chat.add_interaction(context, interaction);
        Ok(())
    }

    pub(super) fn submit(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let &View { id, stack, submission, .. } = self.own_view(chat, context.author)?;
        if submission.is_some_and(|earlier| chat.is_waiting(earlier)) {
            return Err(Refusal::SubmissionWaits);
        }
        if self.details.is_none() || chat.apps.views.of_stack(stack).any(|above| above.id > id) {
            return Err(Refusal::ViewChanged);
        }
        chat.add_interaction(context, self.interaction(chat, context)?);
        chat.erase_answers(|answer| answer.view == Some(id));
        if let Some(view) = chat.apps.views.get_mut(id) {
            view.submission = Some(context.index);
            view.content.problem = None;
        }
        Ok(())
    }

    /// The modal closes even if its bot cannot be told.
    pub(super) fn close(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let view = self.own_view(chat, context.author)?;
        if view.is_home() {
            return Err(Refusal::NoSuchControl);
        }
        chat.close_modal(self.lowest_closed(view));
        match self.interaction(chat, context) {
            Ok(interaction) if self.details.is_some() => chat.add_interaction(context, interaction),
            _ => chat.erasures.push(ErasableData::Text(context.index)),
        }
        Ok(())
    }

    pub(super) fn run_shortcut(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let interaction = self.interaction(chat, context)?;
        self.details.as_ref().ok_or(Refusal::NoSuchCommand)?;
        if let Some(message) = self.target {
            target::require_present(chat, message)?;
            if !may_bot_read(chat, &interaction) {
                return Err(Refusal::BotCannotRead);
            }
        }
        chat.add_interaction(context, interaction);
        Ok(())
    }

    pub(super) fn open_home(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let interaction = self.interaction(chat, context)?;
        if chat.hears_opening(interaction.bot) {
            // A bot that returns should greet the person once.
            let place = |opening: &Interaction| (opening.bot, opening.user, opening.tab);
            chat.expire_interactions(|earlier| place(earlier) == place(&interaction));
            chat.add_interaction(context, interaction);
        }
        Ok(())
    }
}

fn may_bot_read(chat: &ChatState, interaction: &Interaction) -> bool {
    match interaction.conversation {
        ConversationId::Channel(_) => chat.may_open(interaction.bot, interaction.conversation),
        ConversationId::User(other) => other == interaction.bot,
    }
}
