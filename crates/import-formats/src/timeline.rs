//! Keeps the messages between reading and importing, and gives them their order and their ids.

use std::collections::{HashMap, HashSet};
use std::io;
use std::ops::ControlFlow;

use papo_markup::write;
use papo_protocol::clock::WallTime;
use serde::{Deserialize, Serialize};

use crate::builder::append;
use crate::sorter::{Key, Sorted};
use crate::{
    Contents, ConversationId, File, Format, Link, Location, Message, MessageId, Naming, Notes, Person,
    PersonId, text,
};

/// The messages to which links may lead, by their conversations and their times in microseconds.
pub(crate) type Linked = HashSet<(ConversationId, u64)>;

/// A [`Message`] whose text has slots for names.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Draft {
    pub(crate) author: PersonId,
    /// The name under which a program has posted it.
    pub(crate) alias: Option<String>,
    pub(crate) text: String,
    /// The text as it was typed, if the export is from Papo.
    pub(crate) typed: Option<String>,
    pub(crate) is_deleted: bool,
    pub(crate) color: Option<String>,
    pub(crate) root: Option<Root>,
    pub(crate) has_replies: bool,
    pub(crate) also_to_channel: bool,
    pub(crate) is_pinned: bool,
    pub(crate) reactions: Vec<(PersonId, String)>,
    pub(crate) files: Vec<DraftFile>,
}

/// Refers to a message before it has its id. In Slack, the time is enough.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub(crate) struct Root {
    pub(crate) micros: u64,
    pub(crate) author: PersonId,
    /// How many messages were read before it.
    pub(crate) number: u64,
}

/// A [`File`] that can be written to the disk.
#[derive(Serialize, Deserialize)]
pub(crate) struct DraftFile {
    pub(crate) key: String,
    pub(crate) name: String,
    pub(crate) bytes: Bytes,
}

#[derive(Serialize, Deserialize)]
pub(crate) enum Bytes {
    Packed(String, u64),
    Linked(String, Option<u64>),
    Deleted,
    Hidden,
    Denied,
    Canvas,
    Absent,
}

impl From<DraftFile> for File {
    fn from(DraftFile { key, name, bytes }: DraftFile) -> Self {
        let missing = |why| (Location::Missing(why), None);
        let (location, size) = match bytes {
            Bytes::Packed(path, size) => (Location::Packed(path), Some(size)),
            Bytes::Linked(link, size) => (Location::Linked(Link(link)), size),
            Bytes::Deleted => missing("deleted in Slack"),
            Bytes::Hidden => missing("hidden by the limit of Slack's free plan"),
            Bytes::Denied => missing("Slack denies access"),
            Bytes::Canvas => missing("canvases and lists, which only Slack can show"),
            Bytes::Absent => missing("not in the export"),
        };
        Self { key, name, size, location }
    }
}

impl Draft {
    pub(crate) fn key(&self, format: Format, micros: u64, conversation: ConversationId, number: u64) -> Key {
        let rank = match format {
            // Of several copies the first is kept, so that is the fullest.
            Format::Slack => {
                !((self.reactions.len() + self.files.len() + usize::from(self.root.is_some())) as u64)
            }
            Format::Mattermost => u64::from(self.root.is_some()) << 32 | self.author as u64,
        };
        [micros, conversation as u64, rank, number]
    }
}

pub(crate) const fn wall_time(micros: u64) -> WallTime {
    WallTime::from_nanos(micros.cast_signed().saturating_mul(1000))
}

/// Chats remember this key, so it must never change.
pub(crate) fn slack_id(micros: u64) -> MessageId {
    MessageId { time: wall_time(micros), key: format!("{}.{:06}", micros / 1_000_000, micros % 1_000_000) }
}

pub(crate) fn is_called(person: &Person, name: &str) -> bool {
    person.display_name.iter().chain([&person.name]).any(|own| own.eq_ignore_ascii_case(name))
}

/// Returns how many equal messages came right before each one.
fn occurrences(format: Format) -> impl FnMut(Key) -> u64 {
    let (mut previous, mut count) = (None, 0);
    move |[micros, conversation, rank, _]| {
        let this = (micros, conversation, (format == Format::Mattermost).then_some(rank));
        count = if previous.replace(this) == Some(this) { count + 1 } else { 0 };
        count
    }
}

/// Fills in the numbers and times that follow from the messages, and finds those at the times that links name.
pub(crate) fn count(
    sorted: &Sorted,
    linked_micros: &HashSet<u64>,
    contents: &mut Contents,
    notes: &mut Notes,
) -> io::Result<Linked> {
    let mut linked = Linked::new();
    let (mut occurrence, mut oldest) = (occurrences(contents.format), None);
    sorted.each(|key @ [micros, conversation, ..], _| {
        if linked_micros.contains(&micros) {
            linked.insert((conversation as usize, micros));
        }
        let (conversation, time) =
            (&mut contents.conversations[conversation as usize], Some(wall_time(micros)));
        if occurrence(key) > 0 && contents.format == Format::Slack {
            notes.left_out.add("further copies of a message", &conversation.name);
        } else {
            (conversation.messages, conversation.created) =
                (conversation.messages + 1, conversation.created.or(time));
            conversation.newest = time;
            (contents.messages, contents.newest, oldest) = (contents.messages + 1, time, oldest.or(time));
        }
        Ok(ControlFlow::Continue(()))
    })?;
    contents.conversations.iter_mut().for_each(|it| it.created = it.created.or(oldest));
    Ok(linked)
}

pub(crate) fn each(
    sorted: &Sorted,
    contents: &Contents,
    naming: &Naming,
    notes: &mut Notes,
    visit: &mut dyn FnMut(Message) -> ControlFlow<()>,
) -> io::Result<()> {
    // Chats remember these keys, so they must never change.
    let id = |micros: u64, author: PersonId, kind: &str, occurrence: u64| match contents.format {
        Format::Slack => slack_id(micros),
        Format::Mattermost => MessageId {
            time: wall_time(micros),
            key: format!("{} {kind} {occurrence}", contents.people[author].name),
        },
    };
    let (mut occurrence, mut later_roots) = (occurrences(contents.format), HashMap::new());
    sorted.each(|key @ [micros, conversation, _, number], bytes| {
        let mut draft: Draft = rmp_serde::from_slice(bytes).map_err(|_| io::ErrorKind::InvalidData)?;
        let occurrence = occurrence(key);
        if occurrence > 0 && contents.format == Format::Slack {
            return Ok(ControlFlow::Continue(()));
        }
        if occurrence > 0 && draft.has_replies {
            later_roots.insert(number, occurrence);
        }
        let author = &contents.people[draft.author];
        if let Some(alias) = draft.alias.filter(|it| !is_called(author, it)) {
            notes.changed.add("messages under another name, which now stands above the text", &author.name);
            let text = std::mem::replace(&mut draft.text, write::emphasis("**", &write::plain(&alias)));
            append(&mut draft.text, &text);
        }
        let typed = draft
            .typed
            .filter(|typed| !typed.trim().is_empty() && text::keeps_names(&draft.text, contents, naming));
        let root =
            |it: Root| id(it.micros, it.author, "post", later_roots.get(&it.number).copied().unwrap_or(0));
        Ok(visit(Message {
            id: id(micros, draft.author, if draft.root.is_some() { "reply" } else { "post" }, occurrence),
            conversation: conversation as usize,
            author: draft.author,
            mentioned: text::mentioned(&draft.text),
            text: typed.unwrap_or_else(|| text::fill(draft.text, naming)),
            is_deleted: draft.is_deleted,
            color: draft.color,
            root: draft.root.map(root),
            also_to_channel: draft.also_to_channel,
            is_pinned: draft.is_pinned,
            reactions: draft.reactions,
            files: draft.files.into_iter().map(File::from).collect(),
        }))
    })
}
