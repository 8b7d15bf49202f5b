//! What each kind of interaction changes.

use papo_protocol::log::{ErasableData, Index};
use papo_protocol::operation::{ConversationRef, Interact};
use papo_protocol::{ConversationId, Refusal};

use super::admit::lowest_closed;
use crate::apps::interactions::Interaction;
use crate::apps::open_views::View;
use crate::messages::operations::target;
use crate::operation::ApplyContext;
use crate::{ChatState, apps, channels};

pub(super) fn own_view<'a>(
    request: &Interact,
    chat: &'a ChatState,
    user: Index,
) -> Result<&'a View, Refusal> {
    let own = request.view.and_then(|id| chat.apps.views.get(id)).filter(|view| view.user == user);
    let view = own.ok_or(Refusal::NoSuchView)?;
    if request.revision.is_some_and(|seen| seen != view.content.entry) {
        Err(Refusal::ViewChanged)
    } else {
        Ok(view)
    }
}

fn interaction_of(
    request: &Interact,
    chat: &ChatState,
    context: ApplyContext,
) -> Result<Interaction, Refusal> {
    let name = request.bot.as_ref().ok_or(Refusal::NoSuchControl)?;
    let bot = name.id(context.index);
    if !apps::may_use_bot(chat, context.author, bot) {
        return Err(Refusal::BotGone);
    }
    let private = ConversationRef::User(name);
    let conversation = papo_protocol::messages::operations::target::conversation(
        request.channel.as_ref(),
        request.dst.as_ref(),
    )
    .unwrap_or(private);
    // Choosing a conversation in a form needs no right to write there.
    let written_in = if request.view.is_some() { private } else { conversation };
    Ok(Interaction {
        conversation: conversation.id(context.index),
        thread: request.thread,
        message: request.target,
        kind: Some(request.kind),
        view: request.view,
        menu: request.menu,
        tab: request.tab,
        ..apps::new_interaction(chat, context, bot, written_in)?
    })
}

pub(super) fn use_element(
    request: &Interact,
    chat: &mut ChatState,
    context: ApplyContext,
) -> Result<(), Refusal> {
    if request.view.is_some() {
        own_view(request, chat, context.author)?;
    }
    if request.details.is_none()
        || request.target.is_some_and(|message| chat.messages.controls_of(message).is_none())
    {
        return Err(Refusal::NoSuchControl);
    }
    let interaction = interaction_of(request, chat, context)?;
    if request.target.is_some() && !may_bot_read(chat, &interaction) {
        return Err(Refusal::BotGone);
    }
    if request.menu.is_some() {
        apps::expire_interactions(chat, |outdated| outdated.menu == request.menu);
    }
    apps::add_interaction(chat, context, interaction);
    Ok(())
}

pub(super) fn submit_view(
    request: &Interact,
    chat: &mut ChatState,
    context: ApplyContext,
) -> Result<(), Refusal> {
    let &View { id, stack, submission, .. } = own_view(request, chat, context.author)?;
    if submission.is_some_and(|earlier| chat.apps.is_waiting(earlier)) {
        return Err(Refusal::SubmissionWaits);
    }
    if request.details.is_none() || chat.apps.views.of_stack(stack).any(|above| above.id > id) {
        return Err(Refusal::ViewChanged);
    }
    apps::add_interaction(chat, context, interaction_of(request, chat, context)?);
    apps::erase_answers_in(chat, id);
    if let Some(view) = chat.apps.views.get_mut(id) {
        view.submission = Some(context.index);
        view.content.problem = None;
    }
    Ok(())
}

/// The modal closes even if its bot cannot be told.
pub(super) fn close_view(
    request: &Interact,
    chat: &mut ChatState,
    context: ApplyContext,
) -> Result<(), Refusal> {
    let view = own_view(request, chat, context.author)?;
    if view.is_home() {
        return Err(Refusal::NoSuchControl);
    }
    apps::close_modal(chat, lowest_closed(request, view));
    match interaction_of(request, chat, context) {
        Ok(interaction) if request.details.is_some() => apps::add_interaction(chat, context, interaction),
        _ => chat.erasures.push(ErasableData::Text(context.index)),
    }
    Ok(())
}

pub(super) fn run_shortcut(
    request: &Interact,
    chat: &mut ChatState,
    context: ApplyContext,
) -> Result<(), Refusal> {
    let interaction = interaction_of(request, chat, context)?;
    request.details.as_ref().ok_or(Refusal::NoSuchCommand)?;
    if let Some(message) = request.target {
        target::require_present(chat, message)?;
        if !may_bot_read(chat, &interaction) {
            return Err(Refusal::BotCannotRead);
        }
    }
    apps::add_interaction(chat, context, interaction);
    Ok(())
}

pub(super) fn open_home(
    request: &Interact,
    chat: &mut ChatState,
    context: ApplyContext,
) -> Result<(), Refusal> {
    let interaction = interaction_of(request, chat, context)?;
    if chat.apps.hears_opening(interaction.bot) {
        // A bot that returns should greet the person once.
        let place = |opening: &Interaction| (opening.bot, opening.user, opening.tab);
        apps::expire_interactions(chat, |earlier| place(earlier) == place(&interaction));
        apps::add_interaction(chat, context, interaction);
    }
    Ok(())
}

fn may_bot_read(chat: &ChatState, interaction: &Interaction) -> bool {
    match interaction.conversation {
        ConversationId::Channel(_) => channels::may_open(chat, interaction.bot, interaction.conversation),
        ConversationId::User(other) => other == interaction.bot,
    }
}
