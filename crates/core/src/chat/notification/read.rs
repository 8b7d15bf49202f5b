//! What notifications need from the views.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use super::rules::{Candidate, Message};
use crate::chat::views::{List, Tables, present, was_accepted};
use crate::chat::{ConversationId, Operation, Timeline};
use crate::clock::WallTime;
use crate::log::{Entry, Index, Payload};

/// The most entries in one batch.
const BATCH: Index = 512;

/// A read for the thread that has the views.
#[derive(Debug)]
pub struct NotifierRead(pub(super) Read);

#[derive(Debug)]
pub(super) enum Read {
    /// The messages after an index and since a time, up to the first entry that is too early to push.
    Messages { after: Index, since: WallTime, early: Range<WallTime> },
    /// The candidates that are unread by the markers in the log, each with the present text.
    Unread { progress: Progress, candidates: Vec<Candidate> },
}

/// The result of a [`NotifierRead`].
#[derive(Debug)]
pub struct NotifierReadDone {
    pub(super) progress: Progress,
    pub(super) found: Found,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Progress {
    /// The last entry of the batch.
    pub(super) upto: Index,
    /// Whether the batch is full.
    pub(super) has_more: bool,
}

#[derive(Debug)]
pub(super) enum Found {
    Messages(Vec<Message>),
    Unread(Vec<(Candidate, Arc<str>)>),
}

impl NotifierRead {
    /// Reads the views.
    pub fn run(self, tables: &dyn Tables) -> NotifierReadDone {
        match self.0 {
            Read::Messages { after, since, early } => {
                let start = last_before(tables, after, since);
                let (mut upto, mut messages) = (start, Vec::new());
                for index in start + 1..=tables.applied().min(start + BATCH) {
                    let entry = tables.entry(index);
                    if entry.as_ref().is_some_and(|entry| early.contains(&entry.time)) {
                        break;
                    }
                    messages.extend(entry.and_then(|entry| message(tables, &entry)));
                    upto = index;
                }
                let progress = Progress { upto, has_more: upto == start + BATCH };
                NotifierReadDone { progress, found: Found::Messages(messages) }
            }
            Read::Unread { progress, candidates } => {
                let mut texts = BTreeMap::new();
                let unread = candidates.into_iter().filter(|it| is_unread(tables, it)).filter_map(|it| {
                    let text = texts.entry(it.index).or_insert_with(|| text(tables, it.index));
                    Some((it, text.clone()?))
                });
                NotifierReadDone { progress, found: Found::Unread(unread.collect()) }
            }
        }
    }
}

/// The last entry that was written before `since`, but at least `low`. Times never decrease along the log.
fn last_before(tables: &dyn Tables, mut low: Index, since: WallTime) -> Index {
    let is_old = |index| tables.entry(index).is_some_and(|entry| entry.time < since);
    let mut high = if is_old(low + 1) { tables.applied() } else { low };
    while low < high {
        let middle = high - (high - low) / 2;
        if is_old(middle) { low = middle } else { high = middle - 1 }
    }
    low
}

/// The message in an entry, as it is now; `None` if there is none, or it is imported, refused or deleted.
fn message(tables: &dyn Tables, entry: &Entry) -> Option<Message> {
    let Payload::Chat(operation) = &entry.payload else { return None };
    let (index, author) = (entry.index, entry.author.id(entry.index));
    let extensions = operation.extensions().filter(|_| was_accepted(tables, entry))?;
    let edit = match tables.get(List::Revisions, index) {
        Some(0) => return None,
        edit => edit.and_then(|edit| tables.entry(edit)),
    };
    let (mentions, mentions_all) = match edit.as_ref().and_then(|edit| edit.payload.operation()) {
        Some(Operation::EditMessage(edit)) => (&edit.mentions, edit.mentions_all.0),
        _ => (&extensions.mentions, extensions.mentions_all.0),
    };
    let mut called: Vec<Index> = mentions.0.iter().map(|user| user.id(0)).collect();
    if extensions.reply_to.is_some() {
        called.extend(tables.all(List::Notified(index)).iter().map(|follower| follower.index));
    }
    called.sort_unstable();
    let timeline = Timeline::between(author, operation.handler().conversation()?.id(index));
    Some(Message { index, author, timeline, thread: extensions.reply_to, called, calls_all: mentions_all })
}

fn is_unread(tables: &dyn Tables, &Candidate { user, conversation, thread, index, .. }: &Candidate) -> bool {
    let joined = match conversation {
        ConversationId::Channel(channel) => tables.get(List::Joined(user), channel),
        ConversationId::User(_) => None,
    };
    tables.get(List::Markers(user, conversation), thread.unwrap_or(0)).max(joined) < Some(index)
}

fn text(tables: &dyn Tables, index: Index) -> Option<Arc<str>> {
    let mut entry = tables.entry(index)?;
    present(tables, &mut entry);
    Some(entry.payload.operation()?.text()?.as_str()?.into())
}
