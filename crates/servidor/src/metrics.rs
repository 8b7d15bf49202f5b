//! The metrics of a servidor. Their descriptions are the operators' reference.

use std::collections::BTreeSet;
use std::sync::atomic::AtomicU64;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use papo_chat::FileUsage;
use papo_chat::replica::{Status, StepDownReason};
use papo_protocol::Role;
use papo_protocol::wire::Service;
use papo_status::{Flaw, Place};
use papo_store::DiskUsage;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::{Histogram, exponential_buckets};
use strum::VariantArray;

/// Label names and their values.
type Labels<const N: usize> = [(&'static str, &'static str); N];
type Peer = [(&'static str, String); 1];

type Seconds = Gauge<f64, AtomicU64>;

/// All metrics of the servidor. Clones share them.
#[derive(Clone, Debug)]
pub struct Metrics {
    answers: Family<Labels<2>, Counter>,
    bad_requests: Family<Labels<1>, Counter>,
    pub(crate) bad_messages: Counter,
    pub(crate) unsent: Counter,
    pub(crate) published: Counter,
    pub(crate) suspicions: Counter,
    pub(crate) candidacies: Counter,
    pub(crate) elections_won: Counter,
    resignations: Family<Labels<1>, Counter>,
    pub(crate) leadership_transfers: Counter,
    pub(crate) member_changes: Counter,
    pub(crate) strangers: Counter,
    pub(crate) rivals: Counter,
    role: Family<Labels<1>, Gauge>,
    coordinator_known: Gauge,
    pub(crate) serving: Gauge,
    epoch: Gauge,
    member: Gauge,
    members: Gauge,
    desired: Gauge,
    last: Gauge,
    commit: Gauge,
    applied: Gauge,
    catch_up_entries: Gauge,
    catch_up_seconds: Seconds,
    pub(crate) search_indexed: Gauge,
    waiting: Gauge,
    peers: std::sync::Arc<Peers>,
    pub(crate) brokers: Gauge,
    disk_writes: Histogram,
    pub(crate) disk_full: Gauge,
    pub(crate) disk_reserve: Gauge,
    pub(crate) folder_gone: Gauge,
    pub(crate) rehearsal: Gauge,
    archive_places: Gauge,
    archive_places_failing: Gauge,
    disk_backlog: Gauge,
    disk_used: Gauge,
    disk_free: Gauge,
    files: Gauge,
    file_bytes: Family<Labels<1>, Gauge>,
    file_room: Gauge,
    request_ids: Gauge,
    request_id_threshold: Gauge,
    name_bytes: Gauge,
    name_limit: Gauge,
    pub(crate) damaged_chunks: Counter,
    pub(crate) mended_chunks: Counter,
    lost_files: Gauge,
    unmended_files: Gauge,
    unerased_chunks: Gauge,
    pub(crate) expired: Counter,
    offset: Seconds,
    bound: Seconds,
}

/// Metrics of the other servidores, by name. Metrics of forgotten servidores are removed.
#[derive(Debug, Default)]
struct Peers {
    alive: Family<Peer, Gauge>,
    lag: Family<Peer, Gauge>,
    shown: Mutex<BTreeSet<String>>,
}

impl Metrics {
    /// Registers all metrics.
    pub fn new(metrics: &papo_service::Metrics) -> Self {
        let seconds = |name, help| {
            let gauge = Seconds::default();
            gauge.set(f64::NAN);
            metrics.register(name, help, gauge.clone());
            gauge
        };
        let this = Self {
            answers: Family::default(),
            bad_requests: Family::default(),
            bad_messages: metrics
                .counter("bad_messages", "Messages of servidores and brokers that cannot be read"),
            unsent: metrics.counter("unsent_messages", "Messages to servidores that could not be sent"),
            published: metrics.counter("publications", "Chat messages published through the proxies"),
            suspicions: metrics.counter("suspicions", "Times that no coordinator was heard for too long"),
            candidacies: metrics.counter("candidacies", "Elections in which it asked for votes"),
            elections_won: metrics.counter("elections_won", "Times that it became the coordinator"),
            resignations: Family::default(),
            leadership_transfers: metrics
                .counter("leadership_transfers", "Times that it began to transfer its leadership"),
            member_changes: metrics
                .counter("member_changes", "Changes of members that it appended or stored since it started"),
            strangers: metrics.counter(
                "strangers",
                "Messages from servidores of another cluster, or under this servidor's own name",
            ),
            rivals: metrics.counter(
                "rivals",
                "Coordinators that claimed an epoch in which another one has the vote. Any increase means \
                 that a disk has forgotten a vote",
            ),
            role: Family::default(),
            coordinator_known: metrics
                .gauge("coordinator_known", "1 while it coordinates, or hears who does"),
            serving: metrics.gauge("serving", "1 while brokers are told to send clients here"),
            epoch: metrics.gauge("epoch", "The highest epoch in which it voted"),
            member: metrics.gauge("member", "1 while it votes"),
            members: metrics.gauge("members", "Voters, according to its log"),
            desired: metrics.gauge("members_desired", "Servidores that should be voters"),
            last: metrics.gauge("log_last_index", "Last index of the log"),
            commit: metrics.gauge("log_commit_index", "Commit index, as far as known here"),
            applied: metrics.gauge("log_applied_index", "Last index applied"),
            catch_up_entries: metrics.gauge(
                "catch_up_remaining_entries",
                "Entries that it lacks; 0 unless it is at least 10,000 behind",
            ),
            catch_up_seconds: seconds(
                "catch_up_remaining_seconds",
                "Time that it still needs to catch up; NaN while it stands still",
            ),
            search_indexed: metrics.gauge("search_indexed", "Entries that the search index covers"),
            waiting: metrics.gauge("waiting_requests", "Clients' requests that wait for an answer"),
            peers: std::sync::Arc::default(),
            brokers: metrics.gauge("brokers_alive", "Brokers that answer heartbeats"),
            // 0.1 ms to 3.3 s: anything slower is a stuck disk.
            disk_writes: Histogram::new(exponential_buckets(0.0001, 2.0, 16)),
            disk_full: metrics.gauge("disk_full", "1 while the log has no room to grow"),
            disk_reserve: metrics.gauge(
                "disk_reserve",
                "1 while the disk has only its reserve left, which is for logging in and deleting",
            ),
            folder_gone: metrics
                .gauge("folder_gone", "1 while the path of the data folder does not lead to the log"),
            rehearsal: metrics.gauge("rehearsal", "1 from a restore until `papo promote`"),
            archive_places: metrics
                .gauge("archive_places", "Destinations of the archive; 0 unless it coordinates"),
            archive_places_failing: metrics.gauge(
                "archive_places_failing",
                "Destinations of the archive with a flaw other than `unverified`; 0 unless it coordinates",
            ),
            disk_backlog: metrics.gauge(
                "disk_backlog_writes",
                "Writes that wait for the disk, or for its fsync. It grows if the disk is too slow",
            ),
            disk_used: metrics.gauge("disk_used_bytes", "Bytes that the data directory takes up"),
            disk_free: metrics.gauge(
                "disk_free_bytes",
                "Bytes left on the disk of the data directory, including those that an unfinished rewrite \
                 of the log would give back",
            ),
            files: metrics.gauge("files", "Files that the chat holds"),
            file_bytes: Family::default(),
            request_ids: metrics.gauge("request_ids", "Ids of the last day's writes that it keeps in memory"),
            request_id_threshold: metrics
                .gauge("request_id_threshold", "Number of request ids from which writes are slowed down"),
            name_bytes: metrics.gauge("name_bytes", "Memory that the names of accounts and channels take"),
            name_limit: metrics.gauge(
                "name_limit_bytes",
                "Memory that names may take; its last quarter is kept for newcomers",
            ),
            file_room: metrics
                .gauge("file_room_bytes", "Bytes that files may still take on the fullest disk"),
            damaged_chunks: metrics
                .counter("damaged_chunks", "Reads that found a damaged chunk on this disk"),
            mended_chunks: metrics.counter(
                "mended_chunks",
                "Chunks that it has replaced by the copy of another servidor. If it keeps growing, the \
                 disk is failing, or something removes files",
            ),
            lost_files: metrics.gauge("lost_files", "Files of which no good copy is left"),
            unmended_files: metrics.gauge(
                "unmended_files",
                "Files that are not lost, but whose copy here it has failed to repair, or has given up",
            ),
            unerased_chunks: metrics
                .gauge("unerased_chunks", "Chunks of deleted files that its disk refuses to remove"),
            expired: metrics.counter(
                "expired_messages",
                "Messages, edits and reactions that retention erased while it coordinated",
            ),
            offset: seconds(
                "clock_offset_seconds",
                "Offset of the agreed time from this host's clock; NaN while unknown",
            ),
            bound: seconds(
                "clock_bound_seconds",
                "How far off the offset of the clock may be; NaN while unknown",
            ),
        };
        metrics.register(
            "answers",
            "Answers to clients' requests, by `service` and `result`: `ok`, `elsewhere` (returned to \
                 the broker), or the error. An alias counts as the read that it stands for",
            this.answers.clone(),
        );
        metrics.register(
            "bad_requests",
            "Malformed requests, by `reason`, such as `unknown_service` or `missing_field`",
            this.bad_requests.clone(),
        );
        metrics.register(
            "resignations",
            "Times that it stopped being the coordinator, by `reason`: `overruled` (a higher epoch, \
                 also after a transfer), `no_majority`, `disk` (full or slow) or `removed`",
            this.resignations.clone(),
        );
        metrics.register(
            "file_bytes",
            "Bytes that files take, by `place`: `disks` (on each of them) or `bucket`",
            this.file_bytes.clone(),
        );
        metrics.register(
            "role",
            "1 for its current `role`: `starting`, `learner`, `follower`, `candidate` or \
                 `coordinator`",
            this.role.clone(),
        );
        metrics.register("peer_alive", "1 while it hears the servidor `peer`", this.peers.alive.clone());
        metrics.register(
            "peer_lag_entries",
            "Entries of the log that the servidor `peer` is not known to have; exact only at the \
                 coordinator",
            this.peers.lag.clone(),
        );
        metrics.register(
            "disk_write_duration_seconds",
            "Time to write one batch of the log, its fsync included",
            this.disk_writes.clone(),
        );
        for &why in StepDownReason::VARIANTS {
            drop(this.resignations.get_or_create(&[("reason", why.into())]));
        }
        // Dashboards may use these names, because they were documented.
        metrics.register("members_wanted", "An alias of members_desired", this.desired.clone());
        metrics.register("reigns", "An alias of elections_won", this.elections_won.clone());
        metrics.register("handovers", "An alias of leadership_transfers", this.leadership_transfers.clone());
        metrics.register("bad_letters", "An alias of bad_messages", this.bad_messages.clone());
        metrics.register("unsent_letters", "An alias of unsent_messages", this.unsent.clone());
        this.shows_role(Role::Starting);
        this
    }

    pub(crate) fn answered(&self, service: Service, result: &'static str) {
        let service = service.without_alias().as_str();
        self.answers.get_or_create(&[("service", service), ("result", result)]).inc();
    }

    pub(crate) fn bad_request(&self, reason: &'static str) {
        self.bad_requests.get_or_create(&[("reason", reason)]).inc();
    }

    pub(crate) fn stepped_down(&self, reason: StepDownReason) {
        self.resignations.get_or_create(&[("reason", reason.into())]).inc();
    }

    /// Notes how long a batch of the log took to be stored.
    pub(crate) fn disk_wrote(&self, took: Duration) {
        self.disk_writes.observe(took.as_secs_f64());
    }

    /// Sets the number of writes that are not stored yet.
    pub(crate) fn disk_owes(&self, writes: u64) {
        self.disk_backlog.set(int(writes));
    }

    pub(crate) fn disk_usage(&self, usage: DiskUsage) {
        self.disk_used.set(int(usage.used));
        self.disk_free.set(int(usage.free));
    }

    /// `room` is the total size of the files for which every disk has room.
    pub(crate) fn show_files(&self, usage: FileUsage, room: u64) {
        self.files.set(int(usage.files));
        self.file_bytes.get_or_create(&[("place", "disks")]).set(int(usage.on_disks));
        self.file_bytes.get_or_create(&[("place", "bucket")]).set(int(usage.in_bucket));
        self.file_room.set(int(room.saturating_sub(usage.on_disks)));
    }

    pub(crate) fn show_file_health(&self, health: &papo_protocol::wire::reply::FileHealth) {
        self.lost_files.set(int(health.lost));
        self.unmended_files.set(int(health.unmended + health.given_up));
        self.unerased_chunks.set(int(health.unerased));
    }

    pub(crate) fn show_catch_up(&self, progress: Option<papo_service::Progress>) {
        let entries = progress.and_then(|progress| progress.total?.checked_sub(progress.done));
        let time = progress.map_or(Some(Duration::ZERO), |progress| progress.time_left());
        self.catch_up_entries.set(int(entries.unwrap_or(0)));
        self.catch_up_seconds.set(time.map_or(f64::NAN, |time| time.as_secs_f64()));
    }

    pub(crate) fn show_places(&self, places: &[Place]) {
        self.archive_places.set(int(places.len()));
        // The verification after each start of an archiver may take hours, and has an alert of its own.
        let failing = places.iter().filter(|place| place.flaw > Some(Flaw::Unverified));
        self.archive_places_failing.set(int(failing.count()));
    }

    pub(crate) fn show_request_ids(&self, ids: u64, threshold: u64) {
        self.request_ids.set(int(ids));
        self.request_id_threshold.set(int(threshold));
    }

    pub(crate) fn show_names(&self, bytes: u64, limit: u64) {
        self.name_bytes.set(int(bytes));
        self.name_limit.set(int(limit));
    }

    /// Updates the metrics from a status.
    pub(crate) fn show(&self, status: &Status) {
        self.shows_role(status.role);
        self.coordinator_known.set(i64::from(status.coordinator.is_some()));
        self.epoch.set(int(status.epoch));
        self.member.set(i64::from(status.voters.iter().any(|voter| voter.id == status.me)));
        self.members.set(int(status.voters.len()));
        self.desired.set(int(status.desired.len()));
        self.last.set(int(status.last));
        self.commit.set(int(status.commit));
        self.applied.set(int(status.applied));
        self.waiting.set(int(status.waiting));
        let clock = status.clock.map(|(offset, bound)| (offset as f64 / 1e9, bound.as_secs_f64()));
        let (offset, bound) = clock.unwrap_or((f64::NAN, f64::NAN));
        self.offset.set(offset);
        self.bound.set(bound);
        self.peers.show(status);
    }

    fn shows_role(&self, now: Role) {
        for &role in Role::VARIANTS {
            self.role.get_or_create(&[("role", role.as_str())]).set(i64::from(role == now));
        }
    }
}

impl Peers {
    fn show(&self, status: &Status) {
        let known: BTreeSet<String> = status.peers.iter().map(|peer| peer.id.name.clone()).collect();
        for name in &known {
            // One name may have had several disks; the live one counts.
            let disks = || status.peers.iter().filter(|peer| peer.id.name == *name);
            let alive = disks().any(|peer| peer.alive);
            let has = disks().filter(|peer| peer.alive == alive).map(|peer| peer.index).max().unwrap_or(0);
            let label = [("peer", name.clone())];
            self.alive.get_or_create(&label).set(i64::from(alive));
            self.lag.get_or_create(&label).set(int(status.last.saturating_sub(has)));
        }
        let mut shown = self.shown.lock().unwrap_or_else(PoisonError::into_inner);
        for gone in shown.difference(&known) {
            let label = [("peer", gone.clone())];
            self.alive.remove(&label);
            self.lag.remove(&label);
        }
        *shown = known;
    }
}

pub(crate) fn int(value: impl TryInto<i64>) -> i64 {
    value.try_into().unwrap_or(i64::MAX)
}
