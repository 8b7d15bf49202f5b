//! Holds an interaction against what its bot has offered. That needs texts, so it happens where the request enters.

use std::collections::BTreeSet;

use super::{Interact, Kind};
use crate::chat::apps::open_views::View;
use crate::chat::apps::proof::{Offer, menu_fingerprint};
use crate::chat::layout::{Element, ElementKind, Occasion, Pick, Values};
use crate::chat::operation::ShortcutKind;
use crate::chat::query::{InteractionDetails, Suggestion, ViewInfo};
use crate::chat::{ChatState, Control, ConversationId, Layout, MenuOption, Operation, Record, Refusal};
use crate::log::{Index, Name, Text};

/// A layout that a bot shows to a person.
struct Surface<'a> {
    chat: &'a ChatState,
    bot: Index,
    user: Index,
    layout: Layout,
}

impl Interact {
    /// The view that the bot is told about. Of several that are closed, it is the lowest that asks for that.
    pub(super) fn reported_view<'a>(&self, chat: &'a ChatState) -> Option<&'a View> {
        let view = chat.apps.views.get(self.view?)?;
        if self.kind != Kind::Close {
            return Some(view);
        }
        let lowest = self.lowest_closed(view);
        chat.apps
            .views
            .of_stack(view.stack)
            .find(|closed| closed.id >= lowest && closed.content.notify_on_close)
    }

    pub(super) fn lowest_closed(&self, view: &View) -> Index {
        if self.all || view.content.clear_on_close { view.stack.root } else { view.id }
    }

    pub(super) fn admit_in_view(
        &mut self,
        chat: &ChatState,
        user: Index,
        entry: &Record,
    ) -> Result<(), Refusal> {
        let own = self.own_view(chat, user)?;
        let (Some(view), Operation::ShowView(shown)) = (self.reported_view(chat), &entry.operation) else {
            return Err(Refusal::NoSuchView);
        };
        if self.kind == Kind::Submit && (view.is_home() || shown.submit.is_none()) {
            return Err(Refusal::NoSuchControl);
        }
        let layout = Layout::parse(plain(shown.layout.as_ref())).map_err(|_| Refusal::ViewChanged)?;
        let cleared =
            self.kind == Kind::Close && (own.content.clear_on_close || self.lowest_closed(own) < own.id);
        let details =
            InteractionDetails { view: Some(ViewInfo::of(chat, view)), cleared, ..Default::default() };
        self.source = shown.source.as_ref().and_then(Text::as_str).map(Text::from);
        self.admit(&Surface { chat, bot: view.bot, user, layout }, details)
    }

    pub(super) fn admit_in_message(
        &mut self,
        chat: &ChatState,
        user: Index,
        entry: &Record,
    ) -> Result<(), Refusal> {
        let Operation::SetControls(set) = &entry.operation else { return Err(Refusal::NoSuchControl) };
        let layout = set.parsed_layout().filter(|_| Some(set.target) == self.target);
        let layout = layout.ok_or(Refusal::NoSuchControl)?;
        let author = Name { display: entry.from.clone(), key: entry.from.clone() };
        let bot = chat.user_names().find(&author).ok_or(Refusal::BotGone)?;
        self.thread = set.thread;
        self.source = set.source().map(Text::from);
        self.control = self.as_control(set.parsed());
        self.admit(&Surface { chat, bot, user, layout }, InteractionDetails::default())
    }

    pub(super) fn admit_in_offer(&mut self, chat: &ChatState, offer: Offer) -> Result<(), Refusal> {
        let Offer { bot, user, conversation, .. } = offer;
        // What was deleted since has no name that the request could hold.
        let layout = offer.layout.filter(|_| chat.is_bot(bot) && chat.may_open(user, conversation));
        let layout = layout.ok_or(Refusal::NoSuchControl)?;
        self.place_in(chat, conversation);
        self.thread = offer.thread;
        self.ephemeral = Some(offer.id);
        self.control = self.as_control(offer.controls);
        self.source = offer.source.map(Text::from);
        self.admit(&Surface { chat, bot, user, layout }, InteractionDetails::default())
    }

    pub(super) fn admit_shortcut(&mut self, chat: &ChatState) {
        let kind = if self.target.is_some() { ShortcutKind::Message } else { ShortcutKind::Global };
        let bot = self.bot.as_ref().and_then(|bot| chat.user_names().find(bot.name()?));
        if bot.is_some_and(|bot| chat.has_shortcut(bot, kind, plain(self.callback_id.as_ref()))) {
            self.details = serde_json::to_string(&InteractionDetails::default()).ok().map(Text::from);
        }
    }

    fn admit(&mut self, surface: &Surface<'_>, mut details: InteractionDetails) -> Result<(), Refusal> {
        let Surface { chat, bot, user, ref layout } = *surface;
        // When a stack is closed, the values may be those of another view than the reported one.
        let entered =
            self.values.as_ref().filter(|_| details.view.as_ref().map(|info| info.view) == self.view);
        let values = surface.known_values(plain(entered), self.kind)?;
        let block_id = plain(self.block_id.as_ref());
        let action_id = plain(self.action_id.as_ref());
        let check = |occasion| layout.check_values(&values, occasion).map_err(|_| Refusal::InvalidValues);
        match self.kind {
            Kind::Action => {
                let element = layout.action(block_id, action_id);
                element.filter(|it| !chat.is_hidden_from(user, it)).ok_or(Refusal::NoSuchControl)?;
                check(Occasion::Action { block_id, action_id })?;
            }
            Kind::Suggest => {
                let menu =
                    layout.element(block_id, action_id).filter(|menu| menu.kind == ElementKind::External);
                self.menu = Some(menu_fingerprint(
                    bot,
                    user,
                    block_id,
                    &menu.ok_or(Refusal::NoSuchControl)?.action_id,
                ));
            }
            Kind::Submit => check(Occasion::Submit)?,
            Kind::Close | Kind::Shortcut | Kind::OpenHome => {}
        }
        details.values = layout.completed(&values);
        for (block_id, menu) in layout.elements().filter(|(_, menu)| menu.kind == ElementKind::Conversations)
        {
            let picked = surface.identify_picks(block_id, menu, &mut details);
            if let Some(picked) = picked.filter(|picked| chat.may_open(user, *picked))
                && menu.responds
                && self.kind == Kind::Submit
            {
                self.place_in(chat, picked);
            }
        }
        self.bot = Some(chat.user_names().name(bot).into());
        self.details = serde_json::to_string(&details).ok().map(Text::from);
        Ok(())
    }

    /// A bot that knows only presses must still get those of its controls when a page draws them from a layout.
    fn as_control(&self, controls: Vec<Control>) -> Option<Text> {
        let block_id = plain(self.block_id.as_ref());
        let action_id = plain(self.action_id.as_ref());
        let mut control = controls
            .into_iter()
            .find(|control| control.block_id == block_id && control.action_id == action_id)?;
        if !control.options.is_empty() {
            let values = Values::parse(plain(self.values.as_ref())).ok()?;
            let value = values.get(block_id, action_id)?.first()?;
            control.options = vec![control.options.into_iter().find(|option| option.value == *value)?];
        }
        serde_json::to_string(&control).ok().map(Text::from)
    }

    fn place_in(&mut self, chat: &ChatState, conversation: ConversationId) {
        (self.channel, self.dst) = match conversation {
            ConversationId::Channel(channel) => (Some(chat.channel_names().name(channel).into()), None),
            ConversationId::User(other) => (None, Some(chat.partner_ref(other))),
        };
    }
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
                    .is_ok_and(|choice| chat.was_suggested(menu, &choice))
            });
        }
        if element.kind != ElementKind::Conversations {
            return true;
        }
        let initial: BTreeSet<_> = element.initial.iter().collect();
        let kind_of = |value: &str| chat.kind_of_pick(chat.find_pick(self.user, Pick::parse(value)?)?.0);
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
            let found = Pick::parse(value).and_then(|pick| self.chat.find_pick(viewer, pick));
            let Some((picked, mut named)) = found else { continue };
            if matches!(picked, ConversationId::Channel(_)) && !self.chat.may_open(self.bot, picked) {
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

fn plain(text: Option<&Text>) -> &str {
    text.and_then(Text::as_str).unwrap_or_default()
}
