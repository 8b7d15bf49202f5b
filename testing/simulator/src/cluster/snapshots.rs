//! Snapshots on simulated disks: taken often, torn and lost, and compared with a replay of the whole log.

use papo_chat::SnapshotSource;
use papo_chat::replica::{Recovery, UnusableSnapshot};
use papo_protocol::log::{Entry, Index};

use super::Cluster;
use super::disk::Content;
use crate::coverage::Happening;

/// A snapshot is taken after this many entries.
const EVERY: Index = 24;
/// From this entry on, snapshots become rarer. Each encodes the whole state, so a long run would otherwise do little else.
const LONG_LOG: Index = 2000;

impl SnapshotSource for Content {
    fn entry(&self, index: Index) -> Option<Entry> {
        self.read(index).map(|entry| Entry::clone(entry))
    }

    fn block(&self, name: &str) -> Option<Vec<u8>> {
        let block = self.snapshot.as_ref()?.blocks.iter().find(|block| block.name() == name)?;
        Some(block.bytes().to_vec())
    }
}

impl Content {
    /// Starts from the snapshot, and returns its last entry; 0 if none is usable.
    pub(super) fn restore_snapshot(&mut self, recovery: &mut Recovery) -> Index {
        let Some(snapshot) = &self.snapshot else { return 0 };
        let restored = recovery.restore(&snapshot.state, Index::MAX, self);
        assert_ne!(restored, Err(UnusableSnapshot::OtherVersion), "this build wrote it");
        restored.inspect_err(|_| self.snapshot = None).unwrap_or(0)
    }
}

impl Cluster {
    /// Takes a snapshot if one is due, and all erasures are durable.
    pub(super) fn take_snapshot(&mut self, node: usize) {
        let process = &mut self.nodes[node];
        let Some(replica) = process.replica.as_ref() else {
            return;
        };
        let (applied, disk) = (replica.chat().last_applied(), &mut process.disk);
        let interval = if applied < LONG_LOG { EVERY } else { applied / 10 };
        if applied >= disk.content.snapshot.as_ref().map_or(0, |last| last.index) + interval
            && !disk.has_work()
        {
            disk.content.snapshot = replica.snapshot();
            // The real store learns this from its views.
            disk.content.committed = disk.content.committed.max(applied);
        }
    }

    /// Lets the snapshot of a process that is down be torn or lost now and then.
    pub(super) fn damage_snapshot(&mut self, node: usize) {
        // The saved plans of earlier failures depend on what the run draws.
        let mut rng = fastrand::Rng::with_seed(self.rng.get_seed());
        let stored = &mut self.nodes[node].disk.content.snapshot;
        let Some(snapshot) = stored else { return };
        let place = rng.usize(..snapshot.state.len());
        self.coverage.count(match rng.u8(..8) {
            0 => {
                *stored = None;
                Happening::SnapshotLost
            }
            1 => {
                snapshot.state.truncate(place);
                snapshot.state.push(0xc1);
                Happening::SnapshotTorn
            }
            2 => {
                snapshot.state[place] ^= 1;
                Happening::SnapshotTorn
            }
            _ => Happening::StartFromSnapshot,
        });
    }
}
