use std::fmt;

use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{ErasableData, Index};
use papo_replica::HistoryDigest;
use serde::{Deserialize, Serialize};

use crate::accounts::Accounts;
use crate::administration::Administration;
use crate::apps::Apps;
use crate::attention::Attention;
use crate::calls::Calls;
use crate::channels::Channels;
use crate::cluster::Cluster;
use crate::credentials::Credentials;
use crate::declarations::Declarations;
use crate::files::Files;
use crate::handles::Handles;
use crate::invitations::Invitations;
use crate::messages::Messages;
use crate::outbox::Outbox;
use crate::preferences::Preferences;
use crate::previews::Previews;
use crate::programs::Programs;
use crate::recovery::Recovery;
use crate::requests::dedup_table::DedupTable;
use crate::retention::Retention;
use crate::schedule::Schedule;
use crate::timekeeping::Timekeeping;
use crate::usage::Usage;
use crate::user_groups::UserGroups;
use crate::views::Change;

/// The state of the chat after some number of entries.
///
/// It is a function of those entries alone: replicas that applied the same log have equal states.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChatState {
    pub(super) applied: Applied,
    pub(super) dedup_table: DedupTable,
    /// See [`crate::cluster`].
    pub cluster: Cluster,
    /// See [`crate::timekeeping`].
    pub timekeeping: Timekeeping,
    /// See [`crate::accounts`].
    pub accounts: Accounts,
    /// See [`crate::channels`].
    pub channels: Channels,
    /// See [`crate::handles`].
    pub handles: Handles,
    /// See [`crate::programs`].
    pub programs: Programs,
    /// See [`crate::files`].
    pub files: Files,
    /// See [`crate::messages`].
    pub messages: Messages,
    /// See [`crate::previews`].
    pub previews: Previews,
    /// See [`crate::schedule`].
    pub schedule: Schedule,
    /// See [`crate::attention`].
    pub attention: Attention,
    /// See [`crate::calls`].
    pub calls: Calls,
    /// See [`crate::apps`].
    pub apps: Apps,
    /// See [`crate::retention`].
    pub retention: Retention,
    /// See [`crate::usage`].
    pub usage: Usage,
    /// See [`crate::credentials`].
    pub credentials: Credentials,
    /// See [`crate::outbox`].
    pub outbox: Outbox,
    /// See [`crate::invitations`].
    pub invitations: Invitations,
    /// See [`crate::preferences`].
    pub preferences: Preferences,
    /// See [`crate::recovery`].
    pub recovery: Recovery,
    /// See [`crate::administration`].
    pub administration: Administration,
    /// See [`crate::user_groups`].
    pub user_groups: UserGroups,
    /// See [`crate::declarations`].
    pub declarations: Declarations,
    /// What the entry that is being applied changes in the views. Empty between entries.
    #[serde(skip)]
    pub(super) changes: Vec<Change>,
    /// What it has removed from the state, and erases besides what its operation names. Empty between entries.
    #[serde(skip)]
    pub(super) erasures: Vec<ErasableData>,
}

/// How far the log is applied. While an entry is being applied, only `time` is already that entry's.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Applied {
    pub(super) index: Index,
    pub(super) lamport: Lamport,
    pub(super) time: WallTime,
    pub(super) digest: HistoryDigest,
}

/// Short, and without the cluster's secrets.
impl fmt::Debug for ChatState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ChatState")
            .field("last_applied", &self.applied.index)
            .field("digest", &self.applied.digest)
            .field("cluster_version", &self.cluster.cluster_version())
            .field("users", &self.accounts.users().len())
            .field("channels", &self.channels.channels().len())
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
            applied: Applied {
                index: 0,
                lamport: Lamport::default(),
                time: WallTime::UNIX_EPOCH,
                digest: HistoryDigest::default(),
            },
            dedup_table: DedupTable::default(),
            cluster: Cluster::default(),
            timekeeping: Timekeeping::default(),
            accounts: Accounts::default(),
            channels: Channels::default(),
            handles: Handles::default(),
            programs: Programs::default(),
            files: Files::default(),
            messages: Messages::default(),
            previews: Previews::default(),
            schedule: Schedule::default(),
            attention: Attention::default(),
            calls: Calls::default(),
            apps: Apps::default(),
            retention: Retention::default(),
            usage: Usage::default(),
            credentials: Credentials::default(),
            outbox: Outbox::default(),
            invitations: Invitations::default(),
            preferences: Preferences::default(),
            recovery: Recovery::default(),
            administration: Administration::default(),
            user_groups: UserGroups::default(),
            declarations: Declarations::default(),
            changes: Vec::new(),
            erasures: Vec::new(),
        }
    }

    /// The index of the last applied entry, 0 for none.
    pub fn last_applied(&self) -> Index {
        self.applied.index
    }

    /// The Lamport clock of the last applied entry.
    pub fn lamport(&self) -> Lamport {
        self.applied.lamport
    }

    /// Log time: the time of the last applied entry.
    pub fn time(&self) -> WallTime {
        self.applied.time
    }

    /// A hash over all applied entries and their outcomes.
    pub fn digest(&self) -> HistoryDigest {
        self.applied.digest
    }

    /// Notes what the entry that is being applied changes in the views.
    pub(super) fn note(&mut self, change: Change) {
        self.changes.push(change);
    }
}
