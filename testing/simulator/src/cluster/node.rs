//! One simulated servidor: its process, its disk, its clocks.

use std::cell::Cell;

use papo_chat::replica::{
    ClientRequest, Input, Recovery, Replica, RequestLimits, RequestToken, Scrub, Settings, Timing,
};
use papo_chat::{ViewUpdate, repair, views};
use papo_fuzz::MemoryRows;
use papo_protocol::clock::{Instant, Now};
use papo_protocol::log::{Entry, Index};
use papo_protocol::voters::ServerName;
use papo_protocol::{Availability, CLUSTER_VERSION};
use papo_servidor::requests::JobDone;
use papo_transport::Frames;

use super::disk::{Content, Disk, Unsynced};
use super::services::BrokerLife;
use super::time::{Clocks, Time};
use crate::plan::Point;

/// Something in a process's inbox.
#[derive(Debug)]
pub enum Incoming {
    /// From the network, the disk or the operator.
    Input(Input),
    /// A client's request. Its deadline counts from when the process takes it.
    Request {
        /// The token for the answer.
        token: RequestToken,
        /// The request.
        request: ClientRequest,
        /// How long the servidor has to answer.
        patience: Time,
    },
    /// Read markers from a coordinator.
    Markers(papo_chat::MarkerCopies),
    /// A client's request, sent by a broker.
    Dispatch {
        /// The broker.
        broker: BrokerLife,
        /// The frames that it sent.
        frames: Frames,
    },
    /// A request that was sent to the servidor itself, without a broker.
    Direct {
        /// Its frames.
        body: Frames,
    },
    /// A direct request whose reply the run waits for.
    Operator {
        /// Its frames.
        body: Frames,
    },
    /// An event for the repairer.
    Mending(repair::Input),
    /// The result of a job that a client's request waited for, such as a read from the disk.
    Done(JobDone),
}

#[derive(Debug)]
/// A servidor: its host and its process.
pub struct Node {
    /// The configured name.
    pub name: ServerName,
    /// The configured founders of the cluster.
    pub genesis: Vec<ServerName>,
    /// The rank that referencia assigned, if it is known.
    pub rank: Option<u64>,
    /// The newest cluster version that the installed build supports. Change it only while the process is down.
    pub supported_version: u32,
    /// The core's timeouts.
    pub timing: Timing,
    /// The disk.
    pub disk: Disk,
    /// The host's clocks.
    pub clocks: Clocks,
    /// The process. `None` while it is down.
    pub replica: Option<Replica>,
    /// The process's number. Events for an earlier process are ignored.
    pub generation: u64,
    /// What the process has not handled yet.
    pub inbox: Vec<Incoming>,
    /// When the process handles its inbox next.
    pub turn_at: Option<Time>,
    /// When the process's timer is due.
    pub wake_at: Time,
    /// The earliest alarm that is set.
    pub(super) alarm: Option<Time>,
    /// Whether the process is stopped by SIGSTOP. Its inbox still fills.
    pub paused: bool,
    /// When it was stopped.
    pub(super) paused_at: Time,
    /// Whether it was asked to stop.
    pub stopping: bool,
    /// Whether it ends as soon as it has drained.
    pub(super) ends: bool,
    /// The availability that it announced last.
    pub availability: Availability,
    /// Whether this process has ever served while a coordinator ran, or while the clocks moved.
    pub(super) has_served: bool,
    /// Kills the process before it carries out this many more outputs.
    pub dies_after: Option<usize>,
    /// Kills the process at this point of its work.
    pub dies_at: Option<Point>,
    /// The longest extra delay before it handles its inbox.
    pub slow: Time,
    /// A copy of the disk, to restore later.
    pub snapshot: Option<Content>,
    /// Whether it was started on a disk with a log and has not followed a coordinator since.
    pub(super) returns: bool,
    /// The number of outputs that were carried out.
    pub outputs: usize,
    /// How often in a row it asked to be woken at once.
    pub spins: u32,
    /// The last applied index that was compared with the other servidores.
    pub checked: Index,
    /// The last index in its views.
    pub shown: Index,
    /// What its views hold: the updates that its core put out. Pages are read from here.
    pub(super) views: Vec<ViewUpdate>,
    /// The lists that are derived from those updates.
    pub(super) rows: MemoryRows,
    /// The slow check of its log.
    pub(super) scrub: Scrub,
    /// The first damaged entry that the running read of a client has met.
    pub(super) met_damage: Cell<Option<Index>>,
    /// How many writes may wait at the servidor, and how many reads.
    pub limit: usize,
}

impl Node {
    /// Returns a servidor that was never started. Its disk is empty and has the identity `disk`.
    pub fn new(number: usize, disk: u64) -> Self {
        Self {
            name: name(number),
            genesis: Vec::new(),
            rank: None,
            supported_version: CLUSTER_VERSION,
            timing: Timing::default(),
            disk: Disk::empty(disk),
            clocks: Clocks::default(),
            replica: None,
            generation: 0,
            inbox: Vec::new(),
            turn_at: None,
            wake_at: 0,
            alarm: None,
            paused: false,
            paused_at: 0,
            stopping: false,
            ends: false,
            availability: Availability::Unavailable,
            has_served: false,
            dies_after: None,
            dies_at: None,
            slow: 0,
            snapshot: None,
            returns: false,
            outputs: 0,
            spins: 0,
            checked: 0,
            shown: 0,
            views: Vec::new(),
            rows: MemoryRows::default(),
            scrub: Scrub::new(Instant::ZERO, 0),
            met_damage: Cell::new(None),
            limit: RequestLimits::default().writes,
        }
    }

    /// Whether its process runs and is not paused.
    pub fn runs(&self) -> bool {
        self.replica.is_some() && !self.paused
    }

    /// Starts the process from what is on the disk.
    pub fn start(&mut self, now: Time, rng: &mut fastrand::Rng) {
        assert!(self.replica.is_none(), "{} runs already", self.name);
        self.generation += 1;
        self.clocks.restart(now, rng.u64(0..1 << 40));
        let settings = Settings {
            name: self.name.clone(),
            founders: self.genesis.clone(),
            session_key: [7; 32],
            seed: rng.u64(..),
            timing: self.timing.clone(),
            limits: RequestLimits { writes: self.limit, reads: self.limit },
        };
        self.disk.content.log.iter().for_each(|entry| self.check_readable(entry));
        let content = &mut self.disk.content;
        let [mut whole, mut recovery] = [(); 2].map(|()| {
            Recovery::new(settings.clone(), content.hard_state())
                .remembering(content.record.clone(), content.cluster)
        });
        let skipped = content.restore_snapshot(&mut recovery);
        // The real views are on the disk as well, and a starting servidor adds what they lack in the same way.
        let readable =
            content.log.iter().filter(|entry| entry.index <= skipped || content.read(entry.index).is_some());
        let replayed: Vec<_> = readable.clone().filter_map(|entry| whole.replay(entry.clone())).collect();
        for entry in readable.filter(|entry| skipped > 0 && entry.index > skipped) {
            recovery.replay(entry.clone());
        }
        let end = content.last();
        (self.views, self.rows) = Default::default();
        for applied in replayed {
            // The crash may have happened after an entry was stored that erases a text, and before the text was erased.
            let erasures = applied.erasures().filter(|_| applied.index > skipped);
            let damaged = erasures.filter_map(|erased| self.disk.content.erase(erased));
            self.inbox.extend(damaged.map(|index| Incoming::Input(Input::Damaged(index..=index))));
            self.index(applied.view_update);
        }
        let now = self.clocks.read(now);
        let [whole, restored] = [whole, recovery].map(|it| {
            let mut recovery = it.supporting_at_most(self.supported_version);
            recovery.end_at(end);
            recovery.finish(now)
        });
        assert!(
            skipped == 0 || restored.chat() == whole.chat(),
            "the snapshot of {} gives another state",
            self.name
        );
        self.scrub = Scrub::new(now.instant, self.disk.content.scrubbed);
        self.replica = Some(if skipped > 0 { restored } else { whole });
        self.availability = Availability::Unavailable;
        self.inbox.extend(self.rank.map(|rank| Incoming::Input(Input::Rank(rank))));
    }

    /// Adds accepted operations to the views.
    pub(super) fn index(&mut self, updates: impl IntoIterator<Item = ViewUpdate>) {
        for update in updates {
            views::index(&mut self.rows, &update);
            self.views.push(update);
        }
    }

    /// No build may meet an entry of a later version, on its disk or from a coordinator.
    pub(super) fn check_readable(&self, entry: &Entry) {
        let needed = entry.payload.sets_version().unwrap_or_else(|| entry.payload.required_version());
        assert!(needed <= self.supported_version, "the build of {} cannot read {entry:?}", self.name);
    }

    /// Kills the process. Writes that were not synced may be lost.
    pub(super) fn crash(&mut self, rng: &mut fastrand::Rng) -> Unsynced {
        self.end();
        self.disk.crash(rng)
    }

    /// Ends a process that has nothing left to store.
    pub(super) fn end(&mut self) {
        self.replica = None;
        self.generation += 1;
        self.inbox.clear();
        self.turn_at = None;
        self.paused = false;
        self.stopping = false;
        self.ends = false;
        self.has_served = false;
        self.dies_after = None;
        self.dies_at = None;
    }

    /// Returns what its clocks show.
    pub fn read_clocks(&self, now: Time) -> Now {
        self.clocks.read(now)
    }
}

/// Returns the name of the servidor with this number.
pub fn name(number: usize) -> ServerName {
    format!("s{}", number + 1)
}
