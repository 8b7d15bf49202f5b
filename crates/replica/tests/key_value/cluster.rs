//! The driver: three servidores in memory, with a perfect network, instant disks and one simulated clock.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use papo_replica::StateMachine;
use papo_replica::clock::{Instant, Now, WallTime};
use papo_replica::log::{DamageRecord, DiskWrite, Index, LogEntry, Vote};
use papo_replica::repair::{Findings, StoredEntry};
use papo_replica::replica::{
    Availability, ClientRequest, HardState, Input, Message, Output, Recovery, Replica, ReplicaRequest,
    RequestLimits, RequestToken, Settings, Timing,
};
use papo_replica::voters::DiskId;

use crate::store::{Entry, Put, Store};

pub(crate) const NAMES: [&str; 3] = ["a", "b", "c"];
const PATIENCE: Duration = Duration::from_secs(30);

pub(crate) type Answer = papo_replica::replica::Answer<<Store as StateMachine>::Refusal>;

pub(crate) struct Servidor {
    /// `None` while it is dead.
    pub(crate) replica: Option<Replica<Store>>,
    pub(crate) log: Vec<Arc<Entry>>,
    /// The entries that its disk cannot read.
    pub(crate) damaged: BTreeSet<Index>,
    pub(crate) serves: bool,
    hard_state: HardState,
    damage: DamageRecord,
}

pub(crate) struct Cluster {
    pub(crate) servidores: [Servidor; 3],
    time: Instant,
    answers: BTreeMap<RequestToken, Answer>,
}

impl Cluster {
    /// Starts with empty disks. The last servidor gets the highest rank.
    pub(crate) fn new() -> Self {
        let servidores = [1, 2, 3].map(|disk| {
            let hard_state = HardState { disk: DiskId(disk), vote: Vote::default(), committed: 0 };
            let (log, damaged, damage) = Default::default();
            Servidor { replica: None, log, damaged, serves: false, hard_state, damage }
        });
        let mut cluster = Self { servidores, time: Instant::ZERO, answers: BTreeMap::new() };
        (0..3).for_each(|at| cluster.start(at));
        cluster
    }

    pub(crate) fn start(&mut self, at: usize) {
        let settings = Settings {
            name: NAMES[at].to_owned(),
            founders: NAMES.map(str::to_owned).into(),
            session_key: [0; 32],
            seed: self.time.as_nanos() + at as u64,
            timing: Timing::default(),
            limits: RequestLimits::default(),
        };
        let (now, servidor) = (self.now(), &mut self.servidores[at]);
        let mut recovery = Recovery::new(settings, servidor.hard_state.clone(), Store::default(), 1..=1)
            .remembering(servidor.damage.clone(), None);
        for entry in (1..=servidor.log.len() as Index).filter_map(|index| servidor.read(index)) {
            recovery.replay(entry);
        }
        recovery.end_at(servidor.log.last().map(|last| last.header().position()).unwrap_or_default());
        servidor.replica = Some(recovery.finish(now));
        self.handle(at, Input::Rank(at as u64 + 1));
    }

    pub(crate) fn kill(&mut self, at: usize) {
        (self.servidores[at].replica, self.servidores[at].serves) = (None, false);
    }

    pub(crate) fn replica(&self, at: usize) -> &Replica<Store> {
        self.servidores[at].replica.as_ref().expect("it runs")
    }

    /// Sends a write to one servidor, and waits for the answer.
    pub(crate) fn put(&mut self, at: usize, put: Put) -> Answer {
        let (token, request) = (self.answers.len() as u64, ClientRequest::Write(Box::new(put)));
        self.handle(at, Input::Request(ReplicaRequest { token, deadline: self.time + PATIENCE, request }));
        self.until("the write is answered", |cluster| cluster.answers.contains_key(&token));
        self.answers[&token]
    }

    /// Lets time pass until the condition holds.
    pub(crate) fn until(&mut self, what: &str, holds: impl Fn(&Self) -> bool) {
        let limit = self.time + PATIENCE;
        loop {
            while (0..3).any(|at| self.carry_out_next(at)) {}
            if holds(self) {
                return;
            }
            let deadlines =
                (0..3).filter_map(|at| Some((self.servidores[at].replica.as_ref()?.deadline(), at)));
            let (deadline, at) = deadlines.min().expect("a servidor runs");
            self.time = self.time.max(deadline);
            assert!(self.time < limit, "waited in vain until {what}");
            self.handle(at, Input::Tick);
        }
    }

    fn now(&self) -> Now {
        Now { instant: self.time, wall: WallTime::UNIX_EPOCH.plus(self.time.duration_since(Instant::ZERO)) }
    }

    fn handle(&mut self, at: usize, input: Input<Store>) {
        let now = self.now();
        if let Some(replica) = &mut self.servidores[at].replica {
            replica.handle(now, input);
        }
    }

    /// Returns whether the servidor had an action.
    fn carry_out_next(&mut self, at: usize) -> bool {
        let (now, servidor) = (self.now(), &mut self.servidores[at]);
        let Some(output) = servidor.replica.as_mut().and_then(|it| it.poll_output(now)) else { return false };
        match output {
            Output::Send { to, message } => self.send(at, |name| name == to, &message),
            Output::SendHello(hello) => self.send(at, |_| true, &Message::Hello(hello)),
            Output::Broadcast(message) => self.send(at, |_| true, &message),
            Output::Persist { id, write } => {
                servidor.persist(write);
                self.handle(at, Input::Durable(id));
            }
            Output::ReadLog { read, from, count } => {
                let entries = (from..).take(count).map_while(|index| servidor.read(index)).collect();
                if servidor.damaged.contains(&from) {
                    self.handle(at, Input::Damaged(from..=from));
                }
                self.handle(at, Input::LogRead { read, entries });
            }
            Output::ExamineLog { read, range } => {
                let readable = range.clone().filter_map(|index| servidor.read(index));
                let entries = readable.map(|entry| StoredEntry { entry, is_whole: true }).collect();
                self.handle(at, Input::LogExamined { read, found: Findings { range, entries } });
            }
            Output::Answer { token, answer } => assert_eq!(self.answers.insert(token, answer), None),
            Output::Availability(availability) => servidor.serves = availability == Availability::Serving,
            Output::Applied(_) | Output::Publish(()) | Output::Announce { .. } | Output::Notice(_) => {}
        }
        true
    }

    fn send(
        &mut self,
        sender: usize,
        is_receiver: impl Fn(&str) -> bool,
        message: &Message<<Store as StateMachine>::Entry, <Store as StateMachine>::Write>,
    ) {
        let (from, cluster) = (self.replica(sender).me().clone(), self.replica(sender).cluster());
        for at in (0..3).filter(|at| *at != sender && is_receiver(NAMES[*at])) {
            self.handle(at, Input::Received { from: from.clone(), cluster, message: message.clone() });
        }
    }
}

impl Servidor {
    fn read(&self, index: Index) -> Option<Arc<Entry>> {
        self.log.get(index as usize - 1).filter(|_| !self.damaged.contains(&index)).cloned()
    }

    fn persist(&mut self, write: DiskWrite<Entry>) {
        match write {
            DiskWrite::Append { after, entries, committed } => {
                self.log.truncate(after as usize);
                self.damaged.retain(|index| *index <= after);
                self.log.extend(entries);
                self.hard_state.committed = committed;
            }
            DiskWrite::Vote(vote) => self.hard_state.vote = vote,
            DiskWrite::ReplaceDiskId(disk) => self.hard_state.disk = disk,
            DiskWrite::Erase(index) => Arc::make_mut(&mut self.log[index as usize - 1]).erase(index),
            DiskWrite::Repair(entries) => {
                for entry in entries {
                    let index = entry.header().index;
                    self.damaged.remove(&index);
                    self.log[index as usize - 1] = entry;
                }
            }
            DiskWrite::NoteDamage(damage) => self.damage = damage,
        }
    }
}
