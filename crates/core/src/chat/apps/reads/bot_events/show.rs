//! Turns the entries of a bot's events into a reply.

use std::collections::BTreeSet;

use super::find::{Event, Found};
use super::{BotEvent, BotEventKind as Kind, BotEventPage, ThreadRoot};
use crate::chat::messages::reads::messages::show;
use crate::chat::query::{LastingIds, PAGE_BYTES};
use crate::chat::{ChatState, Control, ConversationId, Operation, Record};
use crate::clock::timestamp;
use crate::log::{Entry, Index, Name, Text};

/// Upper bound for the keys, names and times of one event, in bytes.
const OVERHEAD: usize = 512;

pub(super) fn page(
    chat: &ChatState,
    bot: Index,
    found: &Found,
    find_mentions: &dyn Fn(&mut Record),
) -> BotEventPage {
    let listens = chat.apps.listeners.contains_key(&bot);
    let mut page = BotEventPage { upto: found.upto, more: found.more, listens, ..BotEventPage::default() };
    let mut channels = BTreeSet::new();
    let mut bytes = 0;
    for found in &found.events {
        if bytes > PAGE_BYTES && page.events.last().is_some_and(|last| last.index < found.entry.index) {
            page.upto = found.entry.index - 1;
            page.more = true;
            break;
        }
        let Some(event) = event(chat, bot, found, find_mentions) else { continue };
        if let Some(ConversationId::Channel(channel)) = found.conversation {
            channels.insert(channel);
        }
        bytes += size(&event);
        page.events.push(event);
    }
    let names: BTreeSet<_> = page.events.iter().flat_map(names).collect();
    let find = |name: &String| chat.user_names().find(&Name { display: name.clone(), key: name.clone() });
    page.ids = LastingIds::of(chat, bot, &names.into_iter().filter_map(find).collect(), &channels);
    page
}

fn event(
    chat: &ChatState,
    bot: Index,
    found: &Event,
    find_mentions: &dyn Fn(&mut Record),
) -> Option<BotEvent> {
    let Event { entry, kind, .. } = found;
    let mut event = BotEvent {
        service: *kind,
        index: entry.index,
        timestamp: timestamp::format(entry.time),
        user: chat.user_names().display(found.user).to_owned(),
        ..BotEvent::default()
    };
    // In mode `open`, the sender of a private message need not have registered.
    let is_readable = |it: &ConversationId| matches!(it, ConversationId::User(_)) || chat.may_open(bot, *it);
    match found.conversation.filter(is_readable) {
        Some(conversation) => {
            (event.channel, event.with) = chat.conversation_keys(conversation);
            event.about =
                found.message.as_ref().and_then(|stored| show::message(chat, stored, find_mentions));
            event.thread = found.root.as_ref().map(|root| thread(chat, root));
        }
        None if found.message.is_some() || *kind == Kind::Join => return None,
        None => {}
    }
    if matches!(kind, Kind::RunCommand | Kind::Press) {
        let (_, interaction) = chat.waiting_for(bot).find(|(index, _)| *index == entry.index)?;
        // Whoever has been deactivated meanwhile must not act any more.
        if chat.is_removed(interaction.user) {
            return None;
        }
        event.expires = Some(timestamp::format(interaction.delivered_until()));
    }
    if let Some(Operation::SetControls(set)) = found.controls.as_ref().and_then(|it| it.payload.operation()) {
        event.blocks = set.blocks.as_ref().and_then(Text::as_str).map(str::to_owned);
    }
    match entry.payload.operation()? {
        Operation::React(react) => event.emoji = Some(react.emoji.clone()),
        Operation::InviteToChannel(_) => event.by = Some(author(chat, entry)),
        Operation::RunCommand(command) => {
            event.name = Some(command.name.clone());
            event.text = Some(command.text.as_ref().map_or(Some(""), Text::as_str)?.to_owned());
        }
        Operation::Press(press) => {
            event.control = Some(serde_json::from_str(press.control.as_ref()?.as_str()?).ok()?);
            event.ephemeral = press.ephemeral;
        }
        // `find` has chosen the operations, and the others among them have no keys of their own.
        _ => {}
    }
    Some(event)
}

fn author(chat: &ChatState, entry: &Entry) -> String {
    chat.user_names().display(entry.author.id(entry.index)).to_owned()
}

fn thread(chat: &ChatState, root: &Entry) -> ThreadRoot {
    let (time, clock) = root.first_written();
    ThreadRoot { index: root.index, link: Record::link_at(time, clock), user: author(chat, root) }
}

fn names(event: &BotEvent) -> impl Iterator<Item = &String> {
    let in_message = event.about.iter().flat_map(|message| message.mentions.iter().chain([&message.user]));
    let in_thread = event.thread.iter().map(|root| &root.user);
    [&event.user].into_iter().chain(&event.with).chain(&event.by).chain(in_message).chain(in_thread)
}

fn size(event: &BotEvent) -> usize {
    let texts: usize = event.text.iter().chain(&event.blocks).map(String::len).sum();
    let control = if event.control.is_some() { Control::MAX_BYTES } else { 0 };
    OVERHEAD + texts + control + event.about.as_ref().map_or(0, show::size)
}
