//! Holds an interaction against what its bot has offered. That needs texts, so it happens where the request enters.

use std::collections::BTreeSet;

use papo_protocol::apps::operations::interact::admit::plain;
use papo_protocol::layout::{Element, ElementKind, Occasion, Pick, Values};
use papo_protocol::log::{Index, Name, Text};
use papo_protocol::operation::{Interact, ShortcutKind};
use papo_protocol::query::{InteractionDetails, Suggestion};
use papo_protocol::{
    ConversationId, InteractionKind as Kind, Layout, MenuOption, Operation, Record, Refusal,
};

use super::apply::own_view;
use crate::apps::open_views::View;
use crate::apps::proof::{Offer, menu_fingerprint};
use crate::apps::reads::views::view_info;
use crate::{ChatState, apps, channels};

/// A layout that a bot shows to a person.
struct Surface<'a> {
    chat: &'a ChatState,
    bot: Index,
    user: Index,
    layout: Layout,
}

/// The view that the bot is told about. Of several that are closed, it is the lowest that asks for that.
pub(super) fn reported_view<'a>(request: &Interact, chat: &'a ChatState) -> Option<&'a View> {
    let view = chat.apps.views.get(request.view?)?;
    if request.kind != Kind::Close {
        return Some(view);
    }
    let lowest = lowest_closed(request, view);
    chat.apps.views.of_stack(view.stack).find(|closed| closed.id >= lowest && closed.content.notify_on_close)
}

pub(super) fn lowest_closed(request: &Interact, view: &View) -> Index {
    if request.all || view.content.clear_on_close { view.stack.root } else { view.id }
}

pub(super) fn admit_in_view(
    request: &mut Interact,
    chat: &ChatState,
    user: Index,
    entry: &Record,
) -> Result<(), Refusal> {
    let own = own_view(request, chat, user)?;
    let (Some(view), Operation::ShowView(shown)) = (reported_view(request, chat), &entry.operation) else {
        return Err(Refusal::NoSuchView);
    };
    if request.kind == Kind::Submit && (view.is_home() || shown.submit.is_none()) {
        return Err(Refusal::NoSuchControl);
    }
    let layout = Layout::parse(plain(shown.layout.as_ref())).map_err(|_| Refusal::ViewChanged)?;
    let cleared =
        request.kind == Kind::Close && (own.content.clear_on_close || lowest_closed(request, own) < own.id);
    let details = InteractionDetails { view: Some(view_info(chat, view)), cleared, ..Default::default() };
    request.source = shown.source.as_ref().and_then(Text::as_str).map(Text::from);
    admit_on_surface(request, &Surface { chat, bot: view.bot, user, layout }, details)
}

pub(super) fn admit_in_message(
    request: &mut Interact,
    chat: &ChatState,
    user: Index,
    entry: &Record,
) -> Result<(), Refusal> {
    let Operation::SetControls(set) = &entry.operation else { return Err(Refusal::NoSuchControl) };
    let layout = set.parsed_layout().filter(|_| Some(set.target) == request.target);
    let layout = layout.ok_or(Refusal::NoSuchControl)?;
    let author = Name { display: entry.from.clone(), key: entry.from.clone() };
    let bot = chat.accounts.user_names().find(&author).ok_or(Refusal::BotGone)?;
    request.thread = set.thread;
    request.source = set.source().map(Text::from);
    request.control = request.as_control(set.parsed());
    admit_on_surface(request, &Surface { chat, bot, user, layout }, InteractionDetails::default())
}

pub(super) fn admit_in_offer(request: &mut Interact, chat: &ChatState, offer: Offer) -> Result<(), Refusal> {
    let Offer { bot, user, conversation, .. } = offer;
    // What was deleted since has no name that the request could hold.
    let layout =
        offer.layout.filter(|_| chat.accounts.is_bot(bot) && channels::may_open(chat, user, conversation));
    let layout = layout.ok_or(Refusal::NoSuchControl)?;
    place_in(request, chat, conversation);
    request.thread = offer.thread;
    request.ephemeral = Some(offer.id);
    request.control = request.as_control(offer.controls);
    request.source = offer.source.map(Text::from);
    admit_on_surface(request, &Surface { chat, bot, user, layout }, InteractionDetails::default())
}

pub(super) fn admit_shortcut(request: &mut Interact, chat: &ChatState) {
    let kind = if request.target.is_some() { ShortcutKind::Message } else { ShortcutKind::Global };
    let bot = request.bot.as_ref().and_then(|bot| chat.accounts.user_names().find(bot.name()?));
    if bot.is_some_and(|bot| chat.apps.has_shortcut(bot, kind, plain(request.callback_id.as_ref()))) {
        request.details = serde_json::to_string(&InteractionDetails::default()).ok().map(Text::from);
    }
}

fn admit_on_surface(
    request: &mut Interact,
    surface: &Surface<'_>,
    mut details: InteractionDetails,
) -> Result<(), Refusal> {
    let Surface { chat, bot, user, ref layout } = *surface;
    // When a stack is closed, the values may be those of another view than the reported one.
    let entered =
        request.values.as_ref().filter(|_| details.view.as_ref().map(|info| info.view) == request.view);
    let values = surface.known_values(plain(entered), request.kind)?;
    let block_id = plain(request.block_id.as_ref());
    let action_id = plain(request.action_id.as_ref());
    let check = |occasion| layout.check_values(&values, occasion).map_err(|_| Refusal::InvalidValues);
    match request.kind {
        Kind::Action => {
            let element = layout.action(block_id, action_id);
            element.filter(|it| !apps::is_hidden_from(chat, user, it)).ok_or(Refusal::NoSuchControl)?;
            check(Occasion::Action { block_id, action_id })?;
        }
        Kind::Suggest => {
            let menu = layout.element(block_id, action_id).filter(|menu| menu.kind == ElementKind::External);
            request.menu =
                Some(menu_fingerprint(bot, user, block_id, &menu.ok_or(Refusal::NoSuchControl)?.action_id));
        }
        Kind::Submit => check(Occasion::Submit)?,
        Kind::Close | Kind::Shortcut | Kind::OpenHome => {}
    }
    details.values = layout.completed(&values);
    for (block_id, menu) in layout.elements().filter(|(_, menu)| menu.kind == ElementKind::Conversations) {
        let picked = surface.identify_picks(block_id, menu, &mut details);
        if let Some(picked) = picked.filter(|picked| channels::may_open(chat, user, *picked))
            && menu.responds
            && request.kind == Kind::Submit
        {
            place_in(request, chat, picked);
        }
    }
    request.bot = Some(chat.accounts.user_names().name(bot).into());
    request.details = serde_json::to_string(&details).ok().map(Text::from);
    Ok(())
}

fn place_in(request: &mut Interact, chat: &ChatState, conversation: ConversationId) {
    (request.channel, request.dst) = match conversation {
        ConversationId::Channel(channel) => (Some(chat.channels.channel_names().name(channel).into()), None),
        ConversationId::User(other) => (None, Some(channels::partner_ref(chat, other))),
    };
}

impl Surface<'_> {
    /// Leaves out the values of elements that the layout lacks, because the bot may just have removed them.
    fn known_values(&self, json: &str, kind: Kind) -> Result<Values, Refusal> {
        let given = Values::parse(json).unwrap_or_default();
        let mut known = Values::default();
        for (block_id, element) in self.layout.elements() {
            let Some(values) = given.get(block_id, &element.action_id) else { continue };
            if element.check_offered(values).is_ok() && self.are_offered(block_id, element, values) {
                known.set(block_id, &element.action_id, values.to_vec());
            } else if matches!(kind, Kind::Action | Kind::Submit) {
                return Err(Refusal::InvalidValues);
            }
        }
        Ok(known)
    }

    /// Checks the values of the menus whose options are not in the layout.
    fn are_offered(&self, block_id: &str, element: &Element, values: &[String]) -> bool {
        let chat = self.chat;
        if element.kind == ElementKind::External {
            let option = |json: &String| {
                serde_json::from_str::<MenuOption>(json).ok().map(|option| (option.label, option.value))
            };
            let initial: BTreeSet<_> = element.initial.iter().map(option).collect();
            let menu = menu_fingerprint(self.bot, self.user, block_id, &element.action_id);
            let mut chosen = values.iter().filter(|value| !initial.contains(&option(value)));
            return chosen.all(|value| {
                serde_json::from_str::<Suggestion>(value)
                    .is_ok_and(|choice| apps::was_suggested(chat, menu, &choice))
            });
        }
        if element.kind != ElementKind::Conversations {
            return true;
        }
        let initial: BTreeSet<_> = element.initial.iter().collect();
        let kind_of =
            |value: &str| apps::kind_of_pick(chat, apps::find_pick(chat, self.user, Pick::parse(value)?)?.0);
        let mut chosen = values.iter().filter(|value| !initial.contains(value));
        chosen.all(|value| kind_of(value).is_some_and(|kind| element.includes(&[kind])))
    }

    /// Adds the ids of what is chosen in a menu, and returns the last choice. Of a hidden channel, the bot gets only the id.
    fn identify_picks(
        &self,
        block_id: &str,
        menu: &Element,
        details: &mut InteractionDetails,
    ) -> Option<ConversationId> {
        let initial: BTreeSet<_> = menu.initial.iter().collect();
        let mut values = details.values.get(block_id, &menu.action_id)?.to_vec();
        let mut last = None;
        for value in &mut values {
            // An initial value is the bot's own, and must not tell it which hidden channels exist.
            let viewer = if initial.contains(&*value) { self.bot } else { self.user };
            let found = Pick::parse(value).and_then(|pick| apps::find_pick(self.chat, viewer, pick));
            let Some((picked, mut named)) = found else { continue };
            if matches!(picked, ConversationId::Channel(_))
                && !channels::may_open(self.chat, self.bot, picked)
            {
                named.name = format!("#{}", named.id);
                value.clone_from(&named.name);
            }
            details.picks.push(named);
            last = Some(picked);
        }
        details.values.set(block_id, &menu.action_id, values);
        last
    }
}
