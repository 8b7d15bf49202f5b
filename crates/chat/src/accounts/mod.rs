//! Who exists: people and bots.
//!
//! **Keeps** their names, passwords, roles, display names and entries in a company's directory, the key that signs sessions, and
//! who is admitted without an invitation.
//!
//! **Uses** no other subject, except to show a person. The read `people` asks `channels`, `files`, `attention` and `logins`, and
//! [`ChatState::label`] asks `channels` whom a guest may see. To tell who somebody is, it asks `logins` for their single sign-on, and
//! `channels` whether they are a guest.

pub(super) mod admission;
pub(super) mod bots;
mod candidates;
pub(super) mod credentials;
pub(super) mod devices;
mod directory;
pub(super) mod holders;
pub(super) mod identify;
mod indexes;
pub(super) mod listings;
pub(super) mod notices;
pub(super) mod operations;
mod profiles;
pub(super) mod reads;
mod recent_people;
pub(super) mod roles;
pub(super) mod sessions;
mod spellings;
pub(super) mod traces;
pub(super) mod twins;

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::log::{Index, Name, NameKind, NameRef, Text};
use serde::{Deserialize, Serialize};

use self::admission::Admission;
use self::bots::Bot;
use self::credentials::{Account, AccountState};
use self::directory::Directory;
use self::indexes::Indexes;
use self::listings::Listings;
use self::notices::StoredNotices;
use self::profiles::Profiles;
use self::recent_people::RecentPeople;
use self::sessions::SessionKey;
use self::traces::Traces;
use self::twins::Twins;
use super::ChatState;
use super::ending::Ending;
use super::names::Names;
use super::operation::ApplyContext;
use super::snapshot::Texts;
use super::views::Change;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Accounts {
    names: Names,
    by_user: BTreeMap<Index, Account>,
    session_key: Option<SessionKey>,
    /// The last entry that deleted an account, or freed the name of a handle.
    deleted_at: Index,
    /// The users who were imported from another system or provisioned, and have not logged in here yet.
    unclaimed: BTreeSet<Index>,
    directory: Directory,
    listings: Listings,
    traces: Traces,
    twins: Twins,
    /// The deleted accounts whose people are still recognised, each with whether it was deactivated or a guest's.
    departed: BTreeMap<Index, bool>,
    notices: StoredNotices,
    bots: BTreeMap<Index, Bot>,
    /// The names that handles have.
    handles: BTreeSet<Index>,
    /// The people who have registered the name of former hooks.
    named_by_hooks: BTreeSet<Index>,
    profiles: Profiles,
    admission: Admission,
    recent_people: RecentPeople,
    /// How often somebody has become an administrator.
    appointments: u64,
    #[serde(skip)]
    indexes: Indexes,
}

impl Accounts {
    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        self.names.load(NameKind::User, texts)?;
        self.load_passwords(texts)?;
        self.profiles.load(texts)?;
        self.traces.load(texts)?;
        self.directory.load(texts)?;
        self.build_indexes();
        Some(())
    }
}

impl ChatState {
    /// The display names of all users, in the order of their first login.
    pub fn users(&self) -> impl ExactSizeIterator<Item = &str> + DoubleEndedIterator {
        self.accounts.names.iter()
    }

    /// The user's display name, found in any spelling; `None` if there is no such user.
    pub fn user(&self, name: &Name) -> Option<&str> {
        self.accounts.names.find_listed(name).map(|id| self.accounts.names.display(id))
    }

    /// The account that a request names.
    pub(super) fn named_user(&self, name: &NameRef) -> Result<Index, Refusal> {
        name.name().and_then(|name| self.accounts.names.find_listed(name)).ok_or(Refusal::NoSuchUser)
    }

    /// Lets the devices of a user know that their tokens or bots have changed. An operator has none.
    pub(super) fn note_person(&mut self, user: Index) {
        if user != OPERATOR {
            self.note(Change::Account { user });
        }
    }

    /// Makes an account without a password for a bot or for another person, and returns its id. The caller replaces its topics.
    pub(super) fn add_account(
        &mut self,
        context: ApplyContext,
        name: &NameRef,
        bot: Option<Bot>,
    ) -> Result<Index, Refusal> {
        let user = name.id(context.index);
        match name {
            NameRef::New(name) => self.accounts.names.introduce(user, name),
            _ if user == 0 || self.accounts.names.is_deleted(user) => return Err(Refusal::UserExists),
            _ if self.is_handle(user) => return Err(Refusal::UserExists),
            // A restore has reserved the name.
            _ if context.is_restored => {}
            _ if self.accounts.has(user) || self.accounts.names.is_listed(user) => {
                return Err(Refusal::UserExists);
            }
            // Nothing would tell its messages from those of the hooks that had the name.
            _ if bot != Some(Bot::Hook) && self.is_hook(user) => return Err(Refusal::UserExists),
            _ => {}
        }
        self.accounts.set_state(user, AccountState::Passwordless, context.index);
        self.accounts.bots.extend(bot.map(|bot| (user, bot)));
        Ok(user)
    }

    pub(super) fn user_names(&self) -> &Names {
        &self.accounts.names
    }

    /// Gives a name its id. The user is not listed yet.
    pub(super) fn introduce_user(&mut self, user: Index, name: &Text) {
        self.accounts.names.introduce(user, name);
    }

    pub(super) fn list_user(&mut self, user: Index) {
        if self.accounts.names.is_listed(user) {
            return;
        }
        // Clients add new people at the end of their lists, and `people_updates` relies on the order of those.
        if self.accounts.names.listed_after(user).next().is_some() {
            self.accounts.recent_people = RecentPeople::after(self.last_applied() + 1);
        }
        self.accounts.names.list(user);
        self.accounts.reindex(user);
    }

    /// Whether the name was first that of a bot, a hook or a provisioned person.
    pub(super) fn was_named_by_another(&self, user: Index) -> bool {
        self.is_bot(user) || self.was_hook(user) || self.is_provisioned(user)
    }

    /// The last entry that deleted an account; 0 for none.
    pub(super) fn account_deleted_at(&self) -> Index {
        self.accounts.deleted_at
    }

    /// Leaves only the id of an account, and frees its name.
    fn forget_user_in_accounts(&mut self, user: Index, index: Index) {
        self.remove_from_directory(user);
        self.remove_display_name(user);
        self.set_claimed_traces(user, index, None);
        self.accounts.listings.remove(user);
        self.accounts.twins.remove(user);
        self.accounts.notices.remove(&user);
        self.accounts.bots.remove(&user);
        self.accounts.unclaimed.remove(&user);
        self.accounts.set_state(user, AccountState::Deleted, index);
        self.accounts.names.release_name(user);
        self.accounts.deleted_at = index;
        self.accounts.reindex(user);
        self.note_changed_person(user);
    }

    pub(super) fn end_in_accounts(&mut self, ending: Ending, index: Index) {
        match ending {
            Ending::AccountDeleted(user) => self.forget_user_in_accounts(user, index),
            Ending::Sessions(..)
            | Ending::SessionKey
            | Ending::Credentials(_)
            | Ending::AccountDeactivated(_)
            | Ending::ChannelDeleted(_) => {}
        }
    }
}
