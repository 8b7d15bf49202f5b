use std::fmt;

use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{Bootstrap, Entry, ErasableData, Index, Name, NameKind, NameRef, RequestId};
use papo_protocol::operation::{Field, Operation};
use papo_protocol::{CLUSTER_VERSION, Record, RequestKey};
use papo_replica::HistoryDigest;
use serde::{Deserialize, Serialize};

use super::accounts::Accounts;
use super::administration::Administration;
use super::apps::Apps;
use super::attention::Attention;
use super::calls::Calls;
use super::channels::Channels;
use super::cluster::Cluster;
use super::cluster::rules::Rules;
use super::files::Files;
use super::handles::Handles;
use super::logins::Logins;
use super::mail::Mails;
use super::messages::Messages;
use super::names::Names;
use super::previews::Previews;
use super::programs::Programs;
use super::recovery::Recovery;
use super::requests::dedup_table::{DedupTable, RecordedOutcome};
use super::retention::Retention;
use super::schedule::Schedule;
use super::timekeeping::Timekeeping;
use super::views::Change;

/// The state of the chat after some number of entries.
///
/// It is a function of those entries alone: replicas that applied the same log have equal states.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChatState {
    pub(super) applied: Applied,
    pub(super) dedup_table: DedupTable,
    pub(super) cluster: Cluster,
    pub(super) timekeeping: Timekeeping,
    pub(super) accounts: Accounts,
    pub(super) channels: Channels,
    pub(super) handles: Handles,
    pub(super) programs: Programs,
    pub(super) files: Files,
    pub(super) messages: Messages,
    pub(super) previews: Previews,
    pub(super) schedule: Schedule,
    pub(super) attention: Attention,
    pub(super) calls: Calls,
    pub(super) apps: Apps,
    pub(super) retention: Retention,
    pub(super) logins: Logins,
    pub(super) mails: Mails,
    pub(super) recovery: Recovery,
    pub(super) administration: Administration,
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
            .field("cluster_version", &self.cluster_version())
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
            logins: Logins::default(),
            mails: Mails::default(),
            recovery: Recovery::default(),
            administration: Administration::default(),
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

    /// The id of the user or channel with that name.
    pub fn id_of(&self, kind: NameKind, name: &Name) -> Option<Index> {
        self.names(kind).find(name)
    }

    fn names(&self, kind: NameKind) -> &Names {
        match kind {
            NameKind::User => self.user_names(),
            NameKind::Channel => self.channel_names(),
        }
    }

    /// The last entry that deleted an account or a channel, and so freed its name; 0 for none.
    pub fn name_freed_at(&self) -> Index {
        self.account_deleted_at().max(self.channel_deleted_at())
    }

    /// Notes what the entry that is being applied changes in the views.
    pub(super) fn note(&mut self, change: Change) {
        self.changes.push(change);
    }

    /// Returns the operation in an entry, with names; `None` if there is none. Only a
    /// [`ViewUpdate`](super::ViewUpdate) shows that it was accepted.
    pub fn record(&self, entry: &Entry) -> Option<Record> {
        let mut operation = entry.payload.operation()?.clone();
        if let Some((_, mentions, _)) = operation.handler_mut().mentions_mut() {
            // The name of a former handle is erased, and the reader may have no right to know its successor.
            mentions.0.retain(|name| self.channel_of_former_handle(name.id(0)).is_none());
        }
        Some(self.record_with(entry, operation))
    }

    /// Returns the record of an entry, given its operation with ids.
    pub(super) fn record_with(&self, entry: &Entry, mut operation: Operation) -> Record {
        let (time, clock) = entry.first_written();
        let request_id = match &entry.request_id {
            Some(RequestId::Client(id)) => Some(id.clone()),
            _ => None,
        };
        let from = self.user_names().display(entry.author.id(entry.index)).to_owned();
        self.put_names(&mut operation, entry.index);
        if let Some(extensions) = operation.extensions_mut() {
            self.describe_files(entry.index, &mut extensions.files);
        } else if let Operation::SetRetention(setting) = &mut operation {
            setting.replaced = false;
        } else if let Operation::SetAdmission(choice) = &mut operation {
            choice.replaced = false;
        }
        Record { index: entry.index, time, clock, from, operation, request_id }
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
        self.recall_attempt(*key, false)
    }

    /// The outcome of an earlier attempt of a write.
    pub fn recall_attempt(&self, key: RequestKey, is_import: bool) -> Option<RecordedOutcome> {
        if !self.rules().separates_import_ids() {
            return self.dedup_table.recall(key);
        }
        // Cluster version 1 remembered imports among the other requests.
        let of_version_1 = || {
            let earlier = is_import.then(|| self.dedup_table.recall_apart(key, false))?;
            earlier.filter(|earlier| !self.cluster.is_tracked(earlier.index))
        };
        self.dedup_table.recall_apart(key, is_import).or_else(of_version_1)
    }

    /// The index from which on every request is remembered.
    pub(super) fn requests_remembered_from(&self) -> Index {
        self.dedup_table.remembered_from()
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
        self.user_names().memory() + self.channel_names().memory()
    }

    /// About how many bytes of memory the state takes for what grows with the history: names, files, edits and deletions.
    pub fn history_memory(&self) -> u64 {
        self.name_memory() + self.file_memory() + self.messages.memory() + self.previews.memory()
    }

    /// Applies the bootstrap entry. A log has only one; another would change nothing.
    pub(super) fn bootstrap(&mut self, bootstrap: &Bootstrap) {
        if self.session_key().is_none() {
            self.cluster.found(bootstrap);
            self.set_session_key(&bootstrap.session_key);
            self.dedup_table.reseed(&bootstrap.session_key);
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
        let before = self.rules();
        let comes = |rule: fn(Rules) -> bool| rule(Rules::of(version)) && !rule(before);
        if comes(Rules::lists_devices) {
            self.expect_unknown_sessions();
        }
        if comes(Rules::pauses_tokens) {
            self.begin_pausing_tokens();
        }
        if comes(Rules::ends_links_with_holders) {
            self.end_links_of_former_holders();
        }
        self.cluster.raise_version(version, self.applied.index + 1);
        if comes(Rules::has_inheritance) {
            self.begin_inheritance();
        }
    }
}
