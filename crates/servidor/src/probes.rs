//! The three Kubernetes probes of a servidor.
//!
//! * **startup**: the log has been replayed. (Set in `lib.rs`.)
//! * **readiness**: this servidor can serve by itself. It has caught up with a coordinator once, is a voter, is not far behind,
//!   and its disk accepts writes. It stays ready without a coordinator, without a majority, and with all others gone.
//! * **liveness**: the event loop turns and the disk responds. A full disk responds, and a restart would not help it. A restart
//!   while the data folder is gone could lose the last copy of the chat.
//!
//! The death of a peer never makes a servidor unready or dead, so that one failure cannot spread: no check fails because fewer
//! peers are heard.

use std::time::{Duration, Instant};

use papo_chat::replica::Status;
use papo_protocol::log::Index;
use papo_service::{Health, Progress, Pulse};

use crate::catch_up::CatchUp;

/// A loop that has not turned for this long is stuck.
const STUCK_LOOP: Duration = Duration::from_secs(10);
/// A disk that has not answered for this long is stuck.
pub(crate) const STUCK_DISK: Duration = Duration::from_secs(20);
/// A servidor that lacks this many entries is not ready. The limit is high enough for short absences.
const FAR_BEHIND: Index = 10_000;

/// The facts that decide readiness.
#[derive(Clone, Copy, Debug)]
struct Facts {
    /// It is a voter, by its own log.
    is_voter: bool,
    /// It caught up with a coordinator once, and has been a voter ever since.
    caught_up: bool,
    /// The number of entries that it is known to lack.
    behind: Index,
    disk_full: bool,
    folder_gone: bool,
}

fn readiness(facts: Facts) -> Result<(), &'static str> {
    match facts {
        Facts { folder_gone: true, .. } => Err("its data folder is gone"),
        Facts { disk_full: true, .. } => Err("its disk is full"),
        Facts { is_voter: false, caught_up: true, .. } => Err("it is no longer a voter"),
        Facts { caught_up: false, .. } => Err("it has not caught up with a coordinator yet"),
        Facts { behind: FAR_BEHIND.., .. } => Err("it is far behind"),
        _ => Ok(()),
    }
}

/// Updates the health checks.
#[derive(Debug)]
pub(crate) struct Probes {
    health: Health,
    loop_turns: Pulse,
    log_writes: Pulse,
    work: DiskWork,
    caught_up: bool,
    /// While it is far behind.
    catch_up: Option<CatchUp>,
    stopping: bool,
}

impl Probes {
    /// Starts as not ready. The process counts as alive while [`Probes::turned`] is called.
    pub(crate) fn new(health: Health) -> Self {
        let (loop_turns, log_writes) =
            (health.watch("loop", STUCK_LOOP), health.watch("writer of the log", STUCK_DISK));
        let probes = Self {
            health,
            loop_turns,
            log_writes,
            work: DiskWork::default(),
            caught_up: false,
            catch_up: None,
            stopping: false,
        };
        probes.health.set_not_ready("it has not caught up with a coordinator yet");
        probes
    }

    /// Notes that the loop has turned.
    pub(crate) fn turned(&self) {
        self.loop_turns.beat();
        if self.work.is_well() {
            self.log_writes.beat();
        }
    }

    /// Notes that the loop has taken a message or sent an answer. So a turn with many costly requests is not taken for a stall.
    pub(crate) fn note_progress(&self) {
        self.loop_turns.note_progress();
    }

    /// Notes a write that was given to the disk.
    pub(crate) fn wrote(&mut self, id: u64) {
        self.work.gave(id);
    }

    /// Returns how many writes the disk has not stored yet.
    pub(crate) fn backlog(&self) -> u64 {
        self.work.open()
    }

    /// Notes that the disk has stored all writes up to `up_to`.
    pub(crate) fn stored(&mut self, up_to: u64) {
        self.work.reported(up_to);
        self.log_writes.beat();
    }

    /// Notes whether the disk is full.
    pub(crate) fn disk_full(&mut self, full: bool) {
        self.work.full = full;
        self.log_writes.beat();
    }

    /// Notes whether the data folder is gone.
    pub(crate) fn folder_gone(&mut self, is_gone: bool) {
        self.work.folder_gone = is_gone;
        self.log_writes.beat();
    }

    /// Whether writes wait for room, or for the data folder.
    pub(crate) fn is_disk_stalled(&self) -> bool {
        self.work.full || self.work.folder_gone
    }

    /// Notes that clients are served, which means that this servidor has caught up with the coordinator.
    pub(crate) fn serves(&mut self) {
        self.caught_up = true;
    }

    /// Makes the servidor unready for good, because it is stopping.
    pub(crate) fn stopping(&mut self) {
        self.stopping = true;
        self.health.set_not_ready("stopping");
    }

    /// Updates readiness. Returns the progress of a servidor that is far behind.
    pub(crate) fn review(&mut self, status: &Status) -> Option<Progress> {
        if self.stopping {
            return None;
        }
        let is_voter = status.voters.iter().any(|voter| voter.id == status.me);
        let facts = Facts {
            is_voter,
            caught_up: self.caught_up,
            behind: behind(status),
            disk_full: self.work.full,
            folder_gone: self.work.folder_gone,
        };
        let ready = readiness(facts);
        // After a new disk or a change of members it is a learner, and has to catch up again.
        self.caught_up &= is_voter;
        let before = self.health.ready();
        let progress = self.progress(status.applied, facts.behind);
        match (ready, progress) {
            (Ok(()), _) => self.health.set_ready(),
            (Err(why), None) => self.health.set_not_ready(why),
            (Err(why), Some(progress)) => self.health.set_not_ready(format!("{why}: {progress}")),
        }
        match (before, ready) {
            (Err(_), Ok(())) => tracing::info!("ready"),
            (Ok(()), Err(why)) => tracing::warn!(reason = why, "not ready any more"),
            _ => {}
        }
        progress
    }

    fn progress(&mut self, applied: Index, behind: Index) -> Option<Progress> {
        if behind < FAR_BEHIND {
            self.catch_up = None;
            return None;
        }
        let now = Instant::now();
        let catch_up = self.catch_up.get_or_insert_with(|| CatchUp::new("catching up", now, applied));
        Some(catch_up.reached(now, applied, applied + behind))
    }
}

/// Writes that the disk was given and has not stored yet. They are numbered consecutively.
#[derive(Debug, Default)]
struct DiskWork {
    /// The number of the last write; `None` if all are stored.
    last: Option<u64>,
    /// The number of the last write that was reported as stored.
    reported: u64,
    full: bool,
    folder_gone: bool,
}

impl DiskWork {
    fn gave(&mut self, id: u64) {
        self.last = Some(id);
    }

    fn reported(&mut self, up_to: u64) {
        self.last = self.last.filter(|last| *last > up_to);
        self.reported = up_to;
    }

    /// Returns how many writes are not stored yet.
    fn open(&self) -> u64 {
        self.last.map_or(0, |last| last.saturating_sub(self.reported))
    }

    /// Returns whether the disk is healthy without reporting anything. An idle disk is, and so is a full one, since it responds.
    fn is_well(&self) -> bool {
        self.last.is_none() || self.full || self.folder_gone
    }
}

/// Returns how many entries it lacks, compared with the commit index and the peers that are heard.
fn behind(status: &Status) -> Index {
    let heard = status.peers.iter().filter(|peer| peer.alive).map(|peer| peer.index);
    heard.fold(status.commit, Index::max).saturating_sub(status.applied)
}

#[cfg(test)]
mod tests {
    use super::*;

    const WELL: Facts =
        Facts { is_voter: true, caught_up: true, behind: 0, disk_full: false, folder_gone: false };

    #[test]
    fn a_voter_that_has_caught_up_is_ready() {
        assert_eq!(readiness(WELL), Ok(()));
        assert_eq!(readiness(Facts { behind: FAR_BEHIND - 1, ..WELL }), Ok(()));
    }

    #[test]
    fn every_reason_to_be_unready_is_reported() {
        for (facts, why) in [
            (Facts { caught_up: false, ..WELL }, "has not caught up"),
            (Facts { caught_up: false, is_voter: false, ..WELL }, "has not caught up"),
            (Facts { is_voter: false, ..WELL }, "no longer a voter"),
            (Facts { behind: FAR_BEHIND, ..WELL }, "far behind"),
            (Facts { disk_full: true, ..WELL }, "full"),
            (Facts { folder_gone: true, ..WELL }, "folder"),
        ] {
            let answer = readiness(facts).expect_err("something is wrong");
            assert!(answer.contains(why), "{facts:?}: {answer}");
        }
    }

    #[test]
    fn progress_is_reported_only_while_it_is_far_behind() {
        let mut probes = Probes::new(Health::new());
        let progress = probes.progress(500, FAR_BEHIND).expect("it is far behind");
        assert_eq!((progress.done, progress.total), (500, Some(500 + FAR_BEHIND)));
        assert_eq!(probes.progress(501, FAR_BEHIND - 1), None);
    }

    #[test]
    fn a_disk_is_healthy_once_all_writes_are_stored() {
        let mut work = DiskWork::default();
        assert!(work.is_well());
        work.gave(7);
        assert!(!work.is_well(), "turning must not make up for a silent disk");
        work.gave(8);
        work.reported(7);
        assert!(!work.is_well(), "there is still one open");
        work.reported(8);
        assert!(work.is_well());
    }

    #[test]
    fn the_backlog_counts_writes_that_are_not_stored() {
        let mut work = DiskWork::default();
        assert_eq!(work.open(), 0);
        (1..=5).for_each(|id| work.gave(id));
        assert_eq!(work.open(), 5);
        work.reported(3);
        assert_eq!(work.open(), 2);
        work.reported(5);
        assert_eq!(work.open(), 0);
    }

    #[test]
    fn a_full_disk_is_healthy() {
        let mut work = DiskWork::default();
        work.gave(7);
        work.full = true;
        assert!(work.is_well());
        work.full = false;
        assert!(!work.is_well());
    }
}
