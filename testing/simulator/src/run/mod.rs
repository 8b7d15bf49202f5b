//! A run of a plan in three steps: chaos; then only a majority is healed, and the chat must work; then everything is healed, and
//! all must agree.

mod carry_out;
mod damage;
mod majority;
mod verdict;

pub use verdict::{Broken, verdict};

use papo_protocol::Operation;
use papo_protocol::operation::SetRetention;

use crate::checks::{p9_clock, require};
use crate::cluster::Cluster;
use crate::cluster::node::name;
use crate::cluster::time::{Clocks, MS, S, START, Time};
use crate::coverage::{Coverage, Happening};
use crate::plan::{Plan, us};

/// How long a healed majority may take until every client has its answers. A replaced disk must have been silent for 5 s, and
/// more than one may have to be replaced.
const RECOVERY: Time = 60 * S;

/// How long a write and a read may take if nothing is broken any more and no disk has to be replaced. P7 promises this.
const PROMISED: Time = S;

/// The same limit while a minority is still broken. P7 promises no time for that, because it can mean several faults at once. A
/// servidor that reaches only some others, or whose disk accepts no writes, campaigns for an epoch that it cannot win. Two
/// candidates may also compete for one epoch. Each such attempt takes the 2 s of a candidacy, and a coordinator that commits
/// nothing is kept for the 5 s of a stall before. A check over many runs limits how often it takes longer than [`PROMISED`]
/// ([`crate::campaign::Findings::is_slow`]).
const SPLIT: Time = 20 * S;

/// How long timed work waits after a jump of the clocks.
const WAIT_AFTER_STEP: Time = 600 * S;

/// A clock that is off by more than this must not be believed.
const BELIEVABLE: i64 = 3_600 * S as i64;

/// A cluster and its plan.
pub struct Run {
    cluster: Cluster,
    plan: Plan,
    /// When a disk was last lost.
    last_loss: Option<Time>,
}

impl Run {
    /// Prepares a run. With `trace`, every step is printed on standard error.
    pub fn new(plan: &Plan, trace: bool) -> Self {
        let count = plan.servidores.len();
        let mut cluster = Cluster::new(count, plan.seed);
        cluster.trace = trace;
        let network = &mut cluster.network;
        network.delay = us(plan.network.delay.0)..us(plan.network.delay.1);
        network.loss = plan.network.loss;
        network.broadcast_loss = plan.network.broadcast_loss;
        network.duplication = plan.network.duplication;
        network.straggling = plan.network.straggling;
        network.straggle = 10 * MS..us(plan.network.straggle);
        cluster.sync = us(plan.sync.0)..us(plan.sync.1);
        let founders = plan.servidores.iter().filter(|servidor| servidor.founds).count();
        for (number, (node, servidor)) in cluster.nodes.iter_mut().zip(&plan.servidores).enumerate() {
            // A servidor that joins later is configured with the longer list of its time.
            node.genesis = (0..founders.max(number + 1)).map(name).collect();
            node.clocks = Clocks::new(servidor.drift, servidor.offset * MS as i64);
            node.limit = plan.limit.unwrap_or(node.limit);
            if !servidor.ranked {
                node.rank = None;
            }
        }
        for client in &plan.clients {
            let think = us(client.think);
            cluster.add_clients(1, client.requests, think / 2..think * 2);
            let added = cluster.clients.last_mut().expect("it was added");
            (added.wordy, added.has_files, added.departs) = (client.wordy, plan.files, plan.departures);
        }
        if let Some(services) = &plan.services {
            cluster.surround(services, plan.files, plan.seed);
        }
        if plan.one_machine {
            cluster.on_one_machine();
            cluster.command(Operation::from(SetRetention::new(None, 1)).into());
        }
        Self { cluster, plan: plan.clone(), last_loss: None }
    }

    /// Runs the plan to its end.
    ///
    /// # Panics
    /// If a promise is broken. [`verdict`] catches that.
    pub fn run(mut self) -> Coverage {
        self.chaos();
        self.cluster.set_clock_error(0);
        let well = self.heal_a_majority();
        if !self.has_damage() || self.can_repair_each_other(&well) {
            self.majority_goes_on(&well);
        }
        self.heal_all();
        let all: Vec<usize> = (0..self.cluster.nodes.len()).collect();
        let intact = self.is_intact(&all);
        if !self.logs_are_repaired() {
            self.cluster.reference_log.check_end();
            return self.cluster.coverage;
        }
        self.goes_on("all are well", if intact { PROMISED } else { RECOVERY });
        let what = "every client has its answer, and all servidores have applied the same log";
        self.cluster.until(what, RECOVERY, |cluster| cluster.clients_are_done() && cluster.is_settled());
        if self.plan.one_machine {
            self.everything_is_mended();
        }
        if self.plan.services.is_some() {
            self.everything_is_sent();
            let what = "the texts of all deleted channels, and those between deleted accounts, are erased";
            self.cluster.until(what, RECOVERY, |cluster| {
                let chat = &cluster.reference_log.chat;
                chat.channels.channel_to_purge().or(chat.retention.account_to_sweep()).is_none()
                    && cluster.is_settled()
            });
        }
        for node in (0..self.cluster.nodes.len()).filter(|node| self.cluster.nodes[*node].runs()) {
            self.cluster.check_files(node);
        }
        self.everything_is_shown();
        (0..self.cluster.nodes.len()).for_each(|node| self.cluster.check_erased(node));
        if !self.cluster.reference_log.damage.is_empty() {
            (0..self.cluster.nodes.len()).for_each(|node| self.cluster.check_texts(node));
        }
        self.cluster.reference_log.check_end();
        if !self.plan.one_machine {
            self.check_times();
        }
        self.cluster.coverage
    }

    fn majority_goes_on(&mut self, well: &[usize]) {
        let intact = self.is_intact(well);
        let took = self.goes_on("a majority is well", if intact { SPLIT } else { RECOVERY });
        if intact {
            let promised = took <= PROMISED;
            self.cluster.coverage.count(if promised { Happening::ServedSoon } else { Happening::ServedLate });
        }
        if self.is_broken_beyond(well) && self.cluster.proven > 0 {
            self.cluster.coverage.count(Happening::MinorityBroken);
        }
    }

    /// Sends fresh requests from everybody. A client that has nothing else to do must have its answers within `limit`, and
    /// everybody else within [`RECOVERY`]. Returns how long the first took.
    fn goes_on(&mut self, why: &str, limit: Time) -> Time {
        let prober = self.cluster.probe_everybody();
        let began = self.cluster.now;
        let what = format!("{why}, and a write and a read that are asked for then are answered");
        self.cluster.until(&what, limit, |cluster| cluster.clients[prober].is_done());
        let took = self.cluster.now - began;
        let what = format!("{why}, and every client has its answers");
        self.cluster
            .until(&what, RECOVERY, |cluster| cluster.clients_are_done() && cluster.people_are_done());
        took
    }

    fn chaos(&mut self) {
        let starts: Vec<(u64, usize)> =
            self.plan.servidores.iter().enumerate().map(|(node, servidor)| (servidor.starts, node)).collect();
        if self.plan.servidores.iter().any(|servidor| (servidor.offset * MS as i64).abs() > BELIEVABLE) {
            self.cluster.coverage.count(Happening::ClockLies);
        }
        let faults = std::mem::take(&mut self.plan.faults);
        let mut starts = starts.into_iter().peekable();
        let mut faults = faults.into_iter().peekable();
        loop {
            let start = starts.peek().map(|(at, _)| *at);
            let fault = faults.peek().map(|planned| planned.at);
            let Some(at) = [start, fault].into_iter().flatten().min() else { break };
            self.pass_until(us(at));
            if start == Some(at) {
                let (_, node) = starts.next().expect("it was there");
                if self.cluster.nodes[node].replica.is_none() {
                    self.cluster.start(node);
                }
            } else {
                let planned = faults.next().expect("it was there");
                self.carry_out(&planned.fault);
            }
        }
        self.pass_until(us(self.plan.chaos));
    }

    /// Checks P17: files are served during an operator's check, which also repairs the copies that were given up.
    fn everything_is_mended(&mut self) {
        let cluster = &mut self.cluster;
        let mut chunks: Vec<_> = cluster.reference_log.files.chunks().collect();
        cluster.check_all_copies();
        cluster.rng.shuffle(&mut chunks);
        for chunk in chunks.into_iter().take(4) {
            let serving: Vec<usize> = (0..cluster.nodes.len()).filter(|node| cluster.serves(*node)).collect();
            if let Some(node) = cluster.rng.choice(serving) {
                cluster.check_served(node, chunk);
            }
        }
        cluster.wait_until_mended(RECOVERY);
    }

    /// Waits for the mails, and for the scheduled messages that are due by every clock.
    fn everything_is_sent(&mut self) {
        // A correction that the chat can recognise leaves no wait behind.
        let mut wait_ends = self.cluster.now;
        if self.cluster.coverage.of(Happening::AllClocksStepped) > 0 {
            self.cluster.accept_clock();
        } else if self.cluster.has_clock_wandered {
            wait_ends += WAIT_AFTER_STEP;
        }
        let now = self.cluster.now;
        let time = self.cluster.nodes.iter().map(|node| node.clocks.read(now).wall).min().unwrap_or_default();
        let what = "every scheduled message that is due is sent or returned";
        let limit = RECOVERY + wait_ends.saturating_sub(now);
        self.cluster.until(what, limit, |cluster| !cluster.reference_log.scheduled.is_overdue(time));
        let limit = RECOVERY + wait_ends.saturating_sub(self.cluster.now);
        self.cluster.until("no mail is lost", limit, |cluster| cluster.reference_log.mail_server.has_all());
    }

    /// Checks P8: in the end, every follower was shown everything.
    fn everything_is_shown(&mut self) {
        let end = self.cluster.now + RECOVERY;
        while self.cluster.reference_log.deliveries.complete().is_err() && self.cluster.now < end {
            self.cluster.pass(500 * MS);
        }
        require(self.cluster.reference_log.deliveries.complete());
    }

    fn pass_until(&mut self, at: Time) {
        let span = at.saturating_sub(self.cluster.now);
        self.cluster.pass(span);
    }

    /// Checks the entries' times. Faults move clocks by minutes, and one clock may be wrong by decades.
    fn check_times(&self) {
        for entry in self.cluster.reference_log.entries().iter().skip(1) {
            require(p9_clock::near(entry, START, BELIEVABLE));
        }
    }
}
