//! Which account each identity at a provider of single sign-on belongs to.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::Refusal;
use papo_protocol::log::{Index, Name, NameRef};
use serde::{Deserialize, Serialize};

use super::Credentials;
use crate::accounts::credentials::AccountState;
use crate::accounts::notices::NoticeKind;
use crate::operation::ApplyContext;
use crate::views::Change;
use crate::{ChatState, accounts, channels, credentials, programs};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Identities {
    accounts: IdentityMap,
    /// The identity that was last connected to each account.
    users: BTreeMap<Index, String>,
    /// The account that a disconnected identity has opened last.
    pub(crate) former: IdentityMap,
    /// The identities that may make an account, each with the one that was taken for theirs; 0 for a deleted one.
    admitted: BTreeMap<String, Index>,
    /// The accounts that have lost an identity. The user groups take them, so it is empty between entries.
    #[serde(skip)]
    disconnected: Vec<Index>,
}

/// Leads from identities to accounts, and back.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct IdentityMap {
    by_identity: BTreeMap<String, Index>,
    by_user: BTreeSet<(Index, String)>,
}

impl IdentityMap {
    pub(crate) fn get(&self, identity: &str) -> Option<&Index> {
        self.by_identity.get(identity)
    }

    /// The identities of an account, ascending.
    fn of(&self, user: Index) -> impl Iterator<Item = &String> {
        self.by_user.range((user, String::new())..(user + 1, String::new())).map(|(_, identity)| identity)
    }

    /// Returns the account to which the identity has led before.
    fn insert(&mut self, identity: String, user: Index) -> Option<Index> {
        let before = self.remove(&identity);
        self.by_user.insert((user, identity.clone()));
        self.by_identity.insert(identity, user);
        before
    }

    fn remove(&mut self, identity: &str) -> Option<Index> {
        let (identity, user) = self.by_identity.remove_entry(identity)?;
        self.by_user.remove(&(user, identity));
        Some(user)
    }

    /// Removes and returns the identities of an account.
    fn take(&mut self, user: Index) -> Vec<String> {
        let identities: Vec<_> = self.of(user).cloned().collect();
        for identity in &identities {
            self.remove(identity);
        }
        identities
    }
}

impl Identities {
    /// How many of these accounts have an identity. The time depends on the smaller number.
    pub(super) fn count_among(&self, users: &BTreeSet<Index>) -> usize {
        if users.len() < self.users.len() {
            users.iter().filter(|user| self.has_user(**user)).count()
        } else {
            self.users.keys().filter(|user| users.contains(user)).count()
        }
    }
    pub(crate) fn get(&self, identity: &str) -> Option<&Index> {
        self.accounts.get(identity)
    }

    pub(super) fn has_user(&self, user: Index) -> bool {
        self.users.contains_key(&user)
    }

    pub(crate) fn insert(&mut self, identity: String, user: Index) {
        self.former.remove(&identity);
        self.admitted.remove(&identity);
        self.users.insert(user, identity.clone());
        // Only a restore or an administrator moves an identity to another account.
        let Some(before) = self.accounts.insert(identity, user).filter(|before| *before != user) else {
            return;
        };
        self.users.remove(&before);
        self.disconnected.push(before);
        // A move leaves each account that has several identities with the last in their order.
        if self.users.len() != self.accounts.by_user.len() {
            self.users = self.accounts.by_user.iter().cloned().collect();
        }
    }

    pub(crate) fn remove_user(&mut self, user: Index) {
        if self.users.remove(&user).is_some() {
            self.disconnected.push(user);
            for identity in self.accounts.take(user) {
                self.former.insert(identity, user);
            }
        }
    }

    pub(crate) fn take_disconnected(&mut self) -> Vec<Index> {
        std::mem::take(&mut self.disconnected)
    }

    pub(super) fn forget_former(&mut self, user: Index) {
        self.former.take(user);
    }

    pub(crate) fn admit(&mut self, identity: &str, beside: Index) {
        if self.get(identity).is_none() {
            self.admitted.insert(identity.to_owned(), beside);
        }
    }

    pub(crate) fn admitted_beside(&self, identity: &str) -> Option<Index> {
        self.admitted.get(identity).copied()
    }
}

/// The name of the account that belongs to an identity of single sign-on.
pub fn account_of_identity(chat: &ChatState, identity: &str) -> Option<Name> {
    chat.credentials.identities.get(identity).map(|user| chat.accounts.user_names().name(*user))
}

impl Credentials {
    pub(crate) fn identity_of(&self, user: Index) -> Option<String> {
        self.identities.accounts.of(user).next().cloned()
    }

    /// The identity that was last connected to the account. Only an import can give it a second one.
    pub(crate) fn login_of(&self, user: Index) -> Option<&str> {
        self.identities.users.get(&user).map(String::as_str)
    }

    pub(crate) fn withdraw_admission(&mut self, identity: &str) {
        self.identities.admitted.remove(identity);
    }

    /// Whether the user can log in by single sign-on.
    pub(crate) fn has_identity(&self, user: Index) -> bool {
        self.identities.has_user(user)
    }

    pub(crate) fn is_known_identity(&self, identity: &str) -> bool {
        self.identities.get(identity).is_some()
    }

    pub(crate) fn is_suspended_login(&self, user: Index, identity: &str) -> bool {
        self.suspended_login(user).is_some_and(|suspended| suspended == identity)
    }

    /// The login that `reinstate` would give back. An administrator may have given it to another account since.
    pub(crate) fn suspended_login(&self, user: Index) -> Option<&String> {
        self.suspended_logins.get(&user).filter(|identity| !self.is_known_identity(identity))
    }
}

/// Returns the account, if the author may let somebody into it.
pub(crate) fn require_connectable(
    chat: &ChatState,
    context: ApplyContext,
    user: &NameRef,
) -> Result<Index, Refusal> {
    let user = chat.accounts.require_managed_person(context, user)?;
    context.require(chat.accounts.may_give_away(context.author, user))?;
    if chat.accounts.is_removed(user) && !context.is_restored {
        Err(Refusal::AccountDeactivated)
    } else {
        Ok(user)
    }
}

/// Makes an identity the only one of an account, because an administrator says so.
pub(crate) fn hand_over_login(chat: &mut ChatState, context: ApplyContext, user: Index, identity: &str) {
    // Nobody stays in an account that their login no longer opens.
    let left = chat.credentials.identities.get(identity).copied();
    for account in left.into_iter().chain(chat.credentials.has_identity(user).then_some(user)) {
        credentials::end_sessions_of(chat, account, context.index);
        if programs::ends_own_tokens(chat, context) {
            programs::revoke_own_tokens(chat, account);
        }
        accounts::note_changed_person(chat, account);
    }
    if chat.accounts.is_unclaimed(user) {
        channels::join_default_channels(chat, user);
    }
    chat.credentials.identities.remove_user(user);
    connect(chat, user, identity, context.index);
    credentials::note_sign_on(chat, context, user);
    accounts::tell_owner(chat, context, user, NoticeKind::LoginConnected);
}

pub(crate) fn connect(chat: &mut ChatState, user: Index, identity: &str, index: Index) {
    chat.credentials.identities.insert(identity.to_owned(), user);
    credentials::remove_refused_logins(chat, |refusal| refusal.identity == identity);
    chat.accounts.claim(user);
    if !chat.accounts.is_protected(user) {
        channels::replace_topics_of(chat, user, index);
    }
    // This ends the invitations for its name.
    if !chat.accounts.is_removed(user) && chat.accounts.password(user).is_none() {
        chat.accounts.set_state(user, AccountState::Passwordless, index);
    }
    accounts::note_changed_person(chat, user);
}

/// Has the user's single sign-on refused until it is connected again.
pub(crate) fn disconnect_login(chat: &mut ChatState, user: Index) {
    chat.credentials.identities.remove_user(user);
    chat.note(Change::Person { user });
}

/// Refuses to connect a suspended login to its account again, which only `reinstate` may do.
pub(crate) fn require_unsuspended_login(
    chat: &ChatState,
    context: ApplyContext,
    user: Index,
    identity: &str,
) -> Result<(), Refusal> {
    let is_checked = chat.cluster.rules().guards_suspended_logins() && !context.is_restored;
    if is_checked && chat.credentials.is_suspended_login(user, identity) {
        Err(Refusal::LoginSuspended)
    } else {
        Ok(())
    }
}
