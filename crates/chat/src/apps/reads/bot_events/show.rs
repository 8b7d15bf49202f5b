//! Turns the entries of a bot's events into a reply.

use std::collections::BTreeSet;

use papo_protocol::clock::timestamp;
use papo_protocol::log::{Entry, Index, Name, NameKind, Text};
use papo_protocol::query::{
    BotEvent, BotEventKind as Kind, BotEventPage, PAGE_BYTES, PresentMessage, ThreadRoot,
};
use papo_protocol::{Control, ConversationId, Operation, Record};

use super::find::{Event, Found};
use crate::apps::ids::lasting_ids;
use crate::apps::reads::interaction_details::interaction_details;
use crate::history::reads::messages::find::Stored;
use crate::history::reads::messages::show;
use crate::{ChatState, apps, channels};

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
    for found in found.events.iter().filter(|event| event.is_for(chat, bot)) {
        if bytes > PAGE_BYTES && page.events.last().is_some_and(|last| last.index < found.entry.index) {
            page.upto = found.entry.index - 1;
            page.more = true;
            break;
        }
        let Some(event) = event(chat, bot, found, find_mentions) else { continue };
        if let Some(ConversationId::Channel(channel)) = found.conversation {
            channels.insert(channel);
        }
        channels.extend(found.context(chat, bot));
        bytes += size(&event);
        page.events.push(event);
    }
    page.has_settings = chat.apps.bot_settings(bot).is_some();
    page.subscribed = chat.apps.named_subscriptions(bot).is_some();
    let last = page.events.last().map_or(0, |event| event.index);
    page.passed = found.passed.filter(|passed| last < *passed && *passed <= page.upto);
    let names: BTreeSet<_> = page.events.iter().flat_map(names).collect();
    let find =
        |name: &String| chat.accounts.user_names().find(&Name { display: name.clone(), key: name.clone() });
    page.ids = lasting_ids(chat, bot, &names.into_iter().filter_map(find).collect(), &channels);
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
        subscriptions: found.subscriptions.iter().map(ToString::to_string).collect(),
        gone: id_of_gone(chat, bot, found),
        context: found
            .context(chat, bot)
            .map(|channel| chat.channels.channel_names().display(channel).to_owned()),
        index: entry.index,
        timestamp: timestamp::format(entry.time),
        user: chat.accounts.user_names().display(found.user).to_owned(),
        ..BotEvent::default()
    };
    // In mode `open`, the sender of a private message need not have registered.
    let is_readable =
        |it: &ConversationId| matches!(it, ConversationId::User(_)) || channels::may_open(chat, bot, *it);
    match found.conversation.filter(is_readable) {
        Some(conversation) => {
            (event.channel, event.with) = channels::conversation_keys(chat, conversation);
            event.about = found.message.as_ref().and_then(|stored| message(chat, stored, find_mentions));
            let whole_root = found.whole_root.as_ref();
            event.thread = found.root.as_ref().map(|root| ThreadRoot {
                message: whole_root.and_then(|root| message(chat, root, find_mentions)),
                blocks: whole_root.and_then(Stored::source).map(str::to_owned),
                ..thread(chat, root)
            });
            if let Some(stored) = &found.message {
                event.hook = chat.accounts.is_hook(stored.entry.author.id(stored.entry.index));
                event.blocks = stored.source().map(str::to_owned);
            }
        }
        None if found.message.is_some() => return None,
        None => {}
    }
    if matches!(kind, Kind::RunCommand | Kind::Press) {
        let interaction =
            chat.apps.interaction_for(bot, entry.index).ok().filter(|_| chat.apps.is_waiting(entry.index))?;
        // Whoever has been deactivated meanwhile must not act any more.
        if chat.accounts.is_removed(interaction.user) {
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
        Operation::SetSubject(set) => {
            event.text = chat.channels.subject(set.channel.id(0)).map(str::to_owned);
        }
        Operation::RenameChannel(rename) => event.name = rename.title.as_str().map(str::to_owned),
        Operation::AddEmoji(emoji) => {
            event.name = Some(emoji.name.as_str()?.to_owned());
            event.file = Some(emoji.file);
        }
        Operation::RunCommand(command) => {
            event.name = Some(command.name.clone());
            event.text = Some(command.text.as_ref().map_or(Some(""), Text::as_str)?.to_owned());
            let escaped = event.text.as_ref().filter(|_| chat.apps.escapes_command(bot, &command.name));
            event.named = escaped.map(|text| apps::named_in_command(chat, found.user, text));
        }
        Operation::Press(press) => {
            event.control = Some(serde_json::from_str(press.control.as_ref()?.as_str()?).ok()?);
            event.ephemeral = press.ephemeral;
            event.menus =
                press.menus.as_ref().and_then(Text::as_str).map(Control::parse_all).unwrap_or_default();
        }
        Operation::Interact(request) => {
            let details = interaction_details(chat, found.user, request, found.controls.as_ref())?;
            event.interaction = Some(Box::new(details));
            event.ephemeral = request.ephemeral;
            match &request.control {
                Some(control) => event.control = Some(serde_json::from_str(control.as_str()?).ok()?),
                None => event.service = Kind::Interact,
            }
        }
        // `find` has chosen the operations, and the others among them have no keys of their own.
        _ => {}
    }
    Some(event)
}

fn message(chat: &ChatState, stored: &Stored, find_mentions: &dyn Fn(&mut Record)) -> Option<PresentMessage> {
    let repliers = stored.repliers.iter().map(|user| chat.accounts.user_names().display(*user).to_owned());
    let repliers = (!stored.repliers.is_empty()).then(|| repliers.collect());
    Some(PresentMessage { repliers, ..show::message(chat, stored, find_mentions)? })
}

fn id_of_gone(chat: &ChatState, bot: Index, event: &Event) -> Option<String> {
    match (event.kind, event.conversation) {
        (Kind::ChannelDeleted | Kind::ChannelLost, Some(channel @ ConversationId::Channel(id)))
            if !channels::may_open(chat, bot, channel) =>
        {
            chat.apps.lasting_id(NameKind::Channel, id)
        }
        (Kind::PersonChanged, _) if chat.accounts.user_names().is_deleted(event.user) => {
            chat.apps.lasting_id(NameKind::User, event.user)
        }
        _ => None,
    }
}

fn author(chat: &ChatState, entry: &Entry) -> String {
    chat.accounts.user_names().display(entry.author.id(entry.index)).to_owned()
}

fn thread(chat: &ChatState, root: &Entry) -> ThreadRoot {
    let (time, clock) = root.first_written();
    ThreadRoot {
        index: root.index,
        link: Record::link_at(time, clock),
        user: author(chat, root),
        message: None,
        blocks: None,
    }
}

fn messages(event: &BotEvent) -> impl Iterator<Item = &PresentMessage> {
    event.about.iter().chain(event.thread.iter().filter_map(|root| root.message.as_ref()))
}

fn names(event: &BotEvent) -> impl Iterator<Item = &String> {
    let in_message = messages(event).flat_map(|message| {
        let others = message.reactions.values().chain(&message.repliers).flatten();
        message.mentions.iter().chain([&message.user]).chain(others)
    });
    let in_thread = event.thread.iter().map(|root| &root.user);
    [&event.user].into_iter().chain(&event.with).chain(&event.by).chain(in_message).chain(in_thread)
}

fn size(event: &BotEvent) -> usize {
    let of_root = event.thread.iter().flat_map(|root| &root.blocks);
    let texts: usize = event.text.iter().chain(&event.blocks).chain(of_root).map(String::len).sum();
    let control = if event.control.is_some() { Control::MAX_BYTES } else { 0 };
    let details = event.interaction.as_ref().and_then(|details| serde_json::to_vec(details).ok());
    OVERHEAD
        + details.map_or(0, |json| json.len())
        + texts
        + control
        + messages(event).map(show::size).sum::<usize>()
}
