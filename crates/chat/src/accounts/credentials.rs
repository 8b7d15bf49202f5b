//! How users prove their names.
//!
//! A password works anywhere. A session begins with a login. A name without a password has only the session
//! of its first login, and that session can set a password. Any other client needs an invitation for the
//! name.
//!
//! Sessions are not stored. What can be checked without the log is in the session itself
//! ([`super::sessions`]). This module records which sessions ended early, and drops their [devices](super::devices) in the same step.

use std::collections::BTreeSet;
use std::sync::Arc;

use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index, Name};
use papo_protocol::{PasswordHash, Refusal, SESSION_LIFETIME, SessionClaims};
use serde::{Deserialize, Serialize};

use super::Accounts;
use super::devices::Devices;
use crate::ChatState;
use crate::erasable_text::Texts;
use crate::operation::ApplyContext;
use crate::timekeeping::spent_ids::SpentIds;

/// A password that is in force.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Password {
    /// The entry that set it.
    pub set: Index,
    /// The hash that it is checked against. It is erasable, so a snapshot lacks it.
    #[serde(skip)]
    pub hash: Arc<str>,
}

impl Password {
    /// A dummy hash that matches no password, for constant-time checks.
    pub fn unusable() -> Self {
        let (salt, hash) = ("A".repeat(22), "A".repeat(43));
        Self { set: 0, hash: format!("$argon2id$v=19$m=19456,t=2,p=1${salt}${hash}").into() }
    }
}

/// Compares the entries only: a replica that learned the log later may lack the hash of a replaced password.
impl PartialEq for Password {
    fn eq(&self, other: &Self) -> bool {
        self.set == other.set
    }
}

impl Eq for Password {}

/// How one user proves a name.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Account {
    state: AccountState,
    /// Sessions that began before this entry are over.
    valid_from: Index,
    /// Sessions that were ended one by one, each with the time at which it would have expired.
    revoked_sessions: SpentIds,
    role: Role,
    /// The id and the `valid_from` of one earlier session that goes on.
    spared: Option<(u64, Index)>,
    /// Whether a deactivation has ended its password, and it has had none since.
    has_lost_password: bool,
    devices: Devices,
    /// The entry that last ended the sessions without a row in `devices`. Unlike `valid_from`, it ends no invitation or link.
    unlisted_ended_at: Index,
    /// The sessions that had a row then.
    listed_then: BTreeSet<u64>,
}

impl Account {
    /// The `valid_from` of new sessions.
    fn sessions_from(&self) -> Index {
        self.valid_from.max(self.unlisted_ended_at)
    }
}

/// What proves an account, or why nothing does.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum AccountState {
    /// It has only the session of its first login. In mode `open`, anybody can speak under its name.
    #[default]
    Unprotected,
    Password(Password),
    /// Only a token or single sign-on proves it.
    Passwordless,
    /// An administrator has removed it from the chat. Only an invitation ends that.
    Expelled,
    /// Only its id is left.
    Deleted,
}

/// What a user may do in the whole chat.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Role {
    #[default]
    Member,
    /// An administrator whom another one has appointed.
    Admin,
    /// An administrator whom an operator has appointed. No other can dismiss them, and so none can take over their account.
    AdminByOperator,
}

impl Accounts {
    /// Reads the hashes that a snapshot lacks.
    pub(super) fn load_passwords(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        for account in self.by_user.values_mut() {
            if let AccountState::Password(password) = &mut account.state {
                password.hash = texts.password_hash(password.set)?;
            }
        }
        Some(())
    }

    fn get(&self, user: Index) -> Option<&Account> {
        self.by_user.get(&user).filter(|account| account.state != AccountState::Deleted)
    }

    /// `None` for a name that nobody has registered.
    pub(crate) fn state(&self, user: Index) -> Option<&AccountState> {
        Some(&self.by_user.get(&user)?.state)
    }

    /// Whether the user has an account with which to prove the name.
    pub(crate) fn has(&self, user: Index) -> bool {
        self.get(user).is_some()
    }

    /// Whether nobody can speak under the name without proving it.
    pub(crate) fn is_protected(&self, user: Index) -> bool {
        self.get(user).map_or_else(
            || self.handles.contains(&user),
            |account| account.state != AccountState::Unprotected,
        )
    }

    /// The entry that last replaced the user's account, if there is one.
    pub(crate) fn valid_from(&self, user: Index) -> Option<Index> {
        Some(self.get(user)?.valid_from)
    }

    /// The entry that has deleted the user's account.
    pub(crate) fn deletion_of(&self, user: Index) -> Option<Index> {
        let account = self.by_user.get(&user)?;
        (account.state == AccountState::Deleted).then_some(account.valid_from)
    }

    /// The user's password, if there is one.
    pub(crate) fn password(&self, user: Index) -> Option<&Password> {
        let AccountState::Password(password) = self.state(user)? else { return None };
        Some(password)
    }

    /// The users whose accounts are in this state.
    pub(crate) fn all_in(&self, state: &AccountState) -> impl Iterator<Item = Index> {
        self.by_user.iter().filter(move |(_, account)| account.state == *state).map(|(user, _)| *user)
    }

    /// The data to erase once the user's password is no longer in force.
    pub(crate) fn password_data_to_erase(&self, user: Index) -> Vec<ErasableData> {
        self.password(user).map(|password| ErasableData::Text(password.set)).into_iter().collect()
    }

    /// Creates the author's account, or replaces its password. All earlier sessions end.
    pub(crate) fn set_password(&mut self, context: ApplyContext, hash: Option<&PasswordHash>) {
        let password = |hash: &PasswordHash| Password {
            set: context.index,
            hash: hash.as_str().unwrap_or_default().into(),
        };
        let state = hash.map(password).map_or(AccountState::Unprotected, AccountState::Password);
        self.set_state(context.author, state, context.index);
    }

    /// Creates the account, or changes its state at the entry `index`. All earlier sessions end.
    pub(crate) fn set_state(&mut self, user: Index, state: AccountState, index: Index) {
        let role = if state == AccountState::Deleted { Role::Member } else { self.role(user) };
        let had_lost_it = self.get(user).is_some_and(|account| account.has_lost_password);
        let has_lost_password = match state {
            AccountState::Expelled => had_lost_it || self.password(user).is_some(),
            AccountState::Passwordless => had_lost_it,
            AccountState::Unprotected | AccountState::Password(_) | AccountState::Deleted => false,
        };
        self.by_user.insert(
            user,
            Account { state, valid_from: index, role, has_lost_password, ..Account::default() },
        );
        self.reindex(user);
    }

    /// Leaves an account that has a password only its other ways in. Its sessions go on.
    pub(crate) fn remove_password(&mut self, user: Index) {
        if let Some(Account { state: state @ AccountState::Password(_), .. }) = self.by_user.get_mut(&user) {
            *state = AccountState::Passwordless;
            self.reindex(user);
        }
    }

    /// Makes the name one that nobody has registered.
    pub(crate) fn remove(&mut self, user: Index) {
        self.by_user.remove(&user);
        self.reindex(user);
    }

    /// Whether the user is an administrator.
    pub fn is_admin(&self, user: Index) -> bool {
        self.role(user) != Role::Member
    }

    pub(crate) fn role(&self, user: Index) -> Role {
        self.by_user.get(&user).map_or(Role::Member, |account| account.role)
    }

    /// The administrators.
    pub(crate) fn admins(&self) -> impl Iterator<Item = Index> {
        self.indexes.admins.iter().copied()
    }

    /// Whether the chat has an administrator.
    pub fn has_admin(&self) -> bool {
        self.admins().next().is_some()
    }

    /// Changes the role of a user who has an account.
    pub(crate) fn set_role(&mut self, user: Index, role: Role) {
        if let Some(account) = self.by_user.get_mut(&user) {
            if account.role == Role::Member && role != Role::Member {
                self.appointments += 1;
            }
            account.role = role;
            self.reindex(user);
        }
    }

    pub(crate) const fn appointments(&self) -> u64 {
        self.appointments
    }

    /// Ends all sessions of the user.
    pub(crate) fn end_all(&mut self, user: Index, index: Index) {
        if let Some(account) = self.by_user.get_mut(&user) {
            account.valid_from = index;
            account.revoked_sessions = SpentIds::default();
            account.spared = None;
            account.devices = Devices::default();
        }
    }

    /// Whether the entry `index` or a later one has ended all sessions of the user.
    pub(crate) fn have_all_ended_since(&self, user: Index, index: Index) -> bool {
        self.get(user).is_some_and(|account| account.valid_from >= index && account.spared.is_none())
    }

    /// Ends all sessions of the user but one.
    pub(crate) fn end_others(&mut self, context: ApplyContext, session: u64) {
        if let Some(account) = self.by_user.get_mut(&context.author) {
            let before = std::mem::replace(&mut account.valid_from, context.index);
            account.spared = account.spared.filter(|(id, _)| *id == session).or(Some((session, before)));
            account.devices.keep_only(session);
        }
    }

    /// Ends the sessions of the user that have no row of their own in the list of devices.
    pub(crate) fn end_unlisted(&mut self, user: Index, index: Index) {
        if let Some(account) = self.by_user.get_mut(&user) {
            account.unlisted_ended_at = index;
            account.listed_then = account.devices.by_session.keys().copied().collect();
            account.devices.older = None;
        }
    }

    /// The entry that last ended the user's unlisted sessions, alone or with all others.
    pub(crate) fn sessions_from(&self, user: Index) -> Option<Index> {
        Some(self.get(user)?.sessions_from())
    }

    pub(crate) fn devices(&self, user: Index) -> Option<&Devices> {
        Some(&self.get(user)?.devices)
    }

    pub(crate) fn has_device(&self, user: Index, session: u64) -> bool {
        self.devices(user).is_some_and(|devices| devices.by_session.contains_key(&session))
    }

    pub(crate) fn devices_mut(&mut self, user: Index) -> Option<&mut Devices> {
        Some(&mut self.by_user.get_mut(&user)?.devices)
    }

    pub(crate) fn all_devices_mut(&mut self) -> impl Iterator<Item = &mut Devices> {
        self.by_user.values_mut().map(|account| &mut account.devices)
    }

    /// Whether that session was ended, however long ago.
    pub(crate) fn was_ended(&self, session: &SessionClaims) -> bool {
        self.get(session.user).is_some_and(|account| account.revoked_sessions.remembers(session.id))
    }

    /// Ends one session of the user. The clock may show any time from `earliest` to `latest`.
    pub(crate) fn end(&mut self, user: Index, session: u64, earliest: WallTime, latest: WallTime) {
        let Some(account) = self.by_user.get_mut(&user) else { return };
        account.devices.by_session.remove(&session);
        account.revoked_sessions.expire(earliest);
        // The session may have been extended a moment ago.
        account.revoked_sessions.insert(session, latest.plus(SESSION_LIFETIME));
    }

    /// Returns a session of the user that is valid from now on.
    pub(crate) fn begin(&self, user: Index, now: WallTime, id: u64) -> Option<SessionClaims> {
        let account = self.get(user)?;
        // Without a password, a user whose session expires would lose the name.
        let until = if self.is_protected(user) { now.plus(SESSION_LIFETIME) } else { WallTime::NEVER };
        Some(SessionClaims { user, valid_from: account.sessions_from(), until, id })
    }

    /// Whether a correctly signed session is still valid.
    pub(crate) fn is_valid(&self, session: &SessionClaims, now: WallTime) -> bool {
        let account = self.get(session.user);
        account.is_some_and(|account| {
            let is_spared =
                account.spared.is_some_and(|(id, from)| id == session.id && from <= session.valid_from);
            let is_current = (account.valid_from..=account.sessions_from()).contains(&session.valid_from);
            let was_unlisted =
                session.valid_from < account.unlisted_ended_at && !account.listed_then.contains(&session.id);
            (is_current || is_spared)
                && !was_unlisted
                && now < session.until
                && !account.revoked_sessions.has(session.id)
        })
    }
}

/// The password of that user, if the name has one.
pub fn password<'a>(chat: &'a ChatState, user: &Name) -> Option<&'a Password> {
    chat.accounts.password(chat.accounts.names.find(user)?)
}

/// Whether nobody can speak under that name without proving it.
pub fn is_protected(chat: &ChatState, user: &Name) -> bool {
    chat.accounts.names.find(user).is_some_and(|user| chat.accounts.is_protected(user))
}

impl Accounts {
    /// Whether the user has an account with which to prove the name.
    pub fn has_account(&self, user: &Name) -> bool {
        self.names.find(user).is_some_and(|user| self.has(user))
    }

    /// Whether only a token or single sign-on proves that account.
    pub fn is_without_password(&self, user: Index) -> bool {
        self.state(user) == Some(&AccountState::Passwordless)
    }

    /// The account that somebody means who logs in with this address. Of several, it is the first that has had it confirmed.
    pub fn account_with_login_address(&self, address: &str) -> Option<Name> {
        let may_log_in = |user: &Index| self.password(*user).is_some() && !self.has_suspended_address(*user);
        let user = self
            .accounts_with_address(address)
            .filter(may_log_in)
            .min_by_key(|user| (self.has_unconfirmed_address(*user), self.email_set_at(*user)))?;
        Some(self.account_name(user))
    }

    /// Whether an administrator has removed the user from the chat.
    pub fn is_removed(&self, user: Index) -> bool {
        self.state(user) == Some(&AccountState::Expelled)
    }

    /// Refuses a user under whose name anybody can speak.
    pub(crate) fn require_protected(&self, user: Index) -> Result<(), Refusal> {
        if self.is_protected(user) { Ok(()) } else { Err(Refusal::NoPassword) }
    }
}

/// Whether the user was reactivated, and still lacks the password that they had.
pub(crate) fn has_returned_without_password(chat: &ChatState, user: Index) -> bool {
    chat.cluster.rules().resets_lost_passwords()
        && chat.accounts.is_without_password(user)
        && chat.accounts.get(user).is_some_and(|account| account.has_lost_password)
}

/// Ends the password and all sessions of an account, until it is reactivated.
pub(crate) fn expel(chat: &mut ChatState, user: Index, index: Index) {
    chat.erasures.extend(chat.accounts.password_data_to_erase(user));
    chat.accounts.set_state(user, AccountState::Expelled, index);
}
