//! What the chat has, has had, and has decided by itself, as its log tells it. Accounts and channels go by the keys of their names.

use std::collections::{BTreeMap, HashMap, HashSet};

use papo_core::chat::operation::{Field, ImportMark};
use papo_core::chat::{ConversationName, FileId, Operation, Provenance, Record};
use papo_core::clock::WallTime;
use papo_core::log::{Index, Name, NameKind, NameRef, Text};
use papo_exports::Person;
use papo_service::Failure;
use papo_wire::names;
use papo_wire::request::{Body, Request};

use crate::chat::{Chat, Pages, each_page};
use crate::decisions::makes_guest;
use crate::id::Id;
use crate::scratch::Table;
use crate::send::sender::frees_a_name;

#[derive(Default)]
pub(crate) struct Here {
    /// The index of its last entry.
    pub(crate) last: Index,
    /// Every name that is in use.
    pub(crate) users: HashMap<String, User>,
    pub(crate) channels: HashMap<String, Channel>,
    /// What stands for a person or a conversation of an export, unless it is deleted.
    pub(crate) links: HashMap<Id, Link>,
    /// The people, conversations and emoji that were ever imported, with the entry that says so.
    pub(crate) marks: HashMap<Id, Index>,
    /// The people whom a table has given an existing account.
    pub(crate) mapped: HashSet<Id>,
    pub(crate) timelines: HashMap<TimelineKey, Timeline>,
    pub(crate) emoji: HashSet<String>,
    /// The files that messages have, with the index of each message.
    pub(crate) files: HashMap<FileId, Index>,
    /// The files that were removed from their messages.
    pub(crate) detached: HashSet<FileId>,
    /// The whole chat's; 0 for none.
    pub(crate) retention_days: u32,
    /// Such a guest is in the default channels, which no record says.
    has_demoted_member: bool,
    records: Table,
}

#[derive(Clone)]
pub(crate) struct Link {
    pub(crate) name: Name,
    /// The entry since which it holds.
    pub(crate) since: Index,
    /// Whether an import has made the account or the channel.
    pub(crate) is_made: bool,
}

#[derive(Clone, Default)]
pub(crate) struct User {
    pub(crate) name: String,
    /// Whether not everybody can speak under its name.
    pub(crate) is_protected: bool,
    pub(crate) is_claimed: bool,
    pub(crate) is_bot: bool,
    /// These are `None` as long as nobody has decided them.
    pub(crate) is_guest: Option<bool>,
    pub(crate) is_deactivated: Option<bool>,
    pub(crate) email: Option<String>,
    pub(crate) picture_set_at: Option<Index>,
    pub(crate) has_had_display_name: bool,
}

#[derive(Clone, Default)]
pub(crate) struct Channel {
    pub(crate) name: String,
    /// A later name of a channel is neither public nor a group.
    pub(crate) is_public: bool,
    pub(crate) is_group: bool,
    pub(crate) is_archived: Option<bool>,
    pub(crate) has_had_subject: bool,
    pub(crate) retention_days: u32,
    pub(crate) members: BTreeMap<String, Membership>,
    /// Whether it stands for a conversation of an export.
    pub(crate) is_linked: bool,
    is_renamed: bool,
    was_default: bool,
    has_guest_link: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Membership {
    Imported,
    Granted,
    Ended,
}

/// A channel and nothing, or two people in order.
pub(crate) type TimelineKey = [String; 2];

#[derive(Clone, Copy, Default)]
pub(crate) struct Timeline {
    /// Of the messages outside threads.
    pub(crate) newest: WallTime,
    pub(crate) newest_imported: WallTime,
    pub(crate) last_imported: Index,
    pub(crate) has_own_messages: bool,
}

/// An imported message, reaction or pin.
#[derive(Clone, Copy)]
pub(crate) struct Found {
    pub(crate) index: Index,
    pub(crate) is_erased: bool,
    pub(crate) is_reply: bool,
}

pub(crate) fn pair(one: &str, other: &str) -> TimelineKey {
    [one.min(other), one.max(other)].map(str::to_owned)
}

impl User {
    pub(crate) fn has_other_address(&self, person: &Person) -> bool {
        let both = person.email.as_ref().zip(self.email.as_ref());
        both.is_some_and(|(there, here)| !here.is_empty() && !there.eq_ignore_ascii_case(here))
    }
}

impl Here {
    pub(crate) fn read(chat: &mut dyn Chat) -> Result<Self, Failure> {
        let (mut here, mut is_stale) = (Self::default(), false);
        let began = chat.reply(Request::new(Body::Export { after: 0, limit: 1 }))?.index;
        here.last = each_page(chat, Pages::new(0, began), "reading the chat", |page| {
            is_stale |= page.entries.iter().any(|it| it.index > began && frees_a_name(&it.operation));
            for (record, provenance) in &page.remnants {
                here.marks.extend(made(record, provenance).map(|id| (id, record.index)));
            }
            let mut records = page.entries.into_iter().zip(&page.provenance);
            records.try_for_each(|(record, provenance)| here.add(record, provenance))
        })?;
        // Earlier pages may show what was deleted meanwhile.
        if is_stale { Self::read(chat) } else { Ok(here) }
    }

    pub(crate) fn timeline_of(&self, channel: &Name) -> Timeline {
        self.timelines.get(&[channel.key.clone(), String::new()]).copied().unwrap_or_default()
    }

    pub(crate) fn find(&self, key: &[u8]) -> Result<Option<Found>, Failure> {
        let unpack = |it: u64| Found { index: it >> 2, is_erased: it & 2 != 0, is_reply: it & 1 != 0 };
        Ok(self.records.get(key)?.map(unpack))
    }

    pub(crate) fn remember(&mut self, key: &[u8], found: Found) -> Result<(), Failure> {
        self.records.set(key, found.index << 2 | u64::from(found.is_erased) << 1 | u64::from(found.is_reply))
    }

    /// Whether the history of another chat's public channel may go into this one.
    pub(crate) fn may_merge_into(&self, channel: &Channel) -> bool {
        let is_guest = |key| self.users.get(key).is_some_and(|user: &User| user.is_guest == Some(true));
        let has_guests = channel.has_guest_link
            || channel.was_default && self.has_demoted_member
            || channel.members.iter().any(|(key, it)| *it != Membership::Ended && is_guest(key));
        channel.is_public
            && !channel.is_linked
            && !channel.is_renamed
            && channel.is_archived != Some(true)
            && !has_guests
    }

    fn add(&mut self, mut record: Record, provenance: &Provenance) -> Result<(), Failure> {
        let (author, mut user, mut channel) = (names::key(&record.from), None, None);
        self.user(&author, &record.from);
        for (kind, name) in record.operation.fields_mut().into_iter().filter_map(Field::into_name) {
            let name = Name { display: name.display().to_owned(), key: names::key(name.display()) };
            if kind == NameKind::User {
                self.user(&name.key, &name.display);
                user.get_or_insert(name);
            } else {
                let new = || Channel { name: name.display.clone(), ..Channel::default() };
                self.channels.entry(name.key.clone()).or_insert_with(new);
                channel.get_or_insert(name);
            }
        }
        if record.operation.text().is_some() || record.operation.handler().target_entry().is_some() {
            return self.add_talk(&record, provenance, &author);
        }
        let marked = match &record.operation {
            Operation::ImportMark(ImportMark { source, .. }) => Id::read(source),
            _ => None,
        };
        if let Some(id) = marked.or_else(|| made(&record, provenance)) {
            self.marks.insert(id, record.index);
            self.mapped.extend(marked.filter(|_| user.is_some()));
            if let Some(channel) = &channel {
                self.channels.entry(channel.key.clone()).or_default().is_linked = true;
            }
            match channel.as_ref().or(user.as_ref()).cloned() {
                Some(name) if channel.is_none() && is_deleted(&name.display) => _ = self.links.remove(&id),
                Some(name) => {
                    self.links.insert(id, Link { name, since: record.index, is_made: marked.is_none() });
                }
                None => {}
            }
        }
        let subject = user.map_or(author, |user| user.key);
        match channel {
            Some(channel) => self.add_to_channel(&record, provenance, &channel.key, &subject),
            None => self.add_to_account(&record, &subject),
        }
        Ok(())
    }

    fn user(&mut self, key: &str, name: &str) {
        if !self.users.contains_key(key) {
            self.users.insert(key.to_owned(), User { name: name.to_owned(), ..User::default() });
        }
    }

    fn add_talk(&mut self, record: &Record, provenance: &Provenance, author: &str) -> Result<(), Failure> {
        let Record { index, time, clock, .. } = *record;
        let (is_message, is_reply) = (record.operation.text().is_some(), record.thread().is_some());
        let id = record.request_id.as_deref().and_then(Id::read).filter(|_| !provenance.tracked);
        if let Some(id) = id {
            let is_erased = is_message && record.text().is_none();
            self.remember(&id.key(time, clock), Found { index, is_erased, is_reply })?;
            self.files.extend(record.files().map(|file| (file.id, index)));
        }
        if let Operation::DetachFile(detach) = &record.operation {
            self.detached.insert(detach.file);
        }
        let key = match record.conversation().filter(|_| is_message) {
            Some(ConversationName::Channel(name)) => [names::key(&name), String::new()],
            Some(ConversationName::User(name)) => pair(author, &names::key(&name)),
            None => return Ok(()),
        };
        let timeline = self.timelines.entry(key).or_default();
        if !is_reply && record.text().is_some() {
            timeline.newest = timeline.newest.max(time);
        }
        if id.is_some() {
            (timeline.last_imported, timeline.newest_imported) = (index, timeline.newest_imported.max(time));
        }
        timeline.has_own_messages |= id.is_none();
        Ok(())
    }

    fn add_to_channel(&mut self, record: &Record, provenance: &Provenance, key: &str, user: &str) {
        let channel = self.channels.get_mut(key).expect("it was just added");
        let mut member = |membership| _ = channel.members.insert(user.to_owned(), membership);
        match &record.operation {
            Operation::CreateChannel(it) if !it.private => channel.is_public = true,
            Operation::CreateChannel(_) if made(record, provenance).is_some() => member(Membership::Imported),
            Operation::Join(_) if record.time == WallTime::UNIX_EPOCH => member(Membership::Imported),
            // A member's client may join again by itself.
            Operation::Join(_) if !channel.is_public => {}
            Operation::Join(_) | Operation::InviteToChannel(_) | Operation::TransferChannel(_) => {
                member(Membership::Granted);
            }
            Operation::Leave(_) | Operation::Ban(_) => member(Membership::Ended),
            Operation::CreateGroup(group) => {
                let people = group.users.iter().map(NameRef::display).chain([record.from.as_str()]);
                channel.members.extend(people.map(|name| (names::key(name), Membership::Imported)));
                channel.is_group = true;
            }
            Operation::SetSubject(_) => channel.has_had_subject = true,
            Operation::RenameChannel(_) => channel.is_renamed = true,
            Operation::ArchiveChannel(_) => channel.is_archived = Some(true),
            Operation::UnarchiveChannel(_) => channel.is_archived = Some(false),
            Operation::SetDefaultChannel(_) => channel.was_default = true,
            Operation::SetRetention(it) => channel.retention_days = if it.replaced { 0 } else { it.days },
            Operation::CreateInvitationLink(link) => {
                for key in link.guest_of.iter().flatten().map(NameRef::display).map(names::key) {
                    self.channels.entry(key).or_default().has_guest_link = true;
                }
            }
            _ => {}
        }
    }

    fn add_to_account(&mut self, Record { operation, index, .. }: &Record, key: &str) {
        let user = self.users.get_mut(key).expect("it was just added");
        user.is_guest = makes_guest(operation).or(user.is_guest);
        match operation {
            Operation::Login(login) => {
                user.is_claimed = true;
                user.is_protected |= login.hash.is_some();
                user.is_deactivated = user.is_deactivated.map(|_| false);
            }
            Operation::SetPassword(_) | Operation::SingleSignOn(_) => {
                (user.is_claimed, user.is_protected) = (true, true);
            }
            Operation::Provision(_) => user.is_protected = true,
            Operation::CreateBot(_) => (user.is_protected, user.is_bot) = (true, true),
            // Somebody has put the bot to work, or vouches for the person.
            Operation::CreateToken(_) | Operation::SetRole(_) => user.is_claimed = true,
            Operation::SetGuest(_) => self.has_demoted_member |= user.is_claimed,
            Operation::Deactivate(_) | Operation::EndGuest(_) | Operation::Ban(_) => {
                user.is_deactivated = Some(true);
            }
            Operation::Reactivate(_) => user.is_deactivated = Some(false),
            Operation::SetEmail(it) => user.email = Some(address(it.email.as_ref())),
            Operation::SsoEmail(it) => user.email = Some(address(it.email.as_ref())),
            Operation::SetProfile(_) | Operation::SetDisplayName(_) => user.has_had_display_name = true,
            Operation::SetAvatar(_) => user.picture_set_at = Some(*index),
            Operation::SetRetention(it) => self.retention_days = if it.replaced { 0 } else { it.days },
            Operation::AddEmoji(it) => self.emoji.extend(it.name.as_str().map(str::to_owned)),
            _ => {}
        }
    }
}

fn address(email: Option<&Text>) -> String {
    email.and_then(|it| it.as_str()).unwrap_or_default().to_ascii_lowercase()
}

pub(crate) fn is_deleted(user: &str) -> bool {
    user == Name::DELETED_USER || Name::id_in_handle(user).is_some()
}

/// The id under which an import has made an account or a channel. Any client could choose that id, but what it writes has a clock.
fn made(record: &Record, provenance: &Provenance) -> Option<Id> {
    let makes = matches!(
        record.operation,
        Operation::Provision(_)
            | Operation::CreateBot(_)
            | Operation::CreateChannel(_)
            | Operation::CreateGroup(_)
    );
    let is_imported = provenance.restored && record.clock.get() == 0;
    record.request_id.as_deref().filter(|_| makes && is_imported).and_then(Id::read)
}
