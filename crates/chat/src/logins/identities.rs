//! Which account each identity at a provider of single sign-on belongs to.

use std::collections::BTreeMap;

use papo_protocol::Refusal;
use papo_protocol::log::{Index, Name, NameRef};
use serde::{Deserialize, Serialize};

use crate::ChatState;
use crate::accounts::credentials::AccountState;
use crate::accounts::identify::{Claims, Source};
use crate::accounts::notices::NoticeKind;
use crate::operation::ApplyContext;
use crate::views::Change;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Identities {
    accounts: BTreeMap<String, Index>,
    /// The inverse of `accounts`.
    users: BTreeMap<Index, String>,
    /// The account that a disconnected identity has opened last.
    former: BTreeMap<String, Index>,
    /// The identities that may make an account, each with the one that was taken for theirs; 0 for a deleted one.
    admitted: BTreeMap<String, Index>,
}

impl Identities {
    pub(super) fn get(&self, identity: &str) -> Option<&Index> {
        self.accounts.get(identity)
    }

    pub(super) fn has_user(&self, user: Index) -> bool {
        self.users.contains_key(&user)
    }

    pub(super) fn insert(&mut self, identity: String, user: Index) {
        self.former.remove(&identity);
        self.admitted.remove(&identity);
        self.users.insert(user, identity.clone());
        // Only a restore or an administrator moves an identity to another account.
        if self.accounts.insert(identity, user).is_some_and(|before| before != user) {
            self.users = self.accounts.iter().map(|(identity, user)| (*user, identity.clone())).collect();
        }
    }

    pub(super) fn remove_user(&mut self, user: Index) {
        if self.users.remove(&user).is_some() {
            self.former.extend(self.accounts.extract_if(.., |_, of| *of == user));
        }
    }

    pub(super) fn forget_former(&mut self, user: Index) {
        self.former.retain(|_, of| *of != user);
    }

    pub(super) fn admit(&mut self, identity: &str, beside: Index) {
        if !self.accounts.contains_key(identity) {
            self.admitted.insert(identity.to_owned(), beside);
        }
    }

    pub(super) fn admitted_beside(&self, identity: &str) -> Option<Index> {
        self.admitted.get(identity).copied()
    }
}

impl ChatState {
    /// The name of the account that belongs to an identity of single sign-on.
    pub fn account_of_identity(&self, identity: &str) -> Option<Name> {
        self.logins.identities.get(identity).map(|user| self.user_names().name(*user))
    }

    /// What the chat itself knows of an identity.
    pub(crate) fn claims_of_identity(&self, source: Source, identity: &str) -> Claims<'static> {
        let identities = &self.logins.identities;
        let admitted_beside = identities.admitted_beside(identity);
        Claims {
            connected: identities.get(identity).copied(),
            disconnected: identities.former.get(identity).copied().filter(|_| admitted_beside.is_none()),
            admitted_beside,
            ..Claims::from(source)
        }
    }

    pub(crate) fn identity_of(&self, user: Index) -> Option<String> {
        self.logins
            .identities
            .accounts
            .iter()
            .find(|(_, of)| **of == user)
            .map(|(identity, _)| identity.clone())
    }

    /// Gives the author's account to a new identity, if nobody has used it. An identity that it has already changes nothing.
    pub(super) fn claim_by_sign_on(&mut self, context: ApplyContext, identity: &str) -> Result<(), Refusal> {
        let user = context.author;
        let known = self.logins.identities.get(identity).copied();
        let is_open = self.is_claimable(user) && !self.has_suspended_address(user);
        context.require(!self.is_removed(user) && known.map_or(is_open, |it| it == user))?;
        if let Some(other) = known {
            // A backup may have another account for the same login.
            self.decide_twins(user, other, true);
        } else {
            self.connect(user, identity, context.index);
            self.join_default_channels(user);
        }
        Ok(())
    }

    /// Returns the account, if the author may let somebody into it.
    pub(crate) fn require_connectable(
        &self,
        context: ApplyContext,
        user: &NameRef,
    ) -> Result<Index, Refusal> {
        let user = self.require_managed_person(context, user)?;
        context.require(self.may_give_away(context.author, user))?;
        if self.is_removed(user) && !context.is_restored {
            Err(Refusal::AccountDeactivated)
        } else {
            Ok(user)
        }
    }

    /// Makes an identity the only one of an account, because an administrator says so.
    pub(crate) fn hand_over_login(&mut self, context: ApplyContext, user: Index, identity: &str) {
        // Nobody stays in an account that their login no longer opens.
        let left = self.logins.identities.get(identity).copied();
        for account in left.into_iter().chain(self.has_identity(user).then_some(user)) {
            self.end_sessions_of(account, context.index);
            if self.ends_own_tokens(context) {
                self.revoke_own_tokens(account);
            }
            self.note_changed_person(account);
        }
        if self.is_unclaimed(user) {
            self.join_default_channels(user);
        }
        self.logins.identities.remove_user(user);
        self.connect(user, identity, context.index);
        self.note_sign_on(context, user);
        self.tell_owner(context, user, NoticeKind::LoginConnected);
    }

    fn connect(&mut self, user: Index, identity: &str, index: Index) {
        self.logins.identities.insert(identity.to_owned(), user);
        self.remove_refused_logins(|refusal| refusal.identity == identity);
        self.claim(user);
        if !self.accounts.is_protected(user) {
            self.replace_topics_of(user, index);
        }
        // This ends the invitations for its name.
        if !self.is_removed(user) && self.accounts.password(user).is_none() {
            self.accounts.set_state(user, AccountState::Passwordless, index);
        }
        self.note_changed_person(user);
    }

    /// The identity that was last connected to the account. Only an import can give it a second one.
    pub(crate) fn login_of(&self, user: Index) -> Option<&str> {
        self.logins.identities.users.get(&user).map(String::as_str)
    }

    /// Has the user's single sign-on refused until it is connected again.
    pub(crate) fn disconnect_login(&mut self, user: Index) {
        self.logins.identities.remove_user(user);
        self.note(Change::Person { user });
    }

    pub(crate) fn withdraw_admission(&mut self, identity: &str) {
        self.logins.identities.admitted.remove(identity);
    }

    /// Whether the user can log in by single sign-on.
    pub(crate) fn has_identity(&self, user: Index) -> bool {
        self.logins.identities.has_user(user)
    }

    pub(crate) fn is_known_identity(&self, identity: &str) -> bool {
        self.logins.identities.get(identity).is_some()
    }
}
