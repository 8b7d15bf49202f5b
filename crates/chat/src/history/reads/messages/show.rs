//! Turns the entries of a page into its reply: ids become names, and a page that is too long is cut.

use std::collections::BTreeMap;

use papo_protocol::Record;
use papo_protocol::clock::timestamp;
use papo_protocol::log::{Entry, Index, NameKind, Text};
use papo_protocol::operation::{Field, Operation, SetControls};
use papo_protocol::operation::{SetAnnouncements, TieGroup};
use papo_protocol::query::{ChannelEvent, LastReply, LinkPreview, MessagePage, PAGE_BYTES, PresentMessage};

use super::find::{Found, Item, MAX_EVENTS, Side, Stored};
use crate::messages::reactions;
use crate::views::TAKEN_BACK;
use crate::{ChatState, calls, channels, handles, preferences, records};

/// Upper bound for the keys, numbers and times of one message, in bytes.
const OVERHEAD: usize = 384;

pub(super) fn page(
    chat: &ChatState,
    user: Index,
    found: Found,
    all_events: bool,
    find_mentions: &dyn Fn(&mut Record),
) -> MessagePage {
    let Found { conversation, older, newer, is_forwards, root, linked, following } = found;
    let show = |stored: &Stored| detailed(chat, stored, find_mentions);
    let sides = usize::from(!older.items.is_empty()) + usize::from(!newer.items.is_empty());
    let [older, newer] =
        [older, newer].map(|side| Shown::of(chat, &side, PAGE_BYTES / sides.max(1), all_events, &show));
    let (channel, with) = channels::conversation_keys(chat, conversation);
    MessagePage {
        channel,
        title: chat.channels.conversation_title(conversation),
        with,
        messages: older.messages.into_iter().rev().chain(newer.messages).collect(),
        root: root.as_ref().and_then(show),
        events: older.events.into_iter().rev().chain(newer.events).collect(),
        events_omitted: older.omits_events || newer.omits_events,
        older: older.more,
        newer: newer.more,
        more: if is_forwards { newer.more } else { older.more },
        found: linked,
        following: following.unwrap_or_else(|| preferences::follows_all_threads(chat, user, conversation)),
        may: channels::rights(chat, user, conversation),
    }
}

/// What fits of one side of a page, the nearest first.
#[derive(Default)]
struct Shown {
    messages: Vec<PresentMessage>,
    events: Vec<ChannelEvent>,
    more: bool,
    omits_events: bool,
}

impl Shown {
    /// Messages may take `budget` bytes, and events half as many besides.
    fn of(
        chat: &ChatState,
        side: &Side,
        budget: usize,
        all_events: bool,
        show: &dyn Fn(&Stored) -> Option<PresentMessage>,
    ) -> Self {
        let mut shown = Self { more: side.more, ..Self::default() };
        let (mut message_bytes, mut event_bytes, mut at_last_message) = (0, 0, None);
        for item in &side.items {
            match item {
                Item::Message(stored) => {
                    let Some(message) = show(stored) else { continue };
                    message_bytes += size(&message);
                    if message_bytes > budget && !shown.messages.is_empty() {
                        shown.more = true;
                        break;
                    }
                    shown.messages.push(message);
                    at_last_message = Some((shown.events.len(), shown.omits_events));
                }
                Item::Event(entry) => {
                    let Some(event) = event(chat, entry) else { continue };
                    event_bytes += event_size(&event);
                    if shown.events.len() < MAX_EVENTS && event_bytes <= budget / 2 {
                        shown.events.push(event);
                    } else if all_events {
                        shown.more = true;
                        break;
                    } else {
                        shown.omits_events = true;
                    }
                }
            }
        }
        // Events beyond the last message belong to the next page.
        if let Some((events, omits_events)) = at_last_message.filter(|_| shown.more) {
            shown.events.truncate(events);
            shown.omits_events = omits_events;
        }
        shown
    }
}

/// A message with all that is shown beside it, except its lost files, which only the servidor knows.
pub(crate) fn detailed(
    chat: &ChatState,
    stored: &Stored,
    find_mentions: &dyn Fn(&mut Record),
) -> Option<PresentMessage> {
    let plain = message(chat, stored, find_mentions)?;
    let repliers = stored.repliers.iter().map(|user| chat.accounts.user_names().display(*user).to_owned());
    let controls = stored.controls();
    Some(PresentMessage {
        preview: stored.details.iter().find_map(LinkPreview::of),
        controls: controls.map(SetControls::parsed).unwrap_or_default(),
        caption: controls.and_then(|set| set.caption.as_ref()).and_then(Text::as_str).map(str::to_owned),
        layout: controls.and_then(SetControls::parsed_layout),
        continues: chat.messages.first_part_of(plain.index),
        repliers: Some(repliers.collect()),
        former_handles: stored
            .mentions()
            .map(|logged| handles::former_handles_in(chat, logged))
            .unwrap_or_default(),
        call_state: calls::call_summary(chat, plain.index, &stored.details),
        thread_title: stored.details.iter().find_map(|entry| {
            let Operation::SetThreadTitle(set) = entry.payload.operation()? else { return None };
            set.title.as_ref()?.as_str().map(str::to_owned)
        }),
        ..plain
    })
}

/// A message without what is shown beside it.
pub(crate) fn message(
    chat: &ChatState,
    stored: &Stored,
    find_mentions: &dyn Fn(&mut Record),
) -> Option<PresentMessage> {
    let mut record = records::record(chat, &stored.entry)?;
    let posted = chat.cluster.context_of(&stored.entry);
    let is_quiet = record.operation.extensions().is_some_and(|extensions| extensions.quiet);
    if !posted.is_tracked && !is_quiet && stored.mentions().is_some_and(|logged| logged.0.is_empty()) {
        find_mentions(&mut record);
    }
    let edit = stored.last_edit.as_ref().and_then(|edit| records::record(chat, edit));
    let (mentions, mentions_all) = match (&edit, record.text()) {
        (_, None) => (&[][..], false),
        (Some(Record { operation: Operation::EditMessage(edit), .. }), _) => {
            (&edit.mentions.0[..], edit.mentions_all.0)
        }
        _ => record.operation.extensions().map(|it| (&it.mentions.0[..], it.mentions_all.0))?,
    };
    let mut mentions: Vec<_> = mentions.iter().map(|user| user.display().to_owned()).collect();
    if let Some((text, logged)) = record.text().zip(stored.mentions()) {
        mentions.extend(handles::words_of_former_handles(chat, text, logged));
    }
    for (user, _) in stored.newcomers.iter().filter(|(user, _)| chat.accounts.user_names().has(*user)) {
        let name = chat.accounts.user_names().display(*user).to_owned();
        if !mentions.contains(&name) {
            mentions.push(name);
        }
    }
    let mut reactions: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for row in stored.reactions.iter().filter(|row| row.value != TAKEN_BACK) {
        reactions
            .entry(row.emoji.clone()?)
            .or_default()
            .push(chat.accounts.user_names().display(row.value).to_owned());
    }
    // The import of another chat gives a pin the author and the time of its message, for lack of the true ones.
    let pin = stored.pin.as_ref().map(|pin| chat.cluster.context_of(pin));
    let pin = pin.filter(|pin| posted.is_tracked || (pin.author, pin.time) != (posted.author, posted.time));
    Some(PresentMessage {
        index: record.index,
        message: record.text().map(str::to_owned),
        text_lost: stored.is_text_lost,
        timestamp: timestamp::format(record.time),
        link: record.link(),
        edited: edit.as_ref().map(|edit| timestamp::format(edit.time)),
        reply_to: record.thread(),
        also_to_channel: record.operation.extensions()?.also_to_channel,
        mentions,
        mentions_all,
        bot: record.operation.extensions()?.bot,
        quiet: is_quiet,
        color: record.operation.extensions()?.color,
        files: record.files().cloned().collect(),
        reactions,
        reaction_groups: reactions::groups(&stored.reactions),
        replies: stored.replies,
        last_reply: stored.last_reply.as_ref().map(|reply| LastReply {
            index: reply.index,
            user: chat.accounts.user_names().display(reply.author.id(reply.index)).to_owned(),
            timestamp: timestamp::format(reply.first_written().0),
        }),
        pinned: stored.pin.is_some(),
        pinned_by: pin.map(|pin| chat.accounts.user_names().display(pin.author).to_owned()),
        pinned_at: pin.map(|pin| timestamp::format(pin.time)),
        user: record.from,
        request_id: record.request_id,
        ..PresentMessage::default()
    })
}

/// An upper bound for its bytes in a reply.
pub(crate) fn size(message: &PresentMessage) -> usize {
    let reactions = message.reactions.iter().flat_map(|(emoji, users)| users.iter().chain([emoji]));
    let texts = reactions.chain(&message.mentions).chain(&message.message).chain([&message.user]);
    let files = message.files.iter().map(|file| OVERHEAD + file.name.len());
    let acts = message
        .last_reply
        .iter()
        .map(|reply| &reply.user)
        .chain(&message.pinned_by)
        .map(|user| OVERHEAD / 4 + user.len());
    let groups = message.reactions.keys().map(|emoji| OVERHEAD / 8 + 2 * emoji.len());
    OVERHEAD
        + files.chain(acts).chain(groups).sum::<usize>()
        + texts.map(|text| text.len() + 3).sum::<usize>()
        + size_of_details(message)
}

fn size_of_details(message: &PresentMessage) -> usize {
    let PresentMessage {
        preview,
        controls,
        caption,
        layout,
        repliers,
        former_handles,
        excerpts,
        thread_title,
        call_state,
        ..
    } = message;
    let details =
        (preview, controls, caption, layout, repliers, former_handles, excerpts, thread_title, call_state);
    // JSON is no shorter than the encoding of the wire.
    serde_json::to_vec(&details).map_or(0, |json| json.len())
}

fn event_size(event: &ChannelEvent) -> usize {
    OVERHEAD / 2 + event.by.len() + event.details.values().map(String::len).sum::<usize>()
}

fn event(chat: &ChatState, entry: &Entry) -> Option<ChannelEvent> {
    let Record { index, time, from, mut operation, .. } = records::record(chat, entry)?;
    // A login is shown in the default channels that it joined, and a change of groups in those that it has filled.
    let is_join = matches!(
        operation,
        Operation::Login(_) | Operation::SsoEmail(_) | Operation::SsoGroups(_) | Operation::SetGroupMember(_)
    );
    let by =
        if let Operation::SetGroupMember(set) = &operation { set.user.display().to_owned() } else { from };
    let has_details = !is_join && !matches!(operation, Operation::SetAnnouncements(_));
    let service = if is_join { "join" } else { operation.wire_name() }.to_owned();
    let days = match &operation {
        Operation::SetRetention(setting) => Some(("days".to_owned(), setting.days.to_string())),
        Operation::SetAnnouncements(SetAnnouncements { remove: true, .. })
        | Operation::TieGroup(TieGroup { remove: true, .. }) => Some(("remove".to_owned(), true.to_string())),
        _ => None,
    };
    let details =
        operation.fields_mut().into_iter().filter(|_| has_details).filter_map(|field| match field {
            Field::ExistingName(NameKind::User, key, user) => {
                Some((key.to_owned(), user.display().to_owned()))
            }
            Field::Text(key, text) => Some((key.to_owned(), text.as_str()?.to_owned())),
            _ => None,
        });
    Some(ChannelEvent {
        index,
        timestamp: timestamp::format(time),
        service,
        by,
        details: details.chain(days).collect(),
    })
}
