//! People as a company's directory knows them: their lasting ids, their addresses, and what SCIM has stored.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use papo_protocol::accounts::address;
use papo_protocol::accounts::directory::{KEYS, fold_user_name};
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Entry, ErasableData, Index, NameRef, Text};
use papo_protocol::{Operation, Refusal, Trace};
use serde::{Deserialize, Serialize};

use super::Accounts;
use super::credentials::AccountState;
use crate::ChatState;
use crate::erasable_text::{ErasableText, Texts};
use crate::views::Change;

/// When a person was first listed. A restore changes their index, but not this.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct PersonId {
    micros: u64,
    clock: u64,
    /// Imported people may share both.
    number: u32,
}

impl PersonId {
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let mut parts = text.split('-').map(|part| u64::from_str_radix(part, 16).ok());
        Some(Self { micros: parts.next()??, clock: parts.next()??, number: parts.next()??.try_into().ok()? })
    }

    pub(crate) const fn created(self) -> WallTime {
        WallTime::from_nanos(self.micros.cast_signed() * 1000)
    }
}

impl fmt::Display for PersonId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:x}-{:x}-{:x}", self.micros, self.clock, self.number)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Directory {
    /// Deleted accounts stay, so that no id is used twice.
    pub(crate) people: BTreeMap<PersonId, Index>,
    pub(super) entries: BTreeMap<Index, [ErasableText; 3]>,
    /// An erased address stays as an empty text, so that the next single sign-on does not bring it back.
    emails: BTreeMap<Index, ErasableText>,
    /// Who has set an address with `email`, if its account was in use by then.
    pub(super) email_setters: BTreeMap<Index, Index>,
    /// The accounts whose address may be a thief's.
    suspended: BTreeSet<Index>,
    pub(super) provisioned: BTreeSet<Index>,
    /// The imported people who have come with a password. Their logins write nothing, so nobody knows whether there were any.
    with_password: BTreeSet<Index>,
    /// The deactivated people whom the directory has deleted.
    unlisted: BTreeSet<Index>,
    /// See [`ChatState::is_shielded`].
    pub(super) shielded: BTreeSet<Index>,
}

impl Directory {
    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        let entries = self.entries.values_mut().flat_map(|entry| entry.iter_mut().zip(KEYS));
        for (text, key) in entries {
            texts.fill(text, key)?;
        }
        for email in self.emails.values_mut() {
            texts.fill(email, "email")?;
            *email = repaired(email);
        }
        Some(())
    }

    pub(super) fn entry(&self, user: Index) -> [Option<&str>; 3] {
        self.entries.get(&user).map(|entry| entry.each_ref().map(shown)).unwrap_or_default()
    }

    pub(super) fn email(&self, user: Index) -> Option<&str> {
        shown(self.emails.get(&user)?)
    }
}

impl Accounts {
    /// Whether a directory sees this person.
    pub(super) fn is_in_directory(&self, user: Index) -> bool {
        let is_hidden =
            self.directory.unlisted.contains(&user) && self.state(user) == Some(&AccountState::Expelled);
        self.names.is_listed(user) && !is_hidden
    }
}

pub(crate) fn is_same_user_name(one: &str, other: &str) -> bool {
    caseless::default_caseless_match_str(one, other)
}

/// Only ASCII is folded: with Unicode's rules, the owner of a look-alike address could claim an account.
pub(crate) fn is_same_address(one: &str, other: Option<&str>) -> bool {
    other.is_some_and(|other| one.eq_ignore_ascii_case(other))
}

fn stored(index: Index, text: Option<&Text>) -> ErasableText {
    ErasableText::new(index, text.unwrap_or(&"".into()))
}

/// Releases up to 0.5.0 have logged addresses with invisible characters and stray punctuation.
fn repaired(email: &ErasableText) -> ErasableText {
    ErasableText { set: email.set, text: address::repair(&email.text).into() }
}

fn shown(text: &ErasableText) -> Option<&str> {
    Some(&*text.text).filter(|text| !text.is_empty())
}

impl Accounts {
    /// The person whom the next entry lists for the first time, if it is accepted.
    pub(crate) fn newcomer(&self, entry: &Entry) -> Option<Index> {
        let user = match entry.payload.operation()? {
            Operation::Login(_) | Operation::SingleSignOn(_) => &entry.author,
            Operation::Provision(provision) => &provision.name,
            _ => return None,
        };
        Some(user.id(entry.index)).filter(|user| !self.names.is_listed(*user))
    }

    pub(crate) fn add_to_directory(&mut self, user: Index, entry: &Entry) {
        let (time, clock) = entry.first_written();
        let id = |number| PersonId { micros: time.as_micros(), clock: clock.get(), number };
        let last = self.directory.people.range(id(0)..=id(u32::MAX)).next_back();
        let id = id(last.map_or(0, |(last, _)| last.number + 1));
        self.directory.people.insert(id, user);
        self.indexes.person_ids.insert(user, id);
        self.reindex(user);
    }

    pub(super) fn hide_from_directory(&mut self, user: Index) {
        self.directory.unlisted.insert(user);
        self.reindex(user);
    }

    pub(crate) fn person_id(&self, user: Index) -> Option<PersonId> {
        self.indexes.person_ids.get(&user).copied()
    }

    /// Those of the users whom a directory sees, the oldest first.
    pub(crate) fn directory_people(&self, users: impl IntoIterator<Item = Index>) -> Vec<(PersonId, Index)> {
        let seen = users.into_iter().filter(|user| self.is_in_directory(*user));
        let mut people: Vec<_> = seen.filter_map(|user| Some((self.person_id(user)?, user))).collect();
        people.sort_unstable();
        people
    }

    /// The texts of [`KEYS`].
    pub(crate) fn directory_entry(&self, user: Index) -> [Option<&str>; 3] {
        self.directory.entry(user)
    }

    pub(crate) fn user_name(&self, user: Index) -> &str {
        self.directory_entry(user)[0].unwrap_or_else(|| self.names.display(user))
    }

    /// Refuses to give an account the `userName` of another one.
    pub(crate) fn require_free_user_name(
        &self,
        author: Index,
        account: &NameRef,
        wanted: Option<&Text>,
    ) -> Result<(), Refusal> {
        let Some(wanted) = wanted.and_then(Text::as_str).filter(|_| self.administers(author)) else {
            return Ok(());
        };
        let account = account.name().and_then(|name| self.names.find(name));
        let has_it = |user| is_same_user_name(wanted, self.user_name(user));
        let others = self.directory_people(self.indexes.shortlist.find(&fold_user_name(wanted)));
        let is_taken = !account.is_some_and(has_it) && others.iter().any(|(_, user)| has_it(*user));
        if is_taken { Err(Refusal::UserNameTaken) } else { Ok(()) }
    }

    pub(crate) fn email(&self, user: Index) -> Option<&str> {
        self.directory.email(user)
    }

    /// The users after this one who have an address, ascending.
    pub(crate) fn addressees_after(&self, user: Index) -> impl Iterator<Item = Index> {
        let later = self.directory.emails.range(user + 1..);
        later.filter(|(_, address)| shown(address).is_some()).map(|(user, _)| *user)
    }

    pub(crate) fn accounts_with_address(&self, typed: &str) -> impl Iterator<Item = Index> {
        let address = address::repair(typed);
        let candidates = self.indexes.shortlist.find(&Trace::Address.of(&address));
        candidates.filter(move |user| is_same_address(&address, self.email(*user)))
    }

    /// Whether the address was set by somebody who could not invite this person today. That includes an administrator's own address:
    /// setting it needs no password, so the thief of a session or a token could have.
    pub(crate) fn has_unconfirmed_address(&self, user: Index) -> bool {
        let setter = self.directory.email_setters.get(&user);
        self.has_suspended_address(user)
            || setter.is_some_and(|setter| *setter == user || !self.may_give_away(*setter, user))
    }

    /// Whether a recovery has suspended the address. It then gets no mail and proves nobody, until it is replaced or reinstated.
    pub(crate) fn has_suspended_address(&self, user: Index) -> bool {
        self.directory.suspended.contains(&user)
    }

    /// The accounts after this one whose address is suspended, ascending.
    pub(crate) fn suspended_addresses_after(&self, user: Index) -> impl Iterator<Item = Index> {
        self.directory.suspended.range(user.saturating_add(1)..).copied()
    }

    /// Refuses to set an account's suspended address again, which would lift the suspension.
    ///
    /// # Errors
    /// If this is that address.
    pub fn require_unsuspended_address(&self, user: Index, address: Option<&str>) -> Result<(), Refusal> {
        let is_same = address.is_some_and(|address| is_same_address(address, self.email(user)));
        if is_same && self.has_suspended_address(user) { Err(Refusal::AddressSuspended) } else { Ok(()) }
    }

    /// The address with its entry. The text of an erased one is empty.
    pub(crate) fn stored_address(&self, user: Index) -> Option<&ErasableText> {
        self.directory.emails.get(&user)
    }

    /// Whether an administrator or a directory has made the account before its person came.
    pub(crate) fn is_provisioned(&self, user: Index) -> bool {
        self.directory.provisioned.contains(&user)
    }

    /// Whether the account was provisioned, and nobody has claimed it.
    pub(crate) fn is_unused(&self, user: Index) -> bool {
        self.is_provisioned(user) && self.unclaimed.contains(&user)
    }

    /// The same, or imported without any way to log in.
    pub(crate) fn is_claimable(&self, user: Index) -> bool {
        self.unclaimed.contains(&user) && !self.directory.with_password.contains(&user)
    }

    /// Call it when an account may have got a password.
    pub(crate) fn note_password(&mut self, user: Index) {
        if self.unclaimed.contains(&user) && self.password(user).is_some() {
            self.directory.with_password.insert(user);
        }
    }

    /// Whether the user has an address, or has erased one.
    pub(crate) fn has_had_email(&self, user: Index) -> bool {
        self.directory.emails.contains_key(&user)
    }

    /// The entry that last set or erased the user's address.
    pub(crate) fn email_set_at(&self, user: Index) -> Option<Index> {
        Some(self.directory.emails.get(&user)?.set)
    }

    /// Whether the user was imported or provisioned, and has not logged in here yet.
    pub(crate) fn is_unclaimed(&self, user: Index) -> bool {
        self.unclaimed.contains(&user)
    }

    /// All such users, the oldest first.
    pub(crate) fn unclaimed(&self) -> Vec<Index> {
        self.names.listed_among(self.unclaimed.iter().copied())
    }

    pub(crate) fn note_imported_user(&mut self, user: Index) {
        self.unclaimed.insert(user);
    }

    pub(crate) fn note_provisioned_user(&mut self, user: Index) {
        self.unclaimed.insert(user);
        self.directory.provisioned.insert(user);
    }

    /// Notes that the user has logged in. Returns whether the account was unclaimed.
    pub(crate) fn claim(&mut self, user: Index) -> bool {
        self.unclaimed.remove(&user)
    }

    /// Lists a person again whom the directory has deleted.
    pub(crate) fn return_to_directory(&mut self, user: Index) {
        self.directory.unlisted.remove(&user);
        self.reindex(user);
    }
}

/// Erases what the directory has said about a person, and hides them from it while they are deactivated.
pub(crate) fn unlist(chat: &mut ChatState, user: Index) {
    erase_directory_texts(chat, user);
    chat.accounts.hide_from_directory(user);
    chat.note(Change::Account { user });
}

fn erase_directory_texts(chat: &mut ChatState, user: Index) {
    let Directory { entries, emails, suspended, .. } = &mut chat.accounts.directory;
    suspended.remove(&user);
    let texts = entries.remove(&user).map(|[first, ..]| first).into_iter().chain(emails.remove(&user));
    chat.erasures.extend(texts.map(|text| ErasableData::Text(text.set)));
    super::erase_profile_fields(chat, user);
}

pub(super) fn remove_from_directory(chat: &mut ChatState, user: Index) {
    chat.accounts.directory.email_setters.remove(&user);
    erase_directory_texts(chat, user);
    let Directory { provisioned, with_password, unlisted, shielded, .. } = &mut chat.accounts.directory;
    for set in [provisioned, with_password, unlisted, shielded] {
        set.remove(&user);
    }
}

pub(crate) fn set_directory_entry(
    chat: &mut ChatState,
    user: Index,
    index: Index,
    texts: [&Option<Text>; 3],
) {
    let replaced =
        chat.accounts.directory.entries.insert(user, texts.map(|text| stored(index, text.as_ref())));
    chat.erasures.extend(replaced.map(|[first, ..]| ErasableData::Text(first.set)));
    chat.accounts.reindex(user);
}

pub(crate) fn set_email(chat: &mut ChatState, user: Index, index: Index, email: Option<&Text>) {
    chat.accounts.directory.email_setters.remove(&user);
    chat.accounts.directory.suspended.remove(&user);
    let replaced = chat.accounts.directory.emails.insert(user, repaired(&stored(index, email)));
    chat.erasures.extend(replaced.map(|email| ErasableData::Text(email.set)));
    chat.accounts.reindex(user);
    chat.note(Change::Account { user });
}

/// Gives the user an address that a mail has proved to be theirs. No provider has vouched for it.
pub(crate) fn set_confirmed_email(chat: &mut ChatState, user: Index, index: Index, email: Option<&Text>) {
    chat.accounts.twins.verified.remove(&user);
    set_email(chat, user, index, email);
}

pub(crate) fn set_address_suspended(chat: &mut ChatState, user: Index, is_suspended: bool) {
    if is_suspended {
        chat.accounts.directory.suspended.insert(user);
    } else {
        chat.accounts.directory.suspended.remove(&user);
    }
    chat.note(Change::Account { user });
}
