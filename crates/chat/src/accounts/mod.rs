//! Who exists: people and bots.
//!
//! **Keeps** their names, passwords, roles, profiles and entries in a company's directory, the key that signs sessions, and
//! who is admitted without an invitation.

pub(super) mod admission;
pub(super) mod bots;
pub(super) mod credentials;
pub(super) mod devices;
pub(crate) mod directory;
pub(super) mod holders;
mod indexes;
pub(super) mod listings;
pub(super) mod notices;
pub(super) mod operations;
mod profile_fields;
mod profiles;
pub(super) mod reads;
mod recent_people;
pub(super) mod roles;
pub(super) mod sessions;
pub(crate) mod spellings;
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
use self::profile_fields::{ProfileFields, erase_profile_fields};
use self::profiles::Profiles;
use self::recent_people::RecentPeople;
use self::sessions::SessionKey;
use self::traces::Traces;
use self::twins::Duplicates;
use crate::ChatState;
use crate::ending::Ending;
use crate::erasable_text::Texts;
use crate::names::Names;
use crate::operation::ApplyContext;
use crate::views::Change;

pub use self::admission::*;
pub use self::credentials::*;
pub(crate) use self::directory::*;
pub(crate) use self::notices::*;
pub(crate) use self::profiles::*;
pub(crate) use self::recent_people::*;
pub use self::roles::*;
pub(crate) use self::traces::*;

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Accounts {
    pub(crate) names: Names,
    by_user: BTreeMap<Index, Account>,
    session_key: Option<SessionKey>,
    /// The last entry that deleted an account, or freed the name of a handle.
    pub(crate) deleted_at: Index,
    /// The users who were imported from another system or provisioned, and have not logged in here yet.
    unclaimed: BTreeSet<Index>,
    pub(crate) directory: Directory,
    pub(crate) listings: Listings,
    traces: Traces,
    pub(crate) twins: Duplicates,
    /// The deleted accounts whose people are still recognised, each with whether it was deactivated or a guest's.
    pub(crate) departed: BTreeMap<Index, bool>,
    pub(crate) notices: StoredNotices,
    pub(crate) bots: BTreeMap<Index, Bot>,
    /// The names that handles have.
    handles: BTreeSet<Index>,
    /// The people who have registered the name of former hooks.
    named_by_hooks: BTreeSet<Index>,
    pub(crate) profiles: Profiles,
    pub(crate) profile_fields: ProfileFields,
    admission: Admission,
    recent_people: RecentPeople,
    /// How often somebody has become an administrator.
    appointments: u64,
    #[serde(skip)]
    pub(crate) indexes: Indexes,
}

impl Accounts {
    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        self.names.load(NameKind::User, texts)?;
        self.load_passwords(texts)?;
        self.profiles.load(texts)?;
        self.profile_fields.load(texts)?;
        self.traces.load(texts)?;
        self.directory.load(texts)?;
        self.build_indexes();
        Some(())
    }
}

impl Accounts {
    /// The display names of all users, in the order of their first login.
    pub fn users(&self) -> impl ExactSizeIterator<Item = &str> + DoubleEndedIterator {
        self.names.iter()
    }

    /// The user's display name, found in any spelling; `None` if there is no such user.
    pub fn user(&self, name: &Name) -> Option<&str> {
        self.names.find_listed(name).map(|id| self.names.display(id))
    }

    /// The account that a request names.
    pub(crate) fn named_user(&self, name: &NameRef) -> Result<Index, Refusal> {
        name.name().and_then(|name| self.names.find_listed(name)).ok_or(Refusal::NoSuchUser)
    }

    /// Makes an account without a password for a bot or for another person, and returns its id. The caller replaces its topics.
    pub(crate) fn add_account(
        &mut self,
        context: ApplyContext,
        name: &NameRef,
        bot: Option<Bot>,
    ) -> Result<Index, Refusal> {
        let user = name.id(context.index);
        match name {
            NameRef::New(name) => self.names.introduce(user, name),
            _ if user == 0 || self.names.is_deleted(user) => return Err(Refusal::UserExists),
            _ if self.is_handle(user) => return Err(Refusal::UserExists),
            // A restore has reserved the name.
            _ if context.is_restored => {}
            _ if self.has(user) || self.names.is_listed(user) => {
                return Err(Refusal::UserExists);
            }
            // Nothing would tell its messages from those of the hooks that had the name.
            _ if bot != Some(Bot::Hook) && self.is_hook(user) => return Err(Refusal::UserExists),
            _ => {}
        }
        if bot.is_some() {
            self.set_bot(user, bot);
        }
        self.set_state(user, AccountState::Passwordless, context.index);
        Ok(user)
    }

    pub(crate) fn user_names(&self) -> &Names {
        &self.names
    }

    /// Gives a name its id. The user is not listed yet.
    pub(crate) fn introduce_user(&mut self, user: Index, name: &Text) {
        self.names.introduce(user, name);
    }

    /// Whether the name was first that of a bot, a hook or a provisioned person.
    pub(crate) fn was_named_by_another(&self, user: Index) -> bool {
        self.is_bot(user) || self.was_hook(user) || self.is_provisioned(user)
    }

    /// The last entry that deleted an account; 0 for none.
    pub(crate) fn account_deleted_at(&self) -> Index {
        self.deleted_at
    }
}

/// Lets the devices of a user know that their tokens or bots have changed. An operator has none.
pub(crate) fn note_person(chat: &mut ChatState, user: Index) {
    if user != OPERATOR {
        chat.note(Change::Account { user });
    }
}

pub(crate) fn list_user(chat: &mut ChatState, user: Index) {
    if chat.accounts.names.is_listed(user) {
        return;
    }
    // Clients add new people at the end of their lists, and `people_updates` relies on the order of those.
    if chat.accounts.names.listed_after(user).next().is_some() {
        chat.accounts.recent_people = RecentPeople::after(chat.last_applied() + 1);
    }
    chat.accounts.names.list(user);
    chat.accounts.note_numbered_namesakes(user);
    chat.accounts.reindex(user);
}

/// Leaves only the id of an account, and frees its name.
fn forget_user_in_accounts(chat: &mut ChatState, user: Index, index: Index) {
    remove_from_directory(chat, user);
    remove_display_name(chat, user);
    set_claimed_traces(chat, user, index, None);
    chat.accounts.listings.remove(user);
    chat.accounts.twins.remove(user);
    chat.accounts.notices.remove(&user);
    chat.accounts.set_bot(user, None);
    chat.accounts.unclaimed.remove(&user);
    chat.accounts.set_state(user, AccountState::Deleted, index);
    chat.accounts.names.release_name(user);
    chat.accounts.deleted_at = index;
    chat.accounts.reindex(user);
    note_changed_person(chat, user);
}

pub(crate) fn end_in_accounts(chat: &mut ChatState, ending: Ending, index: Index) {
    match ending {
        Ending::AccountDeleted(user) => forget_user_in_accounts(chat, user, index),
        Ending::Sessions(..)
        | Ending::SessionKey
        | Ending::Credentials(_)
        | Ending::AccountDeactivated(_)
        | Ending::ChannelDeleted(_) => {}
    }
}
