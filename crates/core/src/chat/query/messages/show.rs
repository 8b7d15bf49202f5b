//! Turns the entries of a page into its reply: ids become names, and a page that is too long is cut.

use std::collections::BTreeMap;

use super::find::{Found, Item, Side, Stored};
use super::{ChannelEvent, MessagePage, PresentMessage};
use crate::chat::operation::{Field, Operation};
use crate::chat::query::PAGE_BYTES;
use crate::chat::{ChatState, Record};
use crate::clock::timestamp;
use crate::log::{Entry, Index, NameKind};

/// Upper bound for the keys, numbers and times of one message, in bytes.
const OVERHEAD: usize = 384;

pub(super) fn page(chat: &ChatState, user: Index, found: Found, find_mentions: &dyn Fn(&mut Record)) -> MessagePage {
    let Found { conversation, older, newer, is_forwards, root, linked } = found;
    let show = |stored: &Stored| message(chat, stored, find_mentions);
    let sides = usize::from(!older.items.is_empty()) + usize::from(!newer.items.is_empty());
    let side = |Side { items, mut more }: Side| {
        let (mut messages, mut events, mut bytes, mut nearer_events) = (Vec::new(), Vec::new(), 0, None);
        for item in &items {
            let (message, event) = match item {
                Item::Message(stored) => (show(stored), None),
                Item::Event(entry) => (None, event(chat, entry)),
            };
            let is_first = bytes == 0;
            bytes += message.as_ref().map_or(0, size) + event.as_ref().map_or(0, event_size);
            if bytes > PAGE_BYTES / sides && !is_first {
                more = true;
                break;
            }
            nearer_events = message.is_some().then_some(events.len()).or(nearer_events);
            messages.extend(message);
            events.extend(event);
        }
        // Events beyond the last message of a side belong to the next page.
        events.truncate(nearer_events.filter(|_| more).unwrap_or(usize::MAX));
        (messages, events, more)
    };
    let (older_messages, older_events, older) = side(older);
    let (newer_messages, newer_events, newer) = side(newer);
    let (channel, with) = chat.conversation_keys(conversation);
    MessagePage {
        channel,
        title: chat.conversation_title(conversation),
        with,
        messages: older_messages.into_iter().rev().chain(newer_messages).collect(),
        root: root.as_ref().and_then(show),
        events: older_events.into_iter().rev().chain(newer_events).collect(),
        older,
        newer,
        more: if is_forwards { newer } else { older },
        found: linked,
        may: chat.rights(user, conversation),
    }
}

pub(in crate::chat::query) fn message(
    chat: &ChatState,
    stored: &Stored,
    find_mentions: &dyn Fn(&mut Record),
) -> Option<PresentMessage> {
    let mut record = chat.record(&stored.entry)?;
    if !chat.context_of(&stored.entry).is_tracked {
        find_mentions(&mut record);
    }
    let edit = stored.last_edit.as_ref().and_then(|edit| chat.record(edit));
    let (mentions, mentions_all) = match (&edit, record.text()) {
        (_, None) => (&[][..], false),
        (Some(Record { operation: Operation::EditMessage(edit), .. }), _) => (&edit.mentions.0[..], edit.mentions_all.0),
        _ => record.operation.extensions().map(|it| (&it.mentions.0[..], it.mentions_all.0))?,
    };
    let mut reactions: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for row in &stored.reactions {
        reactions.entry(row.emoji.clone()?).or_default().push(chat.users.display(row.value).to_owned());
    }
    Some(PresentMessage {
        index: record.index,
        message: record.text().map(str::to_owned),
        timestamp: timestamp::format(record.time),
        link: record.link(),
        edited: edit.as_ref().map(|edit| timestamp::format(edit.time)),
        reply_to: record.thread(),
        mentions: mentions.iter().map(|user| user.display().to_owned()).collect(),
        mentions_all,
        bot: record.operation.extensions()?.bot,
        color: record.operation.extensions()?.color,
        files: record.files().cloned().collect(),
        reactions,
        replies: stored.replies,
        pinned: stored.is_pinned,
        user: record.from,
        request_id: record.request_id,
    })
}

pub(in crate::chat::query) fn size(message: &PresentMessage) -> usize {
    let reactions = message.reactions.iter().flat_map(|(emoji, users)| users.iter().chain([emoji]));
    let texts = reactions.chain(&message.mentions).chain(&message.message).chain([&message.user]);
    let files = message.files.iter().map(|file| OVERHEAD + file.name.len());
    OVERHEAD + files.sum::<usize>() + texts.map(|text| text.len() + 3).sum::<usize>()
}

fn event_size(event: &ChannelEvent) -> usize {
    OVERHEAD / 2 + event.by.len() + event.details.values().map(String::len).sum::<usize>()
}

fn event(chat: &ChatState, entry: &Entry) -> Option<ChannelEvent> {
    let Record { index, time, from, mut operation, .. } = chat.record(entry)?;
    // A login is shown in the default channels that it joined.
    let service = if matches!(operation, Operation::Login(_)) { "join" } else { operation.wire_name() }.to_owned();
    let days = match &operation {
        Operation::SetRetention(setting) => Some(("days".to_owned(), setting.days.to_string())),
        _ => None,
    };
    let details = operation.fields_mut().into_iter().filter_map(|field| match field {
        Field::ExistingName(NameKind::User, key, user) => Some((key.to_owned(), user.display().to_owned())),
        Field::Text(key, text) => Some((key.to_owned(), text.as_str()?.to_owned())),
        _ => None,
    });
    Some(ChannelEvent { index, timestamp: timestamp::format(time), service, by: from, details: details.chain(days).collect() })
}
