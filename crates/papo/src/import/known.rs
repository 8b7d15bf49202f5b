//! What the chat had before the import.
//!
//! That may be records of earlier imports, and records that were written here, since a backup may return to the chat that
//! it is from. The servidores themselves remember request ids for a day only.

use std::collections::{BTreeMap, HashMap, HashSet};

use papo_core::chat::operation::{
    Ban, CreateBot, CreateChannel, CreateGroup, CreateHook, Login, RenameChannel,
};
use papo_core::chat::{Operation, Provenance, Record};
use papo_core::clock::{Lamport, WallTime};
use papo_core::log::{Index, NameRef};
use papo_service::Failure;
use papo_wire::names;

use super::archive::Saved;
use super::id::Id;
use crate::ask::Chat;
use crate::export::each_record;

/// A login in the chat.
pub(super) struct KnownLogin {
    pub(super) user: String,
    /// Whether an operator or administrator chose who logs in.
    pub(super) is_invited: bool,
}

#[derive(Default)]
pub(super) struct Known {
    /// Imported records by their ids, and all others by [`Id::at`].
    indices: HashMap<Id, Index>,
    /// By [`Id::at`], the records that were imported under an id of their content, as earlier releases restored backups.
    imported: HashMap<Id, Index>,
    pub(super) logins: BTreeMap<Index, KnownLogin>,
    /// By the key of each name of a channel, whether no channel of a backup may be merged with it.
    pub(super) channels: HashMap<String, bool>,
    /// When each user's password was last set or the user expelled, by the key of the name.
    access_changed: HashMap<String, (WallTime, Lamport)>,
    /// When each user's role was last set, by the key of the name.
    role_changed: HashMap<String, (WallTime, Lamport)>,
    /// The keys of those who are expelled by a decision of this chat. The chat of a backup may have run on without knowing it.
    expelled_here: HashSet<String>,
    /// The index of its last record.
    pub(super) last: Index,
}

impl Known {
    pub(super) fn read(chat: &mut impl Chat) -> Result<Self, Failure> {
        let mut known = Self::default();
        known.last = each_record(chat, 0, |record, provenance| {
            known.add(record, provenance);
            Ok(())
        })?;
        Ok(known)
    }

    fn add(&mut self, record: &Record, provenance: Option<&Provenance>) {
        let (index, at) = (record.index, Id::at(record.time, record.clock));
        let id = record.request_id.as_deref().and_then(Id::read);
        self.indices.insert(id.unwrap_or(at), index);
        if id.is_some() && !provenance.is_some_and(|provenance| provenance.restored) {
            self.imported.insert(at, index);
        }
        if let Some(user) = changes_access_of(&record.operation, &record.from) {
            let last = self.access_changed.entry(names::key(user)).or_default();
            *last = (record.time, record.clock).max(*last);
            if id.is_none() && matches!(record.operation, Operation::Ban(_)) {
                self.expelled_here.insert(names::key(user));
            } else {
                self.expelled_here.remove(&names::key(user));
            }
        }
        if let Some(user) = changes_role_of(&record.operation, &record.from) {
            let last = self.role_changed.entry(names::key(user)).or_default();
            *last = (record.time, record.clock).max(*last);
        }
        match &record.operation {
            Operation::Login(Login { grant, .. }) => {
                self.indices.insert(login_id(&record.from, record.time, record.clock), index);
                let is_invited = grant.is_some_and(|grant| grant.is_named());
                self.logins.insert(index, KnownLogin { user: record.from.clone(), is_invited });
            }
            Operation::SingleSignOn(_) => {
                self.logins.insert(index, KnownLogin { user: record.from.clone(), is_invited: true });
            }
            Operation::CreateBot(CreateBot { name }) | Operation::CreateHook(CreateHook { name, .. }) => {
                self.logins.insert(index, KnownLogin { user: name.display().to_owned(), is_invited: true });
            }
            Operation::CreateChannel(CreateChannel { channel, private, .. }) => {
                self.channels.insert(names::key(channel.display()), *private);
            }
            Operation::CreateGroup(CreateGroup { channel: Some(channel), .. }) => {
                self.channels.insert(names::key(channel.display()), true);
            }
            Operation::RenameChannel(RenameChannel { name: Some(name), .. }) => {
                self.channels.entry(names::key(name.display())).or_insert(true);
            }
            _ => {}
        }
    }

    /// Whether a record of a backup gives or takes access, and the chat has a later decision about that user.
    pub(super) fn is_outdated(&self, Saved { old, .. }: &Saved) -> bool {
        let author = old.author.as_deref().unwrap_or_default();
        let (user, decisions) = match &old.operation {
            Operation::SetRole(role) => (Some(role.user.display()), &self.role_changed),
            Operation::Subscribe(_) => (Some(author), &self.access_changed),
            // A new password ends no token.
            Operation::CreateToken(token) => {
                return self
                    .expelled_here
                    .contains(&names::key(token.bot.as_ref().map_or(author, NameRef::display)));
            }
            operation => (changes_access_of(operation, author), &self.access_changed),
        };
        user.map(names::key).is_some_and(|user| {
            self.expelled_here.contains(&user) || decisions.get(&user) > Some(&(old.time, old.clock))
        })
    }

    /// The index of the record that was imported under `id`, or written here at that time.
    pub(super) fn find(&self, id: Id, time: WallTime, clock: Lamport) -> Option<Index> {
        let written = || self.indices.get(&Id::at(time, clock)).filter(|_| clock.get() > 0);
        self.indices.get(&id).or_else(written).copied()
    }

    /// The index that a record of a backup has here.
    pub(super) fn find_saved(&self, saved: &Saved) -> Option<Index> {
        let (time, clock) = (saved.old.time, saved.old.clock);
        let author =
            saved.old.author.as_deref().filter(|_| matches!(saved.old.operation, Operation::Login(_)));
        let login = || self.indices.get(&login_id(author?, time, clock));
        let imported =
            || self.imported.get(&Id::at(time, clock)).filter(|_| saved.id.is_none() && clock.get() > 0);
        self.find(Id::of_saved(saved), time, clock).or_else(|| login().or_else(imported).copied())
    }
}

/// The user whose password the operation sets, or whom it expels.
fn changes_access_of<'a>(operation: &'a Operation, author: &'a str) -> Option<&'a str> {
    match operation {
        // An invitation replaces the password, even if its own hash is erased by now.
        Operation::Login(Login { hash: Some(_), .. } | Login { grant: Some(_), .. })
        | Operation::SetPassword(_) => Some(author),
        Operation::Ban(Ban { user, channel: None }) => Some(user.display()),
        _ => None,
    }
}

/// The user whom the operation appoints or dismisses.
fn changes_role_of<'a>(operation: &'a Operation, author: &'a str) -> Option<&'a str> {
    match operation {
        Operation::Login(Login { grant: Some(grant), .. }) if grant.is_admin() => Some(author),
        Operation::SingleSignOn(login) => login.admin.and(Some(author)),
        Operation::SetRole(role) => Some(role.user.display()),
        _ => None,
    }
}

/// Earlier releases exported no id of a login, and those of another system may have neither a time nor a clock.
fn login_id(user: &str, time: WallTime, clock: Lamport) -> Id {
    Id::of(&("login", user, Id::at(time, clock).to_string()))
}
