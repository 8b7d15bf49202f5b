//! Clients' requests at the servidores: the real request handling, reading from a simulated disk.

use std::ops::RangeInclusive;
use std::sync::{OnceLock, mpsc};
use std::time::Duration;

use papo_chat::replica::{Answer, Replica, RequestToken};
use papo_chat::views::{self, List, Order, Row, Rows, Tables};
use papo_chat::{MarkerCopies, Supplements, ViewUpdate};
use papo_protocol::RegistrationRule;
use papo_protocol::clock::Now;
use papo_protocol::log::{Entry, Index};
use papo_protocol::wire::envelope::{ServidorHeartbeat, ToBroker, ToServidor};
use papo_protocol::wire::publication::Publication;
use papo_protocol::wire::reply::Reply;
use papo_protocol::wire::stamp::Stamp;
use papo_servidor::metrics::Metrics;
use papo_servidor::requests::{About, ClientRequests, Cost, Job, JobDone, Outgoing, Views};
use papo_store::{PageQuery, ReadError, Records, RecordsQuery, Since, SinceQuery, TimelinePage};
use papo_transport::Frames;

use super::brokers::identity;
use super::wires::End;
use super::{ServiceEvent, Side};
use crate::checks::p3_convergence::at;
use crate::checks::{p13_private, p14_noticed, require};
use crate::cluster::client_requests::{FIRST, salt};
use crate::cluster::disk::Health;
use crate::cluster::node::{Incoming, Node};
use crate::cluster::time::{MS, US};
use crate::cluster::{Cluster, Packet};
use crate::coverage::Happening;

/// A broker's number, and the number of its process.
pub(in crate::cluster) type BrokerLife = (usize, u64);

/// The requests in progress at each servidor, with the number of the servidor's process.
#[derive(Default)]
pub(super) struct AllRequests(Vec<(u64, Option<ClientRequests<BrokerLife>>)>);

impl AllRequests {
    /// Returns the requests of a process. They are lost when it ends.
    pub(super) fn of(&mut self, node: usize, generation: u64) -> &mut ClientRequests<BrokerLife> {
        self.0.resize_with(self.0.len().max(node + 1), Default::default);
        let (of, requests) = &mut self.0[node];
        if *of != generation {
            (*of, *requests) = (generation, None);
        }
        requests.get_or_insert_with(|| {
            let mut next = (node as u64) << 56 | generation << 32;
            let salts = move || {
                next += 1;
                salt(next)
            };
            // Only a servidor that serves sends mail.
            let about = About { is_serving: true, ..About::default() };
            let mut requests = ClientRequests::new(about, RegistrationRule::Open, Box::new(salts), metrics());
            requests.turn_on_mail(Duration::from_secs(5));
            requests
        })
    }
}

/// One instance for all runs: creating it takes longer than a run.
fn metrics() -> Metrics {
    static METRICS: OnceLock<Metrics> = OnceLock::new();
    METRICS.get_or_init(|| Metrics::new(&papo_service::Metrics::new("servidor", ""))).clone()
}

impl Cluster {
    pub(super) fn at_servidor(&mut self, node: usize, generation: u64, broker: BrokerLife, frames: Frames) {
        if self.is_current(node, generation) {
            self.deliver(node, Incoming::Dispatch { broker, frames });
        }
    }

    /// Handles a request that a broker sent.
    pub(in crate::cluster) fn takes_request(&mut self, node: usize, broker: BrokerLife, frames: Frames) {
        let envelope = ToServidor::decode(frames).expect("brokers send what servidores understand");
        let ToServidor::Dispatch { dispatch, payload } = envelope else { return };
        let (process, now) = (&mut self.nodes[node], self.now);
        let (now, generation) = (process.clocks.read(now), process.generation);
        let services = self.services.as_mut().expect("brokers are among them");
        let replica = process.replica.as_mut().expect("it runs");
        let requests = services.requests.of(node, generation);
        let answer = requests.dispatched(now, replica, broker, dispatch, &payload);
        self.send_answer(node, answer);
    }

    /// Handles the core's verdict on a request. Returns false if the request did not come from a broker.
    pub(in crate::cluster) fn answers_request(
        &mut self,
        node: usize,
        token: RequestToken,
        verdict: Answer,
    ) -> bool {
        if token > FIRST {
            return false;
        }
        let process = &mut self.nodes[node];
        let (now, generation) = (process.clocks.read(self.now), process.generation);
        let services = self.services.as_mut().expect("only brokers ask under such tokens");
        let replica = process.replica.as_mut().expect("it has just spoken");
        let answer = services.requests.of(node, generation).decided(now, replica, token, verdict);
        self.send_answer(node, answer);
        true
    }

    /// Starts the servidor's own writes.
    pub(in crate::cluster) fn keeps_up(&mut self, node: usize) {
        let (now, requests, replica) = self.process(node);
        for answer in requests.keep_up(now, replica) {
            self.send_answer(node, Some(answer));
        }
        if let Some(mail) = self.process(node).1.workers.mail.take_outgoing() {
            self.coverage.count(Happening::Mailed);
            let result = self.reference_log.mail_server.take(&mail, self.rng.u8(..3) == 0);
            let (now, requests, replica) = self.process(node);
            requests.mail_finished(now, replica, result);
        }
    }

    /// Submits the read markers of a servidor that is about to stop.
    pub(in crate::cluster) fn saves_markers(&mut self, node: usize) {
        let (now, requests, replica) = self.process(node);
        requests.save_markers(now, replica);
    }

    /// Sends a coordinator's read markers to the other servidores.
    pub(in crate::cluster) fn copies_markers(&mut self, node: usize) {
        let (now, requests, replica) = self.process(node);
        let Some(copies) = requests.take_marker_copies(now, replica) else { return };
        require(p14_noticed::may_copy_markers(replica.chat()));
        for other in (0..self.nodes.len()).filter(|other| *other != node) {
            self.transmit((node, other), Packet::Markers(copies.clone()));
        }
    }

    pub(in crate::cluster) fn holds_markers(&mut self, node: usize, copies: MarkerCopies) {
        self.process(node).1.hold_markers(copies);
    }

    pub(in crate::cluster) fn publishes_signals(&mut self, node: usize) {
        for (topic, signal) in self.process(node).1.take_signals() {
            require(p13_private::signalled(self.process(node).2.chat(), &topic));
            self.coverage.count(Happening::Signalled);
            self.send_to_proxies(node, &Publication::Signal(topic, signal), Stamp::Unordered);
        }
    }

    /// Returns the clocks, the requests and the core of a running servidor.
    pub(super) fn process(&mut self, node: usize) -> (Now, &mut ClientRequests<BrokerLife>, &mut Replica) {
        let process = &mut self.nodes[node];
        let requests =
            self.services.as_mut().expect("there are services").requests.of(node, process.generation);
        (process.clocks.read(self.now), requests, process.replica.as_mut().expect("it runs"))
    }

    /// Starts the jobs that requests wait for. As in the real servidor, this is the last step of a turn.
    pub(in crate::cluster) fn starts_jobs(&mut self, node: usize) {
        let process = &self.nodes[node];
        let (now, generation) = (process.clocks.read(self.now), process.generation);
        let (Some(services), Some(replica)) = (&mut self.services, &process.replica) else { return };
        let mut jobs = Vec::new();
        let requests = services.requests.of(node, generation);
        let answers = requests.start_jobs(now, replica, |job| jobs.push(job));
        for answer in answers {
            self.send_answer(node, Some(answer));
        }
        for job in jobs {
            let after = self.rng.u64(10 * US..2 * MS);
            self.at(after, ServiceEvent::RunsJob { node, generation, job });
        }
    }

    /// Runs a job: a read of what the disk holds by now, or a password hash. A stuck disk delays the read.
    pub(super) fn runs_job(&mut self, node: usize, generation: u64, job: Job) {
        if !self.is_current(node, generation) {
            return;
        }
        let lookup = match job {
            Job::Hash(hashing) => {
                let done = JobDone::Hash(hashing.run(Cost::least()));
                return self.deliver(node, Incoming::Done(done));
            }
            Job::Read(lookup) => lookup,
        };
        if self.nodes[node].disk.health == Health::Stuck {
            let job = Job::Read(lookup);
            return self.at(20 * MS, ServiceEvent::RunsJob { node, generation, job });
        }
        let (done, found) = mpsc::channel();
        lookup.run(&self.nodes[node], move |read| done.send(read).expect("it is waited for"));
        let found = found.recv().expect("it is found at once");
        if let Some(index) = self.nodes[node].met_damage.take() {
            self.report_damage(node, index..=index, Happening::ClientMetDamage);
        }
        self.deliver(node, Incoming::Done(JobDone::Read(found)));
    }

    /// Handles the result of a job.
    pub(in crate::cluster) fn takes_done(&mut self, node: usize, done: JobDone) {
        let process = &mut self.nodes[node];
        let (now, generation) = (process.clocks.read(self.now), process.generation);
        let services = self.services.as_mut().expect("only their requests need anything");
        let replica = process.replica.as_mut().expect("it runs");
        let answer = services.requests.of(node, generation).job_done(now, replica, done);
        self.send_answer(node, answer);
    }

    pub(super) fn send_answer(&mut self, node: usize, answer: Option<Outgoing<BrokerLife>>) {
        match answer {
            Some(Outgoing::Broker { broker, message }) => {
                self.send_to_broker(node, self.nodes[node].generation, broker, message);
            }
            Some(Outgoing::Direct { envelope, payload }) if envelope.is_empty() => {
                self.check_told(node, &payload);
            }
            Some(Outgoing::Direct { payload, .. }) => {
                self.services_mut().operators_reply = Reply::decode(&payload).ok();
            }
            None => {}
        }
    }

    pub(super) fn heartbeat(&mut self, node: usize, generation: u64) {
        if !self.is_current(node, generation) {
            return;
        }
        if self.nodes[node].runs() {
            self.tell_brokers(node);
        }
        self.at(100 * MS, ServiceEvent::Heartbeat { node, generation });
    }

    /// Sends a servidor's heartbeat to all brokers.
    pub(in crate::cluster) fn tell_brokers(&mut self, node: usize) {
        if self.services.is_none() {
            return;
        }
        let process = &self.nodes[node];
        let Some(replica) = &process.replica else { return };
        let generation = process.generation;
        let name = process.name.clone();
        let (coordinates, index) = (replica.coordinates(), replica.chat().last_applied());
        let heartbeat = ServidorHeartbeat {
            state: process.availability,
            coordinates,
            incarnation: generation,
            index,
            name,
        };
        for broker in 0..self.services_mut().brokers.len() {
            let life = self.services_mut().brokers[broker].life;
            self.send_to_broker(node, generation, (broker, life), ToBroker::Heartbeat(heartbeat.clone()));
        }
    }

    fn send_to_broker(
        &mut self,
        node: usize,
        generation: u64,
        (broker, life): BrokerLife,
        message: ToBroker,
    ) {
        if self.wire_loses(End::Broker(broker), node) {
            return;
        }
        let mut frames = vec![identity(node, generation)];
        frames.extend(message.encode());
        self.soon(ServiceEvent::AtBroker { broker, life, side: Side::Servidores, frames });
    }
}

/// The views of the log, with the errors of the real ones: on a full disk they may lack what the answer needs.
impl Views for Node {
    fn page(&self, query: PageQuery, reply: impl FnOnce(Result<TimelinePage, ReadError>) + Send + 'static) {
        if self.disk.health == Health::Full {
            return reply(Err(ReadError::Full));
        }
        let PageQuery { timeline, before, after, limit } = query;
        let all = self.entries(|update| update.timelines.contains(&timeline));
        let (from, to) = (after.unwrap_or(0), before.unwrap_or(Index::MAX));
        let mut entries = all.clone();
        entries.retain(|entry| entry.index > from && entry.index < to);
        let more = entries.len() > limit;
        match after {
            Some(_) => entries.truncate(limit),
            None => drop(entries.drain(..entries.len().saturating_sub(limit))),
        }
        let first = entries.first().map_or(to, |entry| entry.index);
        let previous = all.iter().rev().find(|entry| entry.index < first).map_or(0, |entry| entry.index);
        reply(self.unless_damaged(TimelinePage { entries, previous, more, applied: self.shown }));
    }

    fn since(&self, query: SinceQuery, reply: impl FnOnce(Result<Since, ReadError>) + Send + 'static) {
        if self.disk.health == Health::Full {
            return reply(Err(ReadError::Full));
        }
        let SinceQuery { timelines, since, limit, .. } = query;
        let is_wanted = |update: &ViewUpdate| {
            update.index > since && update.timelines.iter().any(|one| timelines.contains(one))
        };
        let (entries, more, up_to) = self.limited(is_wanted, limit);
        reply(self.unless_damaged(Since { entries, restored: None, up_to, more }));
    }

    fn records(&self, query: RecordsQuery, reply: impl FnOnce(Result<Records, ReadError>) + Send + 'static) {
        let (entries, more, up_to) = self.limited(|update| update.index > query.after, query.limit);
        let supplements = Supplements::read(self, &entries);
        reply(self.unless_damaged(Records { entries, supplements, up_to, more, applied: self.shown }));
    }

    fn tables<T>(
        &self,
        read: impl FnOnce(&dyn Tables) -> T + Send + 'static,
        reply: impl FnOnce(Result<T, ReadError>) + Send + 'static,
    ) {
        if self.disk.health == Health::Full {
            return reply(Err(ReadError::Full));
        }
        reply(self.unless_damaged(read(self)));
    }
}

impl Rows for Node {
    fn scan(
        &self,
        list: List,
        range: RangeInclusive<Index>,
        order: Order,
        each: &mut dyn FnMut(Row) -> bool,
    ) {
        self.rows.scan(list, range, order, each);
    }
}

impl Tables for Node {
    fn applied(&self) -> Index {
        self.shown
    }

    /// Leaves out what was erased, even if it is still on the disk.
    fn entry(&self, index: Index) -> Option<Entry> {
        let mut entry = Entry::clone(self.disk.content.log.get(at(index)).filter(|_| index <= self.shown)?);
        if self.disk.content.read(index).is_none() {
            self.met_damage.set(self.met_damage.get().or(Some(index)));
        }
        self.views.iter().flat_map(|update| &update.erases).for_each(|what| entry.erase(*what));
        Some(entry)
    }
}

impl Node {
    /// Returns what a read has found, unless it has met a damaged entry.
    fn unless_damaged<T>(&self, found: T) -> Result<T, ReadError> {
        let error =
            |index| ReadError::DamagedEntry { path: "log.db".into(), index, detail: "a fault".to_owned() };
        self.met_damage.get().map_or(Ok(found), |index| Err(error(index)))
    }

    /// Returns the first wanted entries, whether there are more, and the index up to which the list is complete.
    fn limited(&self, wanted: impl Fn(&ViewUpdate) -> bool, limit: usize) -> (Vec<Entry>, bool, Index) {
        let mut entries = self.entries(wanted);
        let more = entries.len() > limit;
        entries.truncate(limit);
        let up_to = entries.last().filter(|_| more).map_or(self.shown, |entry| entry.index);
        (entries, more, up_to)
    }

    /// Returns the wanted entries in order, as they are now.
    fn entries(&self, wanted: impl Fn(&ViewUpdate) -> bool) -> Vec<Entry> {
        let present = |update: &ViewUpdate| {
            let mut entry = self.entry(update.index).expect("what is indexed is on the disk");
            views::present(self, &mut entry);
            entry
        };
        self.views.iter().filter(|update| wanted(update)).map(present).collect()
    }
}
