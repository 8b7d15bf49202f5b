//! Accounts: how users prove their names.
//!
//! A password works anywhere. A session begins with a login. A name without a password has only the session
//! of its first login, and that session can set a password. Any other client needs an invitation for the
//! name.
//!
//! Sessions are not stored. What can be checked without the log is in the session itself
//! ([`super::sessions`]). This module records which sessions ended early.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::operation::ApplyContext;
use super::sessions::SessionClaims;
use super::snapshot::Texts;
use crate::clock::WallTime;
use crate::log::{ErasableData, Index, Text};

/// How long an unused session stays valid. Each login with it extends it.
pub const SESSION_LIFETIME: Duration = Duration::from_secs(30 * 24 * 3600);

/// A password hash. It is computed where a request enters, not in this crate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct PasswordHash(pub(crate) Text);

impl PasswordHash {
    /// Wraps the hash of a password.
    pub fn new(hash: &str) -> Self {
        Self(hash.into())
    }

    /// Stands for a password that was replaced later. No password matches it.
    pub const ERASED: Self = Self(Text::Erased([0; 16]));

    /// The hash; `None` if a later password has replaced it.
    pub fn as_str(&self) -> Option<&str> {
        self.0.as_str()
    }

    /// Whether it is in the form that the log holds.
    pub fn is_salted(&self) -> bool {
        !matches!(self.0, Text::Plain(_))
    }
}

/// All hashes count as equal, because each attempt of the same request draws another salt.
impl Hash for PasswordHash {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// A password that is in force.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(into = "StoredPassword", from = "StoredPassword")]
pub struct Password {
    /// The entry that set it.
    pub set: Index,
    /// The hash that it is checked against.
    pub hash: Arc<str>,
}

impl Password {
    /// A dummy hash that matches no password, for constant-time checks.
    pub fn unusable() -> Self {
        let (salt, hash) = ("A".repeat(22), "A".repeat(43));
        Self { set: 0, hash: format!("$argon2id$v=19$m=19456,t=2,p=1${salt}${hash}").into() }
    }
}

/// The hash of bots, and of people who use single sign-on. It matches no password, but unlike a name without a password, the
/// account must be proven for everything.
static ABSENT: LazyLock<Arc<str>> =
    LazyLock::new(|| Password::unusable().hash.replacen("$A", "$B", 1).into());
static UNUSABLE: LazyLock<Password> = LazyLock::new(Password::unusable);

/// What a snapshot has of a password.
#[derive(Serialize, Deserialize)]
enum StoredPassword {
    InEntry(Index),
    Unusable(Index),
    Absent(Index),
}

impl From<Password> for StoredPassword {
    fn from(Password { set, hash }: Password) -> Self {
        match hash {
            _ if hash == UNUSABLE.hash => Self::Unusable(set),
            _ if hash == *ABSENT => Self::Absent(set),
            _ => Self::InEntry(set),
        }
    }
}

impl From<StoredPassword> for Password {
    fn from(stored: StoredPassword) -> Self {
        match stored {
            StoredPassword::InEntry(set) => Self { set, hash: Arc::default() },
            StoredPassword::Unusable(set) => Self { set, hash: Arc::clone(&UNUSABLE.hash) },
            StoredPassword::Absent(set) => Self { set, hash: Arc::clone(&ABSENT) },
        }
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
struct Account {
    password: Option<Password>,
    /// Sessions that began before this entry are over.
    valid_from: Index,
    /// Sessions that were ended one by one, each with the time at which it would have expired.
    revoked_sessions: BTreeMap<u64, WallTime>,
    role: Role,
}

/// What a user may do in the whole chat.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Role {
    #[default]
    Member,
    /// An administrator whom another one has appointed.
    Admin,
    /// An administrator whom an operator has appointed. No other can dismiss them, and so none can take over their account.
    AdminByOperator,
}

/// The accounts of all users, by id.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Accounts(BTreeMap<Index, Account>);

impl Accounts {
    /// Reads the hashes that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        let passwords = self.0.values_mut().filter_map(|account| account.password.as_mut());
        for password in passwords.filter(|password| password.hash.is_empty()) {
            password.hash = texts.password_hash(password.set)?;
        }
        Some(())
    }

    /// Whether the user has an account with which to prove the name.
    pub(super) fn has(&self, user: Index) -> bool {
        self.0.contains_key(&user)
    }

    /// The entry that last replaced the user's account, if there is one.
    pub(super) fn valid_from(&self, user: Index) -> Option<Index> {
        Some(self.0.get(&user)?.valid_from)
    }

    /// The user's password, if there is one.
    pub(super) fn password(&self, user: Index) -> Option<&Password> {
        self.0.get(&user)?.password.as_ref()
    }

    /// The data to erase once the user's password is no longer in force.
    pub(super) fn password_data_to_erase(&self, user: Index) -> Vec<ErasableData> {
        self.password(user).map(|password| ErasableData::Text(password.set)).into_iter().collect()
    }

    /// Creates the author's account, or replaces its password. All earlier sessions end.
    pub(super) fn set_password(&mut self, context: ApplyContext, hash: Option<&PasswordHash>) {
        let hash = hash.map(|hash| hash.as_str().unwrap_or_default().into());
        self.replace(context.author, hash.map(|hash| Password { set: context.index, hash }), context.index);
    }

    /// Whether the user was banned from the chat. Only an invitation ends that.
    pub(super) fn is_disabled(&self, user: Index) -> bool {
        self.password(user).is_some_and(|password| password.hash == UNUSABLE.hash)
    }

    /// Ends all sessions of the user, and disables the password.
    pub(super) fn disable(&mut self, user: Index, index: Index) {
        self.replace(user, Some(Password { set: index, ..Password::unusable() }), index);
    }

    /// Creates an account that no password opens. All earlier sessions of the name end.
    pub(super) fn create_without_password(&mut self, user: Index, index: Index) {
        self.replace(user, Some(Password { set: index, hash: Arc::clone(&ABSENT) }), index);
    }

    pub(super) fn is_without_password(&self, user: Index) -> bool {
        self.password(user).is_some_and(|password| password.hash == *ABSENT)
    }

    /// Removes the account, because the name no longer belongs to the user.
    pub(super) fn remove(&mut self, user: Index) {
        self.0.remove(&user);
    }

    fn replace(&mut self, user: Index, password: Option<Password>, valid_from: Index) {
        let role = self.role(user);
        let revoked_sessions = BTreeMap::new();
        self.0.insert(user, Account { password, valid_from, revoked_sessions, role });
    }

    /// Whether the user is an administrator.
    pub(super) fn is_admin(&self, user: Index) -> bool {
        self.role(user) != Role::Member
    }

    pub(super) fn role(&self, user: Index) -> Role {
        self.0.get(&user).map_or(Role::Member, |account| account.role)
    }

    /// The administrators.
    pub(super) fn admins(&self) -> impl Iterator<Item = Index> {
        self.0.iter().filter(|(_, account)| account.role != Role::Member).map(|(user, _)| *user)
    }

    /// Changes the role of a user who has an account.
    pub(super) fn set_role(&mut self, user: Index, role: Role) {
        if let Some(account) = self.0.get_mut(&user) {
            account.role = role;
        }
    }

    /// Ends all sessions of the user.
    pub(super) fn end_all(&mut self, context: ApplyContext) {
        if let Some(account) = self.0.get_mut(&context.author) {
            account.valid_from = context.index;
            account.revoked_sessions.clear();
        }
    }

    /// Ends one session of the user. `now` is log time.
    pub(super) fn end(&mut self, user: Index, session: u64, now: WallTime) {
        let Some(account) = self.0.get_mut(&user) else { return };
        account.revoked_sessions.retain(|_, until| *until > now);
        // The session may have been extended a moment ago.
        account.revoked_sessions.insert(session, now.plus(SESSION_LIFETIME));
    }

    /// Returns a session of the user that is valid from now on.
    pub(super) fn begin(&self, user: Index, now: WallTime, id: u64) -> Option<SessionClaims> {
        let account = self.0.get(&user)?;
        // Without a password, a user whose session expires would lose the name.
        let until = if account.password.is_some() { now.plus(SESSION_LIFETIME) } else { WallTime::NEVER };
        Some(SessionClaims { user, valid_from: account.valid_from, until, id })
    }

    /// Whether a correctly signed session is still valid.
    pub(super) fn is_valid(&self, session: &SessionClaims, now: WallTime) -> bool {
        let account = self.0.get(&session.user);
        account.is_some_and(|account| {
            session.valid_from == account.valid_from
                && now < session.until
                && !account.revoked_sessions.contains_key(&session.id)
        })
    }
}
