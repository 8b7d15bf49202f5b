//! What the chat has from the exports of other chats.

use std::collections::{HashMap, HashSet};

use papo_protocol::clock::WallTime;
use papo_protocol::consequences::Origin;
use papo_protocol::log::{Index, Name, NameKind};
use papo_protocol::wire::names;
use papo_protocol::{ConversationName, FileId, Operation, Record};
use papo_service::Failure;

use super::{Here, Logged, is_deleted};
use crate::id::Id;

#[derive(Default)]
pub(crate) struct Moved {
    /// What stands for a person or a conversation of an export, unless it is deleted.
    pub(crate) links: HashMap<Id, Link>,
    /// The people, conversations and emoji that were ever imported, with the entry that says so.
    pub(crate) marks: HashMap<Id, Index>,
    /// The people whom a table has given an existing account.
    pub(crate) mapped: HashSet<Id>,
    pub(crate) timelines: HashMap<TimelineKey, Timeline>,
    /// The files that messages have, with the index of each message.
    pub(crate) files: HashMap<FileId, Index>,
}

#[derive(Clone)]
pub(crate) struct Link {
    pub(crate) name: Name,
    /// The entry since which it holds.
    pub(crate) since: Index,
    /// Whether an import has made the account or the channel.
    pub(crate) is_made: bool,
}

/// A channel and nothing, or two people in order.
type TimelineKey = [String; 2];

#[derive(Clone, Copy, Default)]
pub(crate) struct Timeline {
    /// Of the messages outside threads.
    pub(crate) newest: WallTime,
    pub(crate) newest_imported: WallTime,
    pub(crate) last_imported: Index,
    pub(crate) has_own_messages: bool,
}

pub(crate) fn pair(one: &str, other: &str) -> TimelineKey {
    [one.min(other), one.max(other)].map(str::to_owned)
}

impl Moved {
    pub(crate) fn timeline_of(&self, channel: &Name) -> Timeline {
        self.timelines.get(&[channel.key.clone(), String::new()]).copied().unwrap_or_default()
    }

    pub(super) fn add_remnant(&mut self, logged: &Logged) {
        self.marks.extend(logged.made().map(|id| (id, logged.record.index)));
    }

    fn add_message(&mut self, record: &Record, is_imported: bool) {
        let key = match record.conversation() {
            Some(ConversationName::Channel(name)) => [names::key(&name), String::new()],
            Some(ConversationName::User(name)) => pair(&names::key(&record.from), &names::key(&name)),
            None => return,
        };
        let timeline = self.timelines.entry(key).or_default();
        if record.thread().is_none() && record.text().is_some() {
            timeline.newest = timeline.newest.max(record.time);
        }
        if is_imported {
            timeline.last_imported = record.index;
            timeline.newest_imported = timeline.newest_imported.max(record.time);
            self.files.extend(record.files().map(|file| (file.id, record.index)));
        }
        timeline.has_own_messages |= !is_imported;
    }
}

impl Here {
    pub(super) fn add_moved(&mut self, logged: &Logged) -> Result<(), Failure> {
        let record = &logged.record;
        let is_imported =
            !logged.provenance.tracked && self.records.add_ids(record, Some(&logged.provenance))?;
        if record.operation.text().is_some() {
            self.moved.add_message(record, is_imported);
        } else if let Some(id) = logged.made() {
            self.add_link(id, logged, true);
        } else if let Operation::ImportMark(mark) = &record.operation
            && let Some(id) = Id::read(&mark.source)
        {
            self.moved.mapped.extend(mark.user.as_ref().map(|_| id));
            self.add_link(id, logged, false);
        }
        Ok(())
    }

    fn add_link(&mut self, id: Id, Logged { record, meaning, .. }: &Logged, is_made: bool) {
        self.moved.marks.insert(id, record.index);
        let Some(named) = meaning.channel().or(meaning.named.get(1)) else { return };
        if named.kind == NameKind::Channel {
            self.channel_mut(named).is_linked = true;
        } else if is_deleted(&named.name) {
            self.moved.links.remove(&id);
            return;
        }
        let name = Name { display: named.name.clone(), key: names::key(&named.name) };
        self.moved.links.insert(id, Link { name, since: record.index, is_made });
    }
}

impl Logged {
    /// The id under which an import has made an account or a channel. Any client could choose that id, but what it writes has a clock.
    pub(super) fn made(&self) -> Option<Id> {
        let makes_an_account = matches!(self.meaning.origin(), Some(Origin::Provision | Origin::Bot));
        let is_imported = self.provenance.restored && self.record.clock.get() == 0;
        self.import_id().filter(|_| is_imported && (makes_an_account || self.meaning.makes_a_channel()))
    }
}
