//! What notifications need from the views.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use papo_protocol::clock::WallTime;
use papo_protocol::log::{Entry, Index};
use papo_protocol::{Operation, Timeline};

use super::requested::RequestedPush;
use super::rules::{Candidate, Message};
use crate::views::following::{SharedAudience, Watchers};
use crate::views::rosters::is_roster;
use crate::views::{self, Call, List, Row, Tables, follows, is_ticked, present, was_accepted};

/// The most entries in one batch.
const BATCH: Index = 512;

/// A read for the thread that has the views.
#[derive(Debug)]
pub struct NotifierRead(pub(super) Read);

#[derive(Debug)]
pub(super) enum Read {
    /// The messages after an index and since a time, up to the first entry that is too early to push.
    Messages { after: Index, since: WallTime, early: Range<WallTime> },
    /// The candidates that are unread by the markers in the log, each with its message as it is now.
    Unread { progress: Progress, candidates: Vec<Candidate> },
    /// The messages of these reminders.
    Reminders { progress: Progress, reminders: Vec<DueReminder> },
}

/// A reminder that is to be pushed.
#[derive(Clone, Copy, Debug)]
pub struct DueReminder {
    pub(super) user: Index,
    pub(super) message: Index,
    /// The entry by which it appeared.
    pub(super) at: Index,
}

impl DueReminder {
    /// The user's reminder of a message, which appeared by the entry `at`.
    pub fn new(user: Index, message: Index, at: Index) -> Self {
        Self { user, message, at }
    }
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
    Messages(Vec<Message>, Vec<RequestedPush>),
    Unread(Vec<(Candidate, Arc<Entry>)>),
    Reminders(Vec<Option<Entry>>),
}

impl NotifierRead {
    /// Reads the views.
    pub fn run(self, tables: &dyn Tables) -> NotifierReadDone {
        match self.0 {
            Read::Messages { after, since, early } => {
                let start = last_before(tables, after, since);
                let (mut upto, mut messages, mut audiences) = (start, Vec::new(), Audiences::default());
                let mut requested = Vec::new();
                for index in start + 1..=tables.applied().min(start + BATCH) {
                    let entry = tables.entry(index);
                    if entry.as_ref().is_some_and(|entry| early.contains(&entry.time)) {
                        break;
                    }
                    requested.extend(entry.as_ref().and_then(|entry| RequestedPush::read(tables, entry)));
                    messages.extend(entry.and_then(|entry| message(tables, &entry, &mut audiences)));
                    upto = index;
                }
                let progress = Progress { upto, has_more: upto == start + BATCH };
                NotifierReadDone { progress, found: Found::Messages(messages, requested) }
            }
            Read::Reminders { progress, reminders } => {
                let messages = reminders.iter().map(|reminder| present_entry(tables, reminder.message));
                NotifierReadDone { progress, found: Found::Reminders(messages.collect()) }
            }
            Read::Unread { progress, candidates } => {
                let mut entries = BTreeMap::new();
                let unread = candidates.into_iter().filter(|it| is_unread(tables, it)).filter_map(|it| {
                    let entry = entries
                        .entry(it.index)
                        .or_insert_with(|| present_entry(tables, it.index).map(Arc::new));
                    Some((it, entry.clone()?))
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

/// The shared audiences that one batch has read.
#[derive(Default)]
struct Audiences {
    channels: BTreeMap<Index, Arc<Watchers>>,
    threads: BTreeMap<Index, Arc<SharedAudience>>,
    /// The members of rosters, each with the entry since which they are.
    rosters: BTreeMap<Index, Vec<Row>>,
}

impl Audiences {
    /// The users who have a call of their own for a message, and those whom the entry `at` calls through a roster.
    fn calls(&mut self, tables: &dyn Tables, message: Index, at: Index) -> BTreeMap<Index, Call> {
        let mut calls = BTreeMap::new();
        // The rosters come last, so that a call of somebody's own wins.
        for Row { index: called, value, .. } in tables.all(List::Notified(message)) {
            let call = Call::of(value);
            if !is_roster(called) {
                calls.insert(called, call);
            } else if call.at(message) == at {
                let members = self.rosters.entry(called).or_insert_with(|| tables.all(List::Roster(called)));
                for member in members.iter().filter(|member| (1..=at).contains(&member.value)) {
                    calls.entry(member.index).or_insert(call);
                }
            }
        }
        calls
    }

    fn of_thread(&mut self, tables: &dyn Tables, channel: Index, root: Index) -> Arc<SharedAudience> {
        let watchers = self
            .channels
            .entry(channel)
            .or_insert_with(|| Arc::new(SharedAudience::watchers(tables, channel)));
        let load = || Arc::new(SharedAudience::load(tables, root, Arc::clone(watchers)));
        Arc::clone(self.threads.entry(root).or_insert_with(load))
    }
}

/// The message that an entry writes, edits or calls to, as it is now; `None` if there is none, or it is imported, refused or deleted.
fn message(tables: &dyn Tables, entry: &Entry, audiences: &mut Audiences) -> Option<Message> {
    let operation = entry.payload.native_operation()?;
    let (at, author) = (entry.index, entry.author.id(entry.index));
    let (index, thread) = match operation {
        Operation::EditMessage(edit) => (edit.target, edit.thread),
        Operation::MentionNewcomer(mention) => (mention.target, mention.thread),
        _ => (at, operation.extensions().filter(|extensions| !extensions.quiet)?.reply_to),
    };
    if !was_accepted(tables, entry) || tables.get(List::Revisions, index) == Some(0) {
        return None;
    }
    let (mut called, mut marked) = (Vec::new(), Vec::new());
    let (mut mentioned, mut called_later) = (Vec::new(), Vec::new());
    for (user, call) in audiences.calls(tables, index, at) {
        if call.at(index) == at {
            let is_follower = || thread.and_then(|root| follows(tables, root, user)) == Some(true);
            called.extend((call.mentioned_at.is_some() || is_follower()).then_some(user));
            marked.push(user);
            mentioned.extend(call.mentioned_at.map(|_| user));
        } else {
            called_later.push(user);
        }
    }
    let timeline = Timeline::between(author, operation.handler().conversation()?.id(at));
    let shared = match (timeline, thread) {
        (Timeline::Channel(channel), Some(root)) if at == index => {
            Some(audiences.of_thread(tables, channel, root))
        }
        _ => None,
    };
    Some(Message { index, at, author, timeline, thread, called, marked, mentioned, shared, called_later })
}

fn is_unread(
    tables: &dyn Tables,
    &Candidate { user, conversation, thread, index, at, is_shared, .. }: &Candidate,
) -> bool {
    let (place, floor) = ((conversation, thread), views::Progress::floor(tables, user, conversation));
    // Before cluster version 3, a reply may notify somebody for whom it is not counted.
    let is_counted = thread.is_none() || is_shared || tables.get(List::Notified(index), user).is_some();
    views::Progress::load(tables, user, place, floor).marker < at
        && !(is_counted && is_ticked(tables, user, place, index, at))
}

pub(super) fn present_entry(tables: &dyn Tables, index: Index) -> Option<Entry> {
    let mut entry = tables.entry(index)?;
    present(tables, &mut entry);
    Some(entry)
}
