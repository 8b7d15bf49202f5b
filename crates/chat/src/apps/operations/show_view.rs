use papo_protocol::log::{ErasableData, Index};
use papo_protocol::operation::{ShowView, ViewAction};
use papo_protocol::{InteractionKind, Refusal};

use crate::apps::interactions::Interaction;
use crate::apps::open_views::{Content, Stack, View};
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, apps};

fn own_interaction<'a>(
    request: &ShowView,
    chat: &'a ChatState,
    bot: Index,
) -> Result<(Index, &'a Interaction), Refusal> {
    let entry = request.interaction.ok_or(Refusal::NoSuchInteraction)?;
    let interaction = chat.apps.interaction_for(bot, entry)?;
    let fits = if request.acknowledge {
        interaction.kind == Some(InteractionKind::Submit)
    } else {
        interaction.is_trigger()
    };
    let is_same = request.interaction_time.is_none_or(|micros| micros == interaction.time.as_micros());
    if fits && is_same { Ok((entry, interaction)) } else { Err(Refusal::NoSuchInteraction) }
}

/// Returns the person, and the view that is to be replaced or covered.
fn destination<'a>(
    request: &ShowView,
    chat: &'a ChatState,
    context: ApplyContext,
) -> Result<(Index, Option<&'a View>), Refusal> {
    let views = &chat.apps.views;
    let bot = context.author;
    let id = match request.action {
        ViewAction::Publish => {
            let user = request.to.as_ref().ok_or(Refusal::NoSuchRecipient)?.id(context.index);
            return Ok((user, views.home(bot, user)));
        }
        _ if request.acknowledge => own_interaction(request, chat, bot)?.1.view,
        ViewAction::Update => request.view,
        ViewAction::Open | ViewAction::Push => {
            let (_, trigger) = own_interaction(request, chat, bot)?;
            if trigger.has_opened_view {
                return Err(Refusal::TriggerUsed);
            }
            if trigger.time.plus(ShowView::TRIGGER_TIME) < context.time {
                return Err(Refusal::TriggerExpired);
            }
            if request.action == ViewAction::Open {
                return Ok((trigger.user, None));
            }
            trigger.view.filter(|id| views.get(*id).is_some_and(|view| !view.is_home()))
        }
    };
    let view = id.and_then(|id| views.get(id)).filter(|view| view.bot == bot).ok_or(Refusal::NoSuchView)?;
    Ok((view.user, Some(view)))
}

fn view_after(request: &ShowView, earlier: Option<&View>, user: Index, context: ApplyContext) -> View {
    let mut content = Content {
        entry: context.index,
        time: context.time,
        external: request.external,
        notify_on_close: request.notify_on_close,
        clear_on_close: request.clear_on_close,
        problem: None,
    };
    let stack = match earlier {
        Some(covered) if request.action == ViewAction::Push => covered.stack,
        Some(replaced) => {
            content.external = content.external.or(replaced.content.external);
            return View { content, ..replaced.clone() };
        }
        None => Stack { root: context.index, opened: context.time, trigger: request.interaction },
    };
    View { id: context.index, bot: context.author, user, stack, content, submission: None }
}

fn show_in_view(request: &ShowView, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
    let bot = context.author;
    let (user, earlier) = destination(request, chat, context)?;
    if !chat.accounts.user_names().is_listed(user)
        || chat.accounts.is_removed(user)
        || chat.accounts.is_bot(user)
    {
        return Err(Refusal::NoSuchRecipient);
    }
    chat.channels.require_reach(bot, user)?;
    if request.revision.zip(earlier).is_some_and(|(revision, view)| revision != view.content.entry) {
        return Err(Refusal::ViewChanged);
    }
    if request.problem.is_some() {
        let id = earlier.map(|view| view.id);
        if let Some(view) = id.and_then(|id| chat.apps.views.get_mut(id)) {
            view.content.problem.clone_from(&request.problem);
        }
        chat.note(Change::View {
            user,
            bot,
            view: id,
            trigger: request.interaction,
            problem: request.problem.clone(),
        });
        chat.erasures.push(ErasableData::Text(context.index));
        return Ok(());
    }
    apps::put_view(chat, view_after(request, earlier, user, context))?;
    if let Some(trigger) = request.interaction.filter(|_| !request.acknowledge) {
        apps::use_trigger(chat, trigger);
    }
    Ok(())
}

impl Rule for ShowView {
    /// Only the state tells a modal from a Home tab. Applying must not refuse this, because logs have such updates.
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        let is_untitled = self.action == ViewAction::Update && self.title.is_none() && self.problem.is_none();
        let view = self.view.and_then(|id| chat.apps.views.get(id));
        let is_modal = view.is_some_and(|view| view.bot == author && !view.is_home());
        if is_untitled && is_modal { Err(Refusal::TitleRequired) } else { Ok(()) }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let bot = apps::require_bot(chat, context.author)?;
        if context.is_imported {
            return Err(Refusal::Denied);
        }
        if !self.acknowledge {
            return show_in_view(self, chat, context);
        }
        let (submission, _) = own_interaction(self, chat, bot)?;
        // The submission ends even if its person has closed the view meanwhile.
        if chat.apps.submitted_view(submission).is_some() {
            show_in_view(self, chat, context)?;
        } else {
            chat.erasures.push(ErasableData::Text(context.index));
        }
        apps::answer_interaction(chat, submission);
        Ok(())
    }
}

impl NoConsequences for ShowView {}
