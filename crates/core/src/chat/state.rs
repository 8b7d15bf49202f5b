use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use papo_replica::HistoryDigest;
use serde::{Deserialize, Serialize};

use super::accounts::bots::{Bot, OPERATOR};
use super::accounts::credentials::{AccountState, Accounts, Password};
use super::accounts::directory::Directory;
use super::accounts::guests::Guest;
use super::accounts::profiles::Profiles;
use super::accounts::recent_people::RecentPeople;
use super::accounts::sessions::{SessionClaims, SessionKey};
use super::attention::personal::Personal;
use super::attention::preferences::NotifyPreferences;
use super::attention::reminders::Reminders;
use super::attention::subscriptions::Subscriptions;
use super::channels::memberships::Memberships;
use super::channels::permissions::ChannelAccess;
use super::channels::tips::{ConversationId, Tips};
use super::channels::topic::PrivateTopics;
use super::cluster::desired_members::DesiredMembers;
use super::cluster::fork::Fork;
use super::erasable_text::ErasableText;
use super::files::Files;
use super::logins::identities::Identities;
use super::logins::invitation_links::InvitationLinks;
use super::logins::invitations::UsedInvitations;
use super::logins::second_factor::SecondFactors;
use super::messages::revisions::Revisions;
use super::names::Names;
use super::operation::{Field, Operation};
use super::programs::tokens::{TOKEN_PREFIX, Tokens};
use super::record::{Record, Timeline};
use super::requests::dedup_table::{DedupTable, RecordedOutcome};
use super::requests::fingerprint::RequestKey;
use super::retention::Retention;
use super::views::Change;
use crate::clock::{Lamport, WallTime};
use crate::log::{Bootstrap, ClusterId, Entry, ErasableData, Index, Name, NameKind, NameRef, RequestId};

/// The newest cluster version that this build supports. It cannot apply a log that needs a newer one.
pub const CLUSTER_VERSION: u32 = 3;

/// The state of the chat after some number of entries.
///
/// It is a function of those entries alone: replicas that applied the same log have equal states.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChatState {
    pub(super) last_applied: Index,
    pub(super) lamport: Lamport,
    pub(super) time: WallTime,
    pub(super) digest: HistoryDigest,
    pub(super) cluster_version: u32,
    pub(super) desired_members: DesiredMembers,
    pub(super) cluster: Option<ClusterId>,
    pub(super) forks: Vec<Fork>,
    pub(super) session_key: Option<SessionKey>,
    pub(super) users: Names,
    pub(super) accounts: Accounts,
    /// The last entry that deleted an account.
    pub(super) account_deleted_at: Index,
    /// The users who were imported from another system or provisioned, and have not logged in here yet.
    pub(super) unclaimed: BTreeSet<Index>,
    pub(super) directory: Directory,
    pub(super) guests: BTreeMap<Index, Guest>,
    /// The end dates of the guests who are not deactivated.
    pub(super) guest_ends: BTreeSet<(WallTime, Index)>,
    pub(super) second_factors: SecondFactors,
    /// The users whose messages are being deleted, each with the entry that asked for it.
    pub(super) bulk_deletions: BTreeMap<Index, Index>,
    /// When the last record was imported or restored.
    pub(super) imported_at: Option<WallTime>,
    pub(super) bots: BTreeMap<Index, Bot>,
    /// The people who have registered the name of former hooks.
    pub(super) named_by_hooks: BTreeSet<Index>,
    pub(super) tokens: Tokens,
    pub(super) identities: Identities,
    pub(super) recent_people: RecentPeople,
    pub(super) profiles: Profiles,
    pub(super) preferences: BTreeMap<Index, NotifyPreferences>,
    /// The pairs of a channel and a user who wants to be notified of all its messages.
    pub(super) watchers: BTreeSet<(Index, Index)>,
    pub(super) personal: BTreeMap<Index, Personal>,
    pub(super) reminders: Reminders,
    pub(super) subscriptions: Subscriptions,
    pub(super) channels: Names,
    /// The channels that new accounts join.
    pub(super) default_channels: BTreeSet<Index>,
    pub(super) memberships: Memberships,
    /// The last entry by which each user left a private channel, or lost anything as a guest.
    pub(super) left_private_at: BTreeMap<Index, Index>,
    /// The expulsions that were in force while channels were inherited, and so may have decided who owns one.
    pub(super) binding_expulsions: BTreeSet<Index>,
    /// The subjects of channels.
    pub(super) subjects: BTreeMap<Index, ErasableText>,
    pub(super) channel_access: BTreeMap<Index, ChannelAccess>,
    /// Deleted channels whose texts are not all erased yet.
    pub(super) purging: BTreeSet<Index>,
    /// The entries that deleted a channel.
    pub(super) channel_deletions: BTreeSet<Index>,
    /// For each edited message, the entry that holds its text; `None` for a deleted message. The views know this too, but
    /// only applying can decide what the second of two simultaneous edits erases.
    pub(super) revisions: Revisions,
    /// The messages that a restore brought without their text.
    pub(super) textless: Revisions,
    /// The entry that put cluster version 2 in force, and with it mentions and read markers.
    pub(super) tracked_since: Option<Index>,
    /// The conversations whose last message cannot be unread.
    pub(super) backfilling: BTreeSet<Timeline>,
    /// What the entry that is being applied changes in the views. Empty between entries.
    #[serde(skip)]
    pub(super) changes: Vec<Change>,
    /// What it has removed from the state, and erases besides what its operation names. Empty between entries.
    #[serde(skip)]
    pub(super) erasures: Vec<ErasableData>,
    pub(super) files: Files,
    pub(super) retention: Retention,
    pub(super) private_topics: PrivateTopics,
    pub(super) invitations: UsedInvitations,
    pub(super) invitation_links: InvitationLinks,
    pub(super) tips: Tips,
    pub(super) dedup_table: DedupTable,
}

/// Short, and without the cluster's secrets.
impl fmt::Debug for ChatState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ChatState")
            .field("last_applied", &self.last_applied)
            .field("digest", &self.digest)
            .field("cluster_version", &self.cluster_version)
            .field("users", &self.users().len())
            .field("channels", &self.channels().len())
            .finish_non_exhaustive()
    }
}

impl Default for ChatState {
    fn default() -> Self {
        Self::new()
    }
}

impl ChatState {
    /// The state before the first entry.
    pub fn new() -> Self {
        Self {
            last_applied: 0,
            lamport: Lamport::default(),
            time: WallTime::UNIX_EPOCH,
            digest: HistoryDigest::default(),
            cluster_version: 0,
            desired_members: DesiredMembers::default(),
            cluster: None,
            forks: Vec::new(),
            session_key: None,
            users: Names::default(),
            accounts: Accounts::default(),
            account_deleted_at: 0,
            unclaimed: BTreeSet::new(),
            directory: Directory::default(),
            guests: BTreeMap::new(),
            guest_ends: BTreeSet::new(),
            second_factors: SecondFactors::default(),
            bulk_deletions: BTreeMap::new(),
            imported_at: None,
            bots: BTreeMap::new(),
            named_by_hooks: BTreeSet::new(),
            tokens: Tokens::default(),
            identities: Identities::default(),
            recent_people: RecentPeople::default(),
            profiles: Profiles::default(),
            preferences: BTreeMap::new(),
            watchers: BTreeSet::new(),
            personal: BTreeMap::new(),
            reminders: Reminders::default(),
            subscriptions: Subscriptions::default(),
            channels: Names::default(),
            default_channels: BTreeSet::new(),
            memberships: Memberships::default(),
            left_private_at: BTreeMap::new(),
            binding_expulsions: BTreeSet::new(),
            subjects: BTreeMap::new(),
            channel_access: BTreeMap::new(),
            purging: BTreeSet::new(),
            channel_deletions: BTreeSet::new(),
            revisions: Revisions::default(),
            textless: Revisions::default(),
            tracked_since: None,
            backfilling: BTreeSet::new(),
            changes: Vec::new(),
            erasures: Vec::new(),
            files: Files::default(),
            retention: Retention::default(),
            private_topics: PrivateTopics::default(),
            invitations: UsedInvitations::default(),
            invitation_links: InvitationLinks::new(),
            tips: Tips::default(),
            dedup_table: DedupTable::default(),
        }
    }

    /// The index of the last applied entry, 0 for none.
    pub fn last_applied(&self) -> Index {
        self.last_applied
    }

    /// The Lamport clock of the last applied entry.
    pub fn lamport(&self) -> Lamport {
        self.lamport
    }

    /// Log time: the time of the last applied entry.
    pub fn time(&self) -> WallTime {
        self.time
    }

    /// A hash over all applied entries and their outcomes.
    pub fn digest(&self) -> HistoryDigest {
        self.digest
    }

    /// The cluster version, which decides how entries are applied; 0 before the cluster is founded.
    pub fn cluster_version(&self) -> u32 {
        self.cluster_version
    }

    /// The desired members; none before the cluster is founded.
    pub fn desired_members(&self) -> &DesiredMembers {
        &self.desired_members
    }

    /// The display names of all users, in the order of their first login.
    pub fn users(&self) -> impl ExactSizeIterator<Item = &str> + DoubleEndedIterator {
        self.users.iter()
    }

    /// The user's display name, found in any spelling; `None` if there is no such user.
    pub fn user(&self, name: &Name) -> Option<&str> {
        self.users.find_listed(name).map(|id| self.users.display(id))
    }

    /// The display names of all channels, in the order in which they were created.
    pub fn channels(&self) -> impl ExactSizeIterator<Item = &str> + DoubleEndedIterator {
        self.channels.iter()
    }

    /// The channel's display name, found in any spelling; `None` if there is no such channel.
    pub fn channel(&self, name: &Name) -> Option<&str> {
        self.channels.find(name).map(|id| self.channels.display(id))
    }

    /// The id of the user or channel with that name.
    pub fn id_of(&self, kind: NameKind, name: &Name) -> Option<Index> {
        self.names(kind).find(name)
    }

    fn names(&self, kind: NameKind) -> &Names {
        match kind {
            NameKind::User => &self.users,
            NameKind::Channel => &self.channels,
        }
    }

    /// The channels that the user has joined, oldest first, each with its id and its display name; none for
    /// an unknown user.
    pub fn joined(&self, user: &Name) -> impl Iterator<Item = (Index, &str)> {
        let joined = self.users.find(user).into_iter().flat_map(|user| self.channels_of(user));
        joined.map(|channel| (channel, self.channels.display(channel)))
    }

    /// Whether the channel with this id was deleted.
    pub fn is_deleted_channel(&self, channel: Index) -> bool {
        self.channels.is_deleted(channel)
    }

    /// The last entry that deleted an account or a channel, and so freed its name; 0 for none.
    pub fn name_freed_at(&self) -> Index {
        self.account_deleted_at.max(self.channel_deletions.last().copied().unwrap_or(0))
    }

    /// A deleted channel whose texts are not all erased yet, if there is one.
    pub fn channel_to_purge(&self) -> Option<Index> {
        self.purging.first().copied()
    }

    /// The edit that holds the text of a message, if it was edited and is not deleted.
    pub(super) fn revision(&self, message: Index) -> Option<Index> {
        self.revisions.get(message).flatten()
    }

    pub(super) fn is_deleted_message(&self, message: Index) -> bool {
        self.revisions.get(message) == Some(None)
    }

    /// Notes what the entry that is being applied changes in the views.
    pub(super) fn note(&mut self, change: Change) {
        self.changes.push(change);
    }

    /// Lets the devices of a user know that their tokens or bots have changed. An operator has none.
    pub(super) fn note_person(&mut self, user: Index) {
        if user != OPERATOR {
            self.note(Change::Account { user });
        }
    }

    /// The index of the last event in that conversation, 0 for none.
    pub fn tip(&self, conversation: ConversationId) -> Index {
        self.tips.tip(conversation)
    }

    /// Returns the operation in an entry, with names; `None` if there is none. Only a
    /// [`ViewUpdate`](super::ViewUpdate) shows that it was accepted.
    pub fn record(&self, entry: &Entry) -> Option<Record> {
        let (time, clock) = entry.first_written();
        let request_id = match &entry.request_id {
            Some(RequestId::Client(id)) => Some(id.clone()),
            _ => None,
        };
        let from = self.users.display(entry.author.id(entry.index)).to_owned();
        let mut operation = entry.payload.operation()?.clone();
        self.put_names(&mut operation, entry.index);
        if let Some(extensions) = operation.extensions_mut() {
            self.describe_files(entry.index, &mut extensions.files);
        } else if let Operation::SetRetention(setting) = &mut operation {
            setting.replaced = false;
        }
        Some(Record { index: entry.index, time, clock, from, operation, request_id })
    }

    /// Gives the operation of the entry `index` names instead of ids. In a request, which holds names
    /// already, each becomes the [canonical name](ChatState::canonical_name).
    pub(crate) fn put_names(&self, operation: &mut Operation, index: Index) {
        for field in operation.fields_mut() {
            if let Field::ExistingName(kind, _, name) | Field::NewName(kind, _, name) = field {
                *name = match name {
                    NameRef::ByName(name) => self.canonical_name(kind, name).into(),
                    // The index of a request is 0. Its ids are of deleted accounts, which no name would find again.
                    NameRef::ById(id) if *id == 0 || index == 0 => continue,
                    _ => self.names(kind).name(name.id(index)).into(),
                };
            }
        }
    }

    /// Returns a name with the spellings that the log has of it, if the name is in use. The servidor that
    /// introduced it may have had other Unicode tables.
    pub(crate) fn canonical_name(&self, kind: NameKind, name: &Name) -> Name {
        let names = self.names(kind);
        names.find(name).map_or_else(|| name.clone(), |id| names.name(id))
    }

    /// The outcome of a [user's](RequestKey::of_user) request, if it got one within the last 24 hours of log
    /// time (and up to an hour more).
    pub fn recall(&self, key: &RequestKey) -> Option<RecordedOutcome> {
        self.dedup_table.recall(*key)
    }

    /// How many request ids are remembered, besides those of imports.
    pub fn request_ids(&self) -> u64 {
        self.dedup_table.requests.len() as u64
    }

    /// The first entry from which the ids of all imported records are remembered; 0 if none of the last day is forgotten.
    pub const fn imports_remembered_from(&self) -> Index {
        self.dedup_table.imports_remembered_from()
    }

    /// About how many bytes of memory the names of users and channels take.
    pub fn name_memory(&self) -> u64 {
        self.users.memory() + self.channels.memory()
    }

    /// About how many bytes of memory the state takes for what grows with the history: names, files, edits and deletions.
    pub fn history_memory(&self) -> u64 {
        self.name_memory() + self.file_memory() + self.revisions.memory() + self.textless.memory()
    }

    /// The password of that user, if the name has one.
    pub fn password(&self, user: &Name) -> Option<&Password> {
        self.accounts.password(self.users.find(user)?)
    }

    /// Whether nobody can speak under that name without proving it.
    pub fn is_protected(&self, user: &Name) -> bool {
        self.users.find(user).is_some_and(|user| self.accounts.is_protected(user))
    }

    /// Whether the user has an account with which to prove the name.
    pub fn has_account(&self, user: &Name) -> bool {
        self.users.find(user).is_some_and(|user| self.accounts.has(user))
    }

    /// Signs a session that authenticates `user` from `now` on; `None` if the name has no account, and before
    /// the cluster is founded. `id` is random, or that of the session that this one extends.
    pub fn sign_session(&self, user: &Name, now: WallTime, id: u64) -> Option<String> {
        let session = self.accounts.begin(self.users.find(user)?, now, id)?;
        Some(self.session_key.as_ref()?.sign(&session))
    }

    /// Signs a session that ends at `until` at the latest.
    pub fn sign_session_until(&self, user: &Name, now: WallTime, id: u64, until: WallTime) -> Option<String> {
        let session = self.accounts.begin(self.users.find(user)?, now, id)?;
        Some(self.session_key.as_ref()?.sign(&SessionClaims { until: until.min(session.until), ..session }))
    }

    /// Whether only a token or single sign-on proves that account.
    pub fn is_without_password(&self, user: Index) -> bool {
        self.accounts.state(user) == Some(&AccountState::Passwordless)
    }

    /// The name of the account that belongs to an identity of single sign-on.
    pub fn account_of_identity(&self, identity: &str) -> Option<Name> {
        self.identities.get(identity).map(|user| self.users.name(*user))
    }

    /// Signs the session that the entry `login` gave a user without a password, if `is_proven` accepts another
    /// proof of it. That function gets the session key and the user's name. The session may have ended since.
    pub fn sign_session_if(
        &self,
        user: Index,
        login: Index,
        is_proven: impl FnOnce(&[u8], &Name) -> bool,
    ) -> Option<String> {
        let key = self.session_key.as_ref().filter(|key| is_proven(&key.0, &self.users.name(user)))?;
        Some(key.sign(&SessionClaims { user, valid_from: login, until: WallTime::NEVER, id: 0 }))
    }

    /// The entry that must be applied to decide whether that session is valid; `None` if it was not signed
    /// here.
    pub fn session_valid_from(&self, session: &str) -> Option<Index> {
        Some(self.session_key.as_ref()?.read(session)?.valid_from)
    }

    /// Whether that session belongs to an account that was deleted.
    pub fn is_of_deleted_account(&self, session: &str) -> bool {
        let session = self.session_key.as_ref().and_then(|key| key.read(session));
        session.is_some_and(|session| self.users.is_deleted(session.user))
    }

    /// Returns the content of a session or of an account's token, if it is valid. Takes the same time for any forged signature.
    pub fn verify_session(&self, session: &str, now: WallTime) -> Option<SessionClaims> {
        let claims = self.claims(session)?;
        let is_valid = session.starts_with(TOKEN_PREFIX) || self.accounts.is_valid(&claims, now);
        (is_valid && !self.has_guest_ended(claims.user, now)).then_some(claims)
    }

    /// Whether that session or token must be checked even where no session is needed, because it may see less than a stranger.
    pub fn is_restricted(&self, session: &str) -> bool {
        self.claims(session).is_some_and(|it| self.is_guest(it.user) || self.needs_second_factor(it.user))
    }

    /// The content of a token, or of a session that may have ended.
    fn claims(&self, session: &str) -> Option<SessionClaims> {
        if session.starts_with(TOKEN_PREFIX) {
            self.verify_token(session)
        } else {
            self.session_key.as_ref()?.read(session)
        }
    }

    /// Whether the user is an administrator.
    pub fn is_admin(&self, user: &Name) -> bool {
        self.users.find(user).is_some_and(|user| self.accounts.is_admin(user))
    }

    /// The name of the session's user.
    pub fn owner(&self, session: &SessionClaims) -> Name {
        self.users.name(session.user)
    }

    /// Whether the session belongs to that user, in any spelling of the name.
    pub fn owns(&self, user: &Name, session: &SessionClaims) -> bool {
        self.users.find(user) == Some(session.user)
    }

    /// Applies the bootstrap entry. A log has only one; another would change nothing.
    pub(super) fn bootstrap(&mut self, bootstrap: &Bootstrap) {
        if self.session_key.is_none() {
            self.cluster = Some(bootstrap.cluster);
            self.session_key = Some(SessionKey::new(&bootstrap.session_key));
            self.dedup_table.reseed(&bootstrap.session_key);
            self.desired_members.bootstrap(bootstrap.voters.iter().map(|voter| voter.id.name.clone()));
            self.raise_cluster_version(bootstrap.cluster_version);
        }
    }

    /// Raises the cluster version; it is never lowered.
    ///
    /// # Panics
    /// If this build does not support it. Applying entries differently would make this replica diverge from
    /// the others.
    pub(super) fn raise_cluster_version(&mut self, version: u32) {
        assert!(
            version <= CLUSTER_VERSION,
            "the log needs cluster version {version}, and this build supports {CLUSTER_VERSION} at most"
        );
        let had_inheritance = self.has_inheritance();
        self.cluster_version = self.cluster_version.max(version);
        if self.has_inheritance() && !had_inheritance {
            self.begin_inheritance();
        }
        if version >= 2 {
            self.tracked_since.get_or_insert(self.last_applied + 1);
        }
    }
}
