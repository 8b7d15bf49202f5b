//! The event loop. It owns the sockets, the core, and the queues to the store's threads.
//!
//! Each turn passes all new events to the core, carries out the core's outputs, sends the heartbeats that are due, and sleeps
//! until something happens. Everything that arrives in one turn leaves as one batch.

mod hasher;
mod intake;
mod log_checks;
mod log_pages;
mod mending;
mod outputs;
mod read_pace;
mod rooms;

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::{Arc, mpsc};
use std::time::{Duration, Instant};

use papo_chat::replica::{Input, Message, Replica, WriteId};
use papo_chat::{files, mail};
use papo_protocol::Availability;
use papo_protocol::log::ClusterId;
use papo_protocol::voters::DiskId;
use papo_push::Outcomes;
use papo_service::{Boot, Clock, EntryAdvice, Failure, LogLimiter, Shutdown};
use papo_store::{DiskErrorKind, DiskUsage, ReaderThread, StoreEvent, StoreThreads, Writer};
use papo_transport::{HostPort, Net, Resolver, SocketId};

use self::hasher::Hasher;
use self::log_checks::LogChecks;
use self::mending::Mending;
use self::rooms::Rooms;
use crate::brokers::Brokers;
use crate::bucket::Bucket;
use crate::calls::Calls;
use crate::codec::Sender;
use crate::cut::Cut;
use crate::disk::{Measured, watch_disk};
use crate::indexing::Indexing;
use crate::links::Links;
use crate::mails::Mails;
use crate::metrics::{Metrics, int};
use crate::notices::Notices;
use crate::old_peers::PeerVersions;
use crate::probes::Probes;
use crate::proxies::Proxies;
use crate::pushes::Pushes;
use crate::recover::{Recovered, recover};
use crate::registration::Registration;
use crate::requests::{About, ClientRequests, Gateways, JobDone, Outgoing};
use crate::rewrites::Rewrites;
use crate::settings::Servidor;
use crate::sleeps::Sleeps;
use crate::snapshots::Snapshots;
use crate::submitter::salts;

/// How often names are resolved again. This bounds how long a new broker or proxy waits for this servidor.
const RESOLVE: Duration = Duration::from_secs(1);
/// How often metrics and readiness are updated, and connections checked for silence.
const REVIEW: Duration = Duration::from_millis(500);

/// A running servidor.
pub(crate) struct Server<N> {
    net: N,
    clocks: Clock,
    sleeps: Sleeps,
    replica: Replica,
    // Fields are dropped in this order: the views may wait for a last write.
    indexing: Indexing,
    /// It has a connection to the log, which must close before the writer's.
    _advice: Arc<EntryAdvice>,
    snapshots: Snapshots,
    /// The last durable write, if the core has not been told of it.
    durable: Option<WriteId>,
    reader: ReaderThread,
    mending: Mending,
    log_checks: LogChecks,
    writer: Writer,
    rewrites: Rewrites,
    links: Links,
    peer_versions: PeerVersions,
    brokers: Brokers,
    proxies: Proxies,
    pushes: Option<Pushes>,
    mails: Mails,
    calls: Calls,
    bucket: Option<Bucket>,
    registration: Registration,
    resolver: Resolver,
    requests: ClientRequests<SocketId>,
    hasher: Hasher,
    notices: Notices,
    /// Why this servidor must end, if its history differs from the others'.
    contradiction: Option<Failure>,
    metrics: Metrics,
    probes: Probes,
    unreadable: LogLimiter,
    disk: Measured,
    rooms: Rooms,
    data: PathBuf,
    /// Sockets on which brokers have sent requests. A shutdown flushes the answers on them.
    asked_through: BTreeSet<SocketId>,
    store_events: mpsc::Receiver<StoreEvent>,
    /// Results of jobs that other threads did for requests.
    done: mpsc::Receiver<JobDone>,
    done_from: mpsc::Sender<JobDone>,
    log_reads: mpsc::Receiver<Input>,
    log_reads_from: mpsc::Sender<Input>,
    log_pages: mpsc::Receiver<Outgoing<SocketId>>,
    log_pages_from: mpsc::Sender<Outgoing<SocketId>>,
    is_serving: bool,
    header: Header,
    next_review: Instant,
}

/// The encoded header of messages to other servidores, and the values that it was encoded from.
struct Header {
    of: Option<(Option<ClusterId>, DiskId)>,
    sender: Sender,
    bytes: Vec<u8>,
}

impl Header {
    /// Encodes the header again if the disk or the cluster has changed.
    fn refresh(&mut self, replica: &Replica) {
        let branch = replica.voter_history().branch();
        let of = Some((branch, replica.me().disk));
        if self.of != of {
            self.of = of;
            self.sender = Sender::new(replica.me(), branch, None);
            self.bytes = self.sender.encode();
        }
    }
}

impl<N: Net> Server<N> {
    /// Recovers the state from the disk, and opens all sockets.
    pub(crate) fn start(
        mut net: N,
        boot: &Boot<Servidor>,
        name: &str,
        data: &Path,
        advertise: &HostPort,
    ) -> Result<Self, Failure> {
        let settings = &boot.settings;
        let clocks = Clock::start();
        let waker = net.waker();
        let bucket = Bucket::start(&settings.bucket, waker.clone())?;
        let (events, store_events) = mpsc::channel();
        let Recovered { replica, advice, store, peers, snapshot, was_set_aside, cut_off } =
            recover(name, data, &settings.genesis, || clocks.now(), events, waker.clone(), &boot.health)?;

        let (ballast, snapshot) = (store.ballast(), (snapshot, store.snapshot_folder().state_bytes()));
        let StoreThreads { views, snapshots, reader, chunks, writer, .. } = store;
        let bookmarks = (&chunks, replica.me().disk);
        let log_checks =
            LogChecks::new(clocks.now().instant, bookmarks, cut_off, !settings.no_log_check, &boot.metrics);
        let mending = Mending::new(chunks, &replica.status(clocks.now()), bucket.as_ref());
        let replication_port = settings.replication_port.unwrap_or(settings.port + 1);
        let links = Links::bind(
            &mut net,
            SocketAddr::new(settings.listen, settings.port),
            SocketAddr::new(settings.listen, replication_port),
            advertise,
            Cut::new(settings.drill_cut.clone()),
        )?;
        let mut resolver = Resolver::start(waker, RESOLVE);
        let incarnation = replica.hello(clocks.now()).incarnation;
        let brokers = Brokers::new(&mut resolver, &settings.broker, name.to_owned(), incarnation);
        let proxies = Proxies::new(&mut net, &mut resolver, &settings.proxy)?;
        let own = links.own().peer.clone();
        let registration =
            Registration::new(&mut net, &mut resolver, &settings.referencia, name.to_owned(), own.clone())?;

        let (done_from, done) = mpsc::channel();
        let hasher = Hasher::start(done_from.clone(), net.waker())?;
        let (log_reads_from, log_reads) = mpsc::channel();
        let (log_pages_from, log_pages) = mpsc::channel();
        let metrics = Metrics::new(&boot.metrics);
        let disk = watch_disk(data, ballast.clone(), &boot.health, boot.shutdown.clone())?;
        let (started, refusals) = (clocks.now().instant, boot.context.refusals().clone());
        let gateways = Gateways::new(settings.expect_gateway);
        let about =
            About { own, gateways, disk: disk.clone(), started, refusals, was_set_aside, ..About::default() };
        let mut requests = ClientRequests::new(about, settings.registration, salts(), metrics.clone())
            .with_memory_limit(papo_service::memory_limit())
            .with_quotas(settings.quotas)
            .with_push(settings.push.guard())
            .with_files(settings.files.clone(), bucket.is_some());
        let mails = Mails::start(boot, &mut requests, net.waker())?;
        let calls = Calls::start(boot, &mut requests, net.waker())?;
        let (time, outcomes) = (replica.agreed_time(clocks.now()), Outcomes::new(&boot.metrics));
        let pushes = Pushes::new(&settings.push, time, outcomes, net.waker());
        let header = Header { of: None, sender: Sender::new(replica.me(), None, None), bytes: Vec::new() };
        let mut server = Self {
            net,
            clocks,
            sleeps: Sleeps::new(clocks.now(), settings.follow_clock_jumps),
            replica,
            indexing: Indexing::new(views, settings.search_erase_within),
            snapshots: Snapshots::new(snapshots, settings.snapshot_entries, snapshot),
            _advice: advice,
            durable: None,
            reader,
            mending,
            log_checks,
            writer,
            rewrites: Rewrites::new(&boot.metrics),
            links,
            peer_versions: PeerVersions::default(),
            brokers,
            proxies,
            pushes,
            mails,
            calls,
            bucket,
            registration,
            resolver,
            requests,
            hasher,
            notices: Notices::default(),
            contradiction: None,
            metrics,
            probes: Probes::new(boot.health.clone()),
            unreadable: LogLimiter::new(intake::log_unreadable),
            disk,
            rooms: Rooms::new(ballast),
            data: data.to_owned(),
            asked_through: BTreeSet::new(),
            store_events,
            done,
            done_from,
            log_reads,
            log_reads_from,
            log_pages,
            log_pages_from,
            is_serving: false,
            header,
            next_review: Instant::now(),
        };
        let remembered = peers.iter().filter_map(|(_, address)| address.parse().ok());
        for seed in settings.peers.iter().cloned().chain(remembered).collect::<Vec<HostPort>>() {
            server.links.add_seed(&mut server.resolver, &seed);
        }
        server.resume_mending();
        Ok(server)
    }

    /// Serves until a shutdown is requested, and then until all work is finished or the grace period is over.
    pub(crate) fn run(&mut self, boot: Boot<Servidor>) -> Result<(), Failure> {
        let Boot { shutdown, settings, .. } = boot;
        shutdown.wakes(self.net.waker());
        self.serve_until(&shutdown, settings.grace)?;
        self.save_mending();
        self.part();
        Ok(())
    }

    fn serve_until(&mut self, shutdown: &Shutdown, grace: Duration) -> Result<(), Failure> {
        let mut ready: Vec<SocketId> = Vec::new();
        let mut stopping: Option<Instant> = None;
        self.probes.turned();
        loop {
            self.turn(&mut ready)?;
            self.probes.turned();
            if stopping.is_none() && shutdown.is_requested() {
                tracing::info!("stopping");
                stopping = Some(Instant::now() + grace);
                self.probes.stopping();
                self.requests.save_markers(self.clocks.now(), &mut self.replica);
                self.handle_outputs();
                self.replica.handle(self.clocks.now(), Input::Stop);
                continue;
            }
            if let Some(until) = stopping {
                // The core does not know about jobs that other threads do for requests.
                if self.replica.drained() && self.requests.is_idle() {
                    return Ok(());
                }
                if Instant::now() >= until {
                    tracing::warn!("grace period over before everything was finished");
                    return Ok(());
                }
            }
            self.net.wait(Some(self.patience()), &mut ready);
        }
    }

    /// Flushes pending replies, then closes the sockets. Sockets that are only dropped discard what they have not sent.
    fn part(&mut self) {
        for socket in std::mem::take(&mut self.asked_through) {
            self.net.close(socket);
        }
        self.net.close(self.links.router);
    }

    fn turn(&mut self, ready: &mut Vec<SocketId>) -> Result<(), Failure> {
        self.take_store_events()?;
        self.turn_rooms();
        self.take_messages(ready);
        self.take_done();
        self.take_changes();
        self.turn_log_checks();
        self.links.cut.refresh();
        let now = self.clocks.now();
        if let Some(slept) = self.sleeps.take(now) {
            self.replica.note_sleep(now, slept);
        }
        if now.instant >= self.replica.deadline() {
            self.replica.handle(now, Input::Tick);
        }
        self.handle_outputs();
        self.push();
        if let Some(result) = self.mails.take_result() {
            self.requests.mail_finished(self.clocks.now(), &mut self.replica, result);
        }
        self.calls.turn(self.clocks.now(), &mut self.replica, &mut self.requests);
        self.keep_up();
        if let Some(mail) = self.requests.workers.mail.take_outgoing() {
            self.mails.send(mail);
        } else if mail::waiting_mails(self.replica.chat()) == 0 {
            self.mails.rest();
        }
        self.proxies.turn(&mut self.net, self.replica.has_unapplied());
        if let Some(failure) = self.contradiction.take() {
            return Err(failure);
        }
        self.turn_mending();
        self.start_jobs();
        self.snapshots.turn(&self.replica, &mut self.indexing);
        self.indexing.turn();
        self.rewrites.grant_turn(self.clocks.now(), &self.replica, &self.writer);
        self.brokers.turn(&mut self.net, &self.replica);
        self.register();
        self.greet_newcomers();
        self.review();
        Ok(())
    }

    /// Returns how long to sleep if nothing happens.
    fn patience(&self) -> Duration {
        let now = self.clocks.now().instant;
        let core = self.replica.deadline().min(self.requests.workers.retention.next_step());
        let steps = [self.requests.next_chunk_at(), self.log_checks.deadline()];
        let core = steps.into_iter().flatten().fold(core, Ord::min).duration_since(now);
        let others = self.brokers.deadline().min(self.registration.deadline()).min(self.next_review);
        let some = [self.indexing.deadline(), self.links.newcomers_deadline(), self.proxies.deadline()];
        let others = some.into_iter().flatten().fold(others, Instant::min).min(self.rewrites.deadline());
        let others = self.room_deadline().map_or(others, |deadline| deadline.min(others));
        core.min(others.saturating_duration_since(Instant::now()))
    }

    fn take_store_events(&mut self) -> Result<(), Failure> {
        while let Ok(event) = self.store_events.try_recv() {
            match event {
                StoreEvent::Durable { up_to, took } => {
                    self.metrics.disk_wrote(took);
                    self.probes.stored(up_to);
                    self.snapshots.stored(up_to);
                    self.durable = Some(up_to);
                }
                StoreEvent::Stalled { error } => {
                    tracing::error!(error, "the disk is full: nothing is acknowledged until there is room");
                    self.disk_full(true);
                }
                StoreEvent::Recovered => {
                    tracing::info!("the disk accepts writes again");
                    self.disk_full(false);
                }
                StoreEvent::FolderGone { error } => {
                    tracing::error!(
                        error,
                        "the data folder is gone: nothing is acknowledged until it is back. Move it back, or \
                         run `(umask 077; papo export - > chat.jsonl)` before you stop anything \
                         (docs/troubleshooting.md#the-data-folder-is-gone)"
                    );
                    self.folder_gone(true);
                }
                StoreEvent::FolderBack => {
                    tracing::info!("the data folder is back");
                    self.folder_gone(false);
                }
                StoreEvent::Damaged { index, error } => self.found_damage(index..=index, error),
                StoreEvent::Failed { error, kind } => return Err(disk_failed(&error, kind, &self.data)),
            }
        }
        // The core applies only what is durable, so this makes it wait for the views.
        if let Some(id) = self.durable.take_if(|_| !self.indexing.is_behind()) {
            self.replica.handle(self.clocks.now(), Input::Durable(id));
        }
        Ok(())
    }

    fn push(&mut self) {
        let reminders = self.requests.workers.timers.take_reminders();
        let Some(pushes) = &mut self.pushes else { return };
        pushes.remind(reminders);
        let now = self.clocks.now();
        pushes.turn(now, &self.replica, self.requests.live(), &mut self.indexing);
        for gone in pushes.gone() {
            self.requests.end_subscription(now, &mut self.replica, gone);
        }
    }

    fn greet_newcomers(&mut self) {
        if self.links.newcomers_deadline().is_some_and(|deadline| Instant::now() >= deadline) {
            self.header.refresh(&self.replica);
            let hello = Message::Hello(self.replica.hello(self.clocks.now()));
            self.links.greet_newcomers(&mut self.net, &self.header.sender, &hello);
        }
    }

    fn register(&mut self) {
        if Instant::now() < self.registration.deadline() {
            return;
        }
        let now = self.clocks.now();
        let rank = if self.replica.cluster().is_some() { self.replica.rank() } else { 0 };
        let (time, clock) = self.requests.stamps(now, &self.replica);
        self.registration.turn(&mut self.net, rank, time, clock);
    }

    fn review(&mut self) {
        if Instant::now() < self.next_review {
            return;
        }
        self.next_review = Instant::now() + REVIEW;
        self.log_overdue();
        self.links.review(&mut self.net);
        self.asked_through.retain(|socket| self.brokers.owns(*socket));
        let status = self.replica.status(self.clocks.now());
        self.rooms.review(&status);
        self.review_log(&status);
        self.review_mending(&status);
        let catch_up = self.probes.review(&status);
        self.metrics.show_catch_up(catch_up);
        self.requests.about.catch_up = catch_up;
        if let Some(pushes) = &mut self.pushes
            && status.coordinator.is_some()
            && !self.replica.coordinates()
        {
            pushes.follow(self.clocks.now(), &self.replica);
        }
        self.metrics.show(&status);
        if self.replica.awaits_finish(self.clocks.now()) {
            self.notices.tell_unfinished(status.cluster_version);
        }
        self.notices.tell_clock(self.replica.clock_state(self.clocks.now()));
        let places = self.requests.review_places(self.clocks.now(), &self.replica);
        self.metrics.show_places(if self.replica.coordinates() { &places } else { &[] });
        let chat = self.replica.chat();
        self.mails.show_waiting(mail::waiting_mails(chat));
        self.metrics.rehearsal.set(i64::from(chat.cluster.is_rehearsal()));
        self.metrics.show_request_ids(chat.request_ids(), self.requests.request_id_threshold(chat));
        self.metrics.show_names(chat.name_memory(), self.requests.quotas(chat).names);
        // The erasures beyond a hole have yet to be repeated.
        if !self.replica.has_hole() {
            let indexed = self.indexing.keep_search_index(self.replica.chat().cluster.cluster_version());
            self.metrics.search_indexed.set(int(indexed));
        }
        self.rewrites.update_metrics(&self.writer);
        self.metrics.disk_owes(self.probes.backlog());
        self.metrics.brokers.set(int(self.brokers.alive()));
        if let Some(usage) = self.disk.last() {
            let (chat, files) = (self.replica.chat(), self.replica.chat().files.file_usage());
            self.metrics.disk_usage(DiskUsage { used: usage.used + files.written, ..usage });
            self.metrics
                .show_files(files, self.requests.storage.own_room(chat).unwrap_or(0).min(files::room(chat)));
        }
    }

    fn disk_full(&mut self, full: bool) {
        self.probes.disk_full(full);
        self.requests.about.is_disk_full = full;
        self.metrics.disk_full.set(i64::from(full));
        self.replica.handle(self.clocks.now(), Input::DiskFull(self.probes.is_disk_stalled()));
    }

    fn folder_gone(&mut self, is_gone: bool) {
        self.probes.folder_gone(is_gone);
        self.disk.pause(is_gone);
        self.requests.about.is_folder_gone = is_gone;
        self.metrics.folder_gone.set(i64::from(is_gone));
        // The core treats it like a full disk, which can be read but takes no writes.
        self.replica.handle(self.clocks.now(), Input::DiskFull(self.probes.is_disk_stalled()));
    }

    fn available(&mut self, availability: Availability) {
        tracing::info!(state = <&str>::from(availability), "availability changed");
        self.is_serving = availability == Availability::Serving;
        self.requests.about.is_serving = self.is_serving;
        self.metrics.serving.set(i64::from(self.is_serving));
        if self.is_serving {
            self.probes.serves();
        }
        if let Some(pushes) = &mut self.pushes {
            pushes.set_availability(availability);
        }
        self.brokers.announce(&mut self.net, availability, &self.replica);
    }
}

fn contradiction(coordinator: &str, index: u64) -> Failure {
    Failure::disk(format!(
        "the history up to entry {index} differs from that of {coordinator}: were disks restored from copies of different ages? \
         Restore copies of one moment everywhere. Or save this disk with `papo export --from-disk`, because it may have messages that \
         the others lack, and treat it as a damaged one (docs/troubleshooting.md#replace-a-disk)"
    ))
}

fn disk_failed(error: &str, kind: DiskErrorKind, data: &Path) -> Failure {
    if kind == DiskErrorKind::NewerCluster {
        return Failure::disk(format!(
            "{error}. Keep the disk, and run the release that the other servidores run"
        ));
    }
    if kind == DiskErrorKind::Corrupt {
        return Failure::disk(format!(
            "{error}. The log is damaged where it must be written: the next start repairs it"
        ));
    }
    Failure::disk(format!(
        "{error} ({kind:?}). Repair the disk if you can. {}",
        papo_store::damage_advice(data)
    ))
}
