//! Opens a data directory and turns it into a running replica and store.

use std::sync::{Arc, mpsc};

use papo_chat::replica::{HardState, Recovery, Replica, RequestLimits, Settings, Status, Timing};
use papo_protocol::clock::Now;
use papo_protocol::log::Index;
use papo_protocol::voters::ServerId;
use papo_service::{EntryAdvice, Failure, Health};
use papo_store::{OpenError, ReadError, Store, StoreEvent, StoreThreads};
use papo_transport::Waker;

use crate::bugs;
use crate::catch_up::Replay;
use crate::replay::{replay, restore_snapshot};

/// The state recovered from a data directory.
pub(crate) struct Recovered {
    pub(crate) replica: Replica,
    pub(crate) advice: Arc<EntryAdvice>,
    pub(crate) store: StoreThreads,
    /// Names and last known addresses of the other servidores.
    pub(crate) peers: Vec<(String, String)>,
    /// The last entry of the snapshot that it has started from; 0 for none.
    pub(crate) snapshot: Index,
    /// Whether the log is empty because an earlier one was set aside.
    pub(crate) was_set_aside: bool,
    /// If the log was salvaged, how many entries it lacks at its end.
    pub(crate) cut_off: Option<u64>,
}

/// Opens the data directory, checks and replays the log, and starts the threads of the store, which send their events to `events`.
pub(crate) fn recover(
    name: &str,
    data: &std::path::Path,
    genesis: &[String],
    now: impl Fn() -> Now,
    events: mpsc::Sender<StoreEvent>,
    waker: Waker,
    health: &Health,
) -> Result<Recovered, Failure> {
    if papo_store::has_lost_log(data) {
        // A new log would delete the uploaded files, and every sign that there was a chat.
        let aside = papo_store::set_aside(data).map_err(Failure::disk)?;
        tracing::warn!(to = %aside.display(), "log.db is missing: the rest of its data was set aside");
    }
    let store = Store::open_or_salvage(data).map_err(disk_failure)?;
    let settings = Settings {
        name: name.to_owned(),
        founders: genesis.to_vec(),
        session_key: random()?,
        seed: u64::from_le_bytes(random()?),
        timing: Timing::default(),
        limits: RequestLimits::default(),
    };
    let mut hard_state =
        HardState { disk: store.disk(), vote: store.vote().clone(), committed: store.committed() };
    let (new, indexed, peers) = (store.is_new(), store.indexed(), store.peers().to_vec());
    let (end, damage, cluster) = (store.last(), store.damage().clone(), store.cluster());
    let (disk, committed, last) = (hard_state.disk, hard_state.committed, end.index);
    let cut_off = store.was_salvaged().then(|| damage.owed.index.saturating_sub(last));
    tracing::info!(%disk, new, last, committed, "disk opened");
    let had_earlier_log = papo_store::had_earlier_log(data);
    let was_set_aside = last == 0 && had_earlier_log;
    if was_set_aside {
        // No cluster is founded with a servidor that has reached an epoch.
        hard_state.vote.epoch = hard_state.vote.epoch.max(1);
        tracing::warn!(
            "this servidor's data was set aside, so it waits for a coordinator, and founds no new chat. If there is none, stop it and \
             run `papo disk put-back --data {}`, or rescue or restore the chat (docs/troubleshooting.md#most-disks-are-lost)",
            data.display()
        );
    } else if had_earlier_log {
        tracing::warn!(data = %data.display(), "nothing is erased from aside-*: delete it once the chat has all its messages and files");
    }

    let log = store.reader().map_err(Failure::disk)?;
    let advice = bugs::advise(store.reader().map_err(Failure::disk)?, data);
    let (sender, woken) = (events.clone(), waker.clone());
    let store = store
        .start(move |event| {
            // The receiver outlives the store.
            if sender.send(event).is_ok() {
                woken.wake();
            }
        })
        .map_err(disk_failure)?;

    let mut recovery =
        Recovery::new(settings, hard_state).remembering(damage, cluster).applying_within(bugs::applying);
    let snapshot = match restore_snapshot(&mut recovery, &store, &log, indexed) {
        Err(ReadError::Corrupt { .. }) if !store.snapshot_folder().has_state() => {
            drop((log, advice, store));
            return recover(name, data, genesis, now, events, waker, health);
        }
        restored => restored.map_err(Failure::disk)?,
    };
    replay(&mut recovery, &store, &log, (snapshot, indexed, end), &mut Replay::new(health.clone(), last))?;
    let replica = recovery.finish(now());
    if let Some(entries) = replica.damage(now()).waits_for {
        tracing::warn!(
            entry = entries.start(),
            "the log is damaged: this servidor serves again once it has got that entry from the others"
        );
    }
    refuse_disk_of_another(&replica.status(now()))?;
    Ok(Recovered { replica, advice, store, peers, snapshot, was_set_aside, cut_off })
}

/// A voter is a name with its disk. Under another name the disk has no vote, so a few swapped disks could silence the chat.
fn refuse_disk_of_another(status: &Status) -> Result<(), Failure> {
    let ServerId { name, disk } = &status.me;
    let Some(owner) = status.voters.iter().find(|voter| voter.id.disk == *disk && voter.id.name != *name)
    else {
        return Ok(());
    };
    let owner = &owner.id.name;
    Err(Failure::disk(format!(
        "this is the disk of {owner}, not of {name}: were disks swapped or copied? Give each servidor its own one back. If {owner} has \
         its own disk, and people can still write, run `papo disk renew` on this one: it then joins as a new disk"
    )))
}

fn disk_failure(error: OpenError) -> Failure {
    Failure::disk(error)
}

fn random<const N: usize>() -> Result<[u8; N], Failure> {
    let mut bytes = [0; N];
    getrandom::fill(&mut bytes)
        .map_err(|error| Failure::failed(format!("no random numbers from the system: {error}")))?;
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use papo_protocol::clock::{Instant, Lamport, WallTime};
    use papo_protocol::log::{Bootstrap, ClusterId, DiskWrite, Entry, NameRef, Payload};
    use papo_protocol::voters::Voter;

    use super::*;

    /// The previous process may have died, or got an error, while it waited for the disk.
    #[test]
    fn recovered_entries_are_synced_to_disk_before_they_are_used() {
        let temporary = tempfile::tempdir().expect("there is room");
        let (before, after) = (temporary.path().join("before"), temporary.path().join("after"));
        leave_a_log_that_is_in_the_wal_only(&before, &after);
        assert_eq!(last_in_the_database(&after), 0);

        let (events, _received) = mpsc::channel();
        let now = || Now { instant: Instant::ZERO, wall: WallTime::UNIX_EPOCH };
        let waker = Waker::new(|| ());
        let Ok(recovered) = recover("servidor-1", &after, &[], now, events, waker, &Health::new()) else {
            panic!("it can be read")
        };
        assert_eq!(recovered.replica.status(now()).last, 1);
        assert_eq!(last_in_the_database(&after), 1);
    }

    #[test]
    fn the_disk_of_another_servidor_is_refused() {
        let temporary = tempfile::tempdir().expect("there is room");
        let disk = temporary.path().join("disk");
        leave_a_log_that_is_in_the_wal_only(&disk, &temporary.path().join("copy"));
        let start = |name| {
            let now = || Now { instant: Instant::ZERO, wall: WallTime::UNIX_EPOCH };
            recover(name, &disk, &[], now, mpsc::channel().0, Waker::new(|| ()), &Health::new()).map(drop)
        };
        let refused = start("servidor-2").expect_err("it belongs to servidor-1");
        assert!(refused.to_string().contains("this is the disk of servidor-1"), "{refused}");
        start("servidor-1").expect("it is its own");
    }

    #[test]
    fn a_servidor_that_had_a_log_greets_with_an_epoch_so_that_no_chat_is_founded() {
        let temporary = tempfile::tempdir().expect("there is room");
        let [set_aside, removed, new] =
            ["set-aside", "removed", "new"].map(|name| temporary.path().join(name));
        leave_a_log_that_is_in_the_wal_only(&set_aside, &removed);
        papo_store::set_aside(&set_aside).expect("it is moved");
        for file in ["log.db", "log.db-wal"] {
            std::fs::remove_file(removed.join(file)).expect("it is there");
        }
        let now = || Now { instant: Instant::ZERO, wall: WallTime::UNIX_EPOCH };
        for (disk, epoch) in [(&set_aside, 1), (&removed, 1), (&removed, 1), (&new, 0)] {
            let recovered =
                recover("servidor-1", disk, &[], now, mpsc::channel().0, Waker::new(|| ()), &Health::new());
            assert_eq!(recovered.expect("it starts").replica.hello(now()).epoch, epoch, "{disk:?}");
        }
    }

    fn leave_a_log_that_is_in_the_wal_only(dir: &Path, copy: &Path) {
        let (events, stored) = mpsc::channel();
        let store = Store::open(dir).expect("it is made");
        let id = ServerId { name: "servidor-1".to_owned(), disk: store.disk() };
        let bootstrap = Bootstrap {
            cluster: ClusterId(9),
            voters: vec![Voter { id, rank: 1 }],
            session_key: vec![7; 32],
            cluster_version: 1,
        };
        let entry = Entry {
            is_authenticated: false,
            index: 1,
            epoch: 1,
            lamport: Lamport::new(1),
            time: WallTime::UNIX_EPOCH,
            author: NameRef::NONE,
            request_id: None,
            payload: Payload::Bootstrap(bootstrap),
        };
        let running = store.start(move |event| drop(events.send(event))).expect("it starts");
        running
            .writer
            .submit(1, DiskWrite::Append { after: 0, entries: vec![Arc::new(entry)], committed: 0 });
        assert!(matches!(stored.recv(), Ok(StoreEvent::Durable { up_to: 1, .. })));
        std::fs::create_dir(copy).expect("there is room");
        for file in ["log.db", "log.db-wal", "log.mark"] {
            std::fs::copy(dir.join(file), copy.join(file)).expect("it is there");
        }
    }

    /// Returns the last index in the database file alone, without its WAL.
    fn last_in_the_database(dir: &Path) -> Index {
        let alone = tempfile::tempdir().expect("there is room");
        std::fs::copy(dir.join("log.db"), alone.path().join("log.db")).expect("it is there");
        Store::open(alone.path()).expect("it is a log").last().index
    }
}
