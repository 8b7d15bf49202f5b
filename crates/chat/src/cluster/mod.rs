//! The cluster as the log describes it. It has no operations: entries of other kinds change it.
//!
//! **Keeps** its id, its version, the desired members, and when it was restored.

pub(crate) mod context;
pub(super) mod desired_members;
pub(super) mod fork;
pub(super) mod rules;

use std::time::Duration;

use papo_protocol::Refusal;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Bootstrap, ClusterId, Index};
use papo_protocol::voters::ServerName;
use serde::{Deserialize, Serialize};

use crate::{ChatState, DesiredMembers, Fork, Rules};

/// A restore counts as finished after this long without a step. Until then, it may still bring the end of a reminder.
const RESTORE_PAUSE: Duration = Duration::from_secs(20);

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cluster {
    id: Option<ClusterId>,
    version: u32,
    desired_members: DesiredMembers,
    pub(crate) forks: Vec<Fork>,
    /// The entry that put cluster version 2 in force, and with it mentions and read markers.
    tracked_since: Option<Index>,
    /// The time of the last step of a restore.
    restored_at: Option<WallTime>,
}

impl Cluster {
    /// `None` before the cluster is founded.
    pub(super) fn id(&self) -> Option<ClusterId> {
        self.id
    }

    pub(super) fn found(&mut self, bootstrap: &Bootstrap) {
        self.id = Some(bootstrap.cluster);
        self.desired_members.bootstrap(bootstrap.voters.iter().map(|voter| voter.id.name.clone()));
    }

    /// Puts a version in force at the entry `index`, unless a later one is.
    pub(super) fn raise_version(&mut self, version: u32, index: Index) {
        self.version = self.version.max(version);
        if Rules::of(version).tracks_reading() {
            self.tracked_since.get_or_insert(index);
        }
    }

    /// Whether the chat had read markers when that entry was written.
    pub(super) fn is_tracked(&self, entry: Index) -> bool {
        self.tracked_since.is_some_and(|since| entry > since)
    }

    pub(super) fn add_desired_member(&mut self, name: &str) -> Result<(), Refusal> {
        self.desired_members.add(name)
    }

    pub(super) fn remove_desired_member(&mut self, name: &str) -> Result<(), Refusal> {
        self.desired_members.remove(name)
    }

    pub(super) fn replace_desired_members(&mut self, names: impl Iterator<Item = ServerName>) {
        self.desired_members.names = names.collect();
    }
}

impl Cluster {
    /// The cluster version, which decides how entries are applied; 0 before the cluster is founded.
    pub fn cluster_version(&self) -> u32 {
        self.version
    }

    /// The rules of that version.
    pub const fn rules(&self) -> Rules {
        Rules::of(self.version)
    }

    /// The desired members; none before the cluster is founded.
    pub fn desired_members(&self) -> &DesiredMembers {
        &self.desired_members
    }

    pub(crate) fn is_restoring(&self, now: WallTime) -> bool {
        self.restored_at.is_some_and(|step| step.plus(RESTORE_PAUSE) > now)
    }
}

pub(crate) fn note_restore_step(chat: &mut ChatState) {
    chat.cluster.restored_at = Some(chat.time());
}
