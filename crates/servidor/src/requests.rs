//! Clients' requests: turns each one into a read or write for the core, and the core's answer into a reply.
//!
//! Requests from brokers go to the core, some of them twice: a session is checked against a recent enough state before its
//! write is ordered. Other threads read history from the disk and check passwords. Every request is answered once.
//!
//! This module uses no socket, disk or clock. The servidor and the simulator drive it: they send each [`Outgoing`], run each
//! [`Job`], and return its result.

mod answers;
mod archivers;
mod audit;
mod budget;
mod bulk_deletion;
mod calls;
mod devices;
mod direct;
mod elections;
mod expiry;
mod files;
mod gateways;
mod health;
mod lookup;
mod mail;
mod members;
mod passwords;
mod preludes;
mod queue;
mod reads;
mod repeats;
mod salts;
mod schedule;
mod series;
mod subscriptions;
mod upkeep;

use std::collections::HashMap;

use papo_access::{Checked, Moment, Received, Route};
use papo_core::chat::{ConversationTopic, Live, Outcome, Record, RegistrationRule, Signal, ViewUpdate};
use papo_core::clock::{Instant, Lamport, Now, WallTime};
use papo_core::log::{Index, Payload, RequestId, Salt};
use papo_core::replica::{self, Answer as Verdict, Input, Replica, RequestToken};
use papo_service::{Activity, Buckets, LogLimiter, LogLine, RateLimit};
use papo_transport::Frames;
use papo_wire::Service;
use papo_wire::envelope::{Dispatch, Ordered, ToBroker};
use papo_wire::reply::{Answer, Failure, Reason, Reply};
use papo_wire::request::Sender;

use crate::bugs::{BUG, contain, decode_request, decoding};
use crate::metrics::Metrics;
pub use archivers::Archivers;
pub use elections::Elections;
pub(crate) use files::{BucketAction, BucketJob, FileSettings, Purpose};
pub use gateways::Gateways;
pub use lookup::{Lookup, ReadDone, Views};
pub use passwords::{Cost, Hashed, Hashing};
pub use reads::{Job, JobDone};
pub(crate) use salts::salts;

/// The rate limit of an account: 1000 requests a second, with bursts of 2000, as a broker allows one connection.
const ACCOUNT_RATE: RateLimit = RateLimit::per_second(1000, 2000);

/// Where an answer goes. `B` identifies the connection of a broker.
#[derive(Debug)]
enum Origin<B> {
    /// To a broker, under its ticket.
    Broker { broker: B, ticket: u64 },
    /// To a client on the port for servidores. `envelope` holds the routing frames of its request.
    Direct { envelope: Frames },
}

/// A message to send.
#[derive(Debug)]
pub enum Outgoing<B> {
    /// To a broker.
    Broker {
        /// The connection of the broker.
        broker: B,
        /// The message.
        message: ToBroker,
    },
    /// To a client that asked this servidor directly.
    Direct {
        /// The routing frames of its request.
        envelope: Frames,
        /// The reply, which follows them.
        payload: Vec<u8>,
    },
}

/// What `status` reports about this servidor besides the state of its replica.
#[derive(Clone, Debug, Default)]
pub struct About {
    /// Its address.
    pub own: String,
    /// How full its disk is, as last measured.
    pub disk: crate::disk::Measured,
    /// Addresses of the other servidores, by name.
    pub addresses: std::collections::BTreeMap<String, String>,
    /// When it started.
    pub started: Instant,
    /// Its progress, while it is far behind.
    pub catch_up: Option<papo_service::Progress>,
    /// Where keys did not fit.
    pub refusals: papo_transport::Refusals,
    /// What archivers have last told.
    pub archivers: Archivers,
    /// What it hears of brokers and gateways.
    pub gateways: Gateways,
    /// The recent elections.
    pub elections: Elections,
    /// Whether brokers are told to send clients here.
    pub is_serving: bool,
    /// Whether its log has no room to grow.
    pub is_disk_full: bool,
    /// The files of which it has no good copy.
    pub files: papo_wire::reply::FileHealth,
    /// Whether the path of its data folder no longer leads to its log.
    pub is_folder_gone: bool,
    /// Whether it started with an empty log, because its data was set aside.
    pub was_set_aside: bool,
    /// What is wrong with LiveKit, while it coordinates.
    pub calls_problem: Option<String>,
}

#[derive(Debug)]
struct Pending<B> {
    origin: Origin<B>,
    request: Received,
    /// The id to use if the request has none.
    fallback: RequestId,
    deadline: Instant,
    /// The result of checking its passwords.
    checked: Option<Checked>,
    /// What the log has decided about a login whose answer waits for the password check.
    outcome: Option<Outcome>,
    /// How often it was checked against the state.
    steps: u32,
    /// The last applied entry when its read from the disk was planned.
    planned_at: Index,
    /// While its prelude is on its way: whether it goes on afterwards.
    after_prelude: Option<Result<(), papo_core::chat::Refusal>>,
    /// The preludes that it has waited for.
    preludes: Vec<Payload>,
}

impl<B> Pending<B> {
    fn new(origin: Origin<B>, request: Received, fallback: RequestId, deadline: Instant) -> Self {
        Self {
            origin,
            request,
            fallback,
            deadline,
            checked: None,
            outcome: None,
            steps: 0,
            planned_at: 0,
            after_prelude: None,
            preludes: Vec::new(),
        }
    }
}

/// Returns a new salt at each call.
pub type Salts = Box<dyn FnMut() -> Salt + Send>;

/// All requests that have not been answered yet.
pub struct ClientRequests<B> {
    pending: HashMap<RequestToken, Pending<B>>,
    /// Operators that wait until their change of the members is committed.
    changes: HashMap<RequestToken, members::PendingChange>,
    series: series::Waiting<B>,
    devices: devices::Devices<B>,
    next: RequestToken,
    clock: Lamport,
    about: About,
    registration: RegistrationRule,
    /// Whether a request has come through a broker in mode `strict`.
    has_strict_broker: bool,
    salts: Salts,
    /// Reads that wait for the disk.
    reads: queue::Queue<Lookup>,
    searches: queue::Queue<Lookup>,
    /// Passwords that wait to be hashed or checked.
    passwords: queue::Queue<Hashing>,
    guesses: passwords::Guesses,
    /// The rate of each account over all its connections, by the key of its name. Only authenticated requests count, so nobody
    /// can use up the limit of another account.
    accounts: Buckets<String>,
    budget: budget::Budget,
    live: Live,
    upkeep: upkeep::Upkeep,
    repeats: repeats::Repeats,
    expiry: expiry::Expiring,
    deleting: bulk_deletion::Deleting,
    sending: schedule::Sending,
    mailing: mail::Mailing,
    files: files::Files,
    health: health::Health,
    /// `None` if push is off.
    push_guard: Option<papo_push::Guard>,
    /// The private VAPID key that was last asked for, and its public key.
    push_keys: Option<([u8; 32], String)>,
    metrics: Metrics,
    /// Malformed and refused requests have separate limits, so that a flood of one kind does not hide the other.
    nonsense: LogLimiter,
    refusals: LogLimiter,
    bucket_failures: LogLimiter,
}

impl<B> ClientRequests<B> {
    /// Creates the state, without any request.
    pub fn new(about: About, registration: RegistrationRule, salts: Salts, metrics: Metrics) -> Self {
        let (pending, changes) = (HashMap::new(), HashMap::new());
        let reads = queue::Queue::new(reads::AT_A_TIME, reads::WAITING);
        let passwords = queue::Queue::new(passwords::AT_A_TIME, passwords::WAITING);
        let (nonsense, refusals) = (LogLimiter::new(log_nonsense), LogLimiter::new(log_refusals));
        Self {
            pending,
            changes,
            series: series::Waiting::new(),
            devices: devices::Devices::new(),
            next: 1,
            clock: Lamport::default(),
            about,
            registration,
            has_strict_broker: false,
            salts,
            reads,
            searches: queue::Queue::new(reads::SEARCHES_AT_A_TIME, reads::SEARCHES_WAITING),
            passwords,
            guesses: passwords::Guesses::default(),
            accounts: Buckets::new(ACCOUNT_RATE),
            budget: budget::Budget::new(u64::MAX),
            live: Live::default(),
            upkeep: upkeep::Upkeep::default(),
            repeats: repeats::Repeats::default(),
            expiry: expiry::Expiring::default(),
            deleting: bulk_deletion::Deleting::default(),
            sending: schedule::Sending::default(),
            mailing: mail::Mailing::default(),
            files: files::Files::default(),
            health: health::Health::default(),
            push_guard: None,
            push_keys: None,
            metrics,
            nonsense,
            refusals,
            bucket_failures: LogLimiter::new(log_bucket_failures),
        }
    }

    /// Handles a request from a broker. Returns its answer if that is already known.
    pub fn dispatched(
        &mut self,
        now: Now,
        replica: &mut Replica,
        broker: B,
        dispatch: Dispatch,
        payload: &[u8],
    ) -> Option<Outgoing<B>> {
        let origin = Origin::Broker { broker, ticket: dispatch.ticket };
        let Some(decoded) = decode_request(payload) else {
            return Some(self.reply(now, replica, origin, Err(Failure::new(None, BUG)), None));
        };
        let mut request = match decoded {
            Ok(request) => request,
            Err(bad) => {
                return match decoding(|| papo_wire::series::decode(payload)).flatten() {
                    Some(requests) => self.order_series(now, replica, origin, &dispatch, &requests),
                    None => Some(self.refuse(now, replica, origin, &bad)),
                };
            }
        };
        let route = Route { trust: Some(dispatch.trust), flag: self.registration };
        self.has_strict_broker |= route.keyless_flag() == Some(false);
        request.arrive(replica.chat(), route);
        let service = request.service();
        self.about.gateways.hear_request(now.instant, dispatch.trust, service, payload);
        let seen = request.seen.max(dispatch.seen);
        let fallback = RequestId::Broker { incarnation: dispatch.incarnation, counter: dispatch.counter };
        let deadline = now.instant + std::time::Duration::from_millis(dispatch.deadline_ms.into());
        let token = self.token();
        let (salt, is_online) = ((self.salts)(), &|user| self.live.is_online(user, now.instant));
        let checked = contain("arrive", service, || {
            if request.lacks_key() {
                return Err(Failure::key_required(service));
            }
            self.check_subscription(&request)?;
            papo_migrate::sessions::exchange_on_arrival(replica.chat(), &mut request);
            Ok(request.ask(replica.chat(), replica.trusted_time(now), seen, &fallback, salt, is_online))
        });
        let client_request = match checked.map_err(|reason| Failure::new(service, reason)).flatten() {
            Ok(replica::ClientRequest::Write(_))
                if !self.has_files_of(replica.chat(), &request)
                    || self.starts_unavailable_call(replica.chat(), &request) =>
            {
                replica::ClientRequest::Read { min_index: seen }
            }
            Ok(client_request) => client_request,
            Err(failure) => return Some(self.reply(now, replica, origin, Err(failure), None)),
        };
        self.clock = self.clock.receive(request.clock);
        self.devices.hear(now, replica, &request);
        // A transfer takes thousands of requests, and must not use up the limit of its account's messages.
        let is_transfer = request.body.file().is_some();
        if matches!(client_request, replica::ClientRequest::Write(_)) {
            self.files.note_write(now.instant);
        }
        let is_granted = match &request.author {
            Some(author) if request.authenticated_user.is_some() && !is_transfer => {
                self.accounts.take(now.instant, &author.key)
            }
            _ => true,
        };
        let is_slowed = is_granted && !self.budget.admits(now.instant, replica.chat(), &request, &fallback);
        let is_alone = health::is_asked_by(&request) && !self.knows_rights(now, replica);
        self.pending.insert(token, Pending::new(origin, request, fallback, deadline));
        if is_slowed {
            return self.slow_down(now, replica, token);
        }
        if !is_granted {
            return self.turn_away(now, replica, token, ACCOUNT_RATE.pause());
        }
        if is_alone {
            return self.tell_health_alone(now, replica, token);
        }
        let request = replica::ReplicaRequest { token, deadline, request: client_request };
        Activity::Request(service.as_str()).run(|| replica.handle(now, Input::Request(request)));
        None
    }

    /// Handles the core's answer to a request.
    pub fn decided(
        &mut self,
        now: Now,
        replica: &mut Replica,
        token: RequestToken,
        verdict: Verdict,
    ) -> Option<Outgoing<B>> {
        if let Some(asked) = self.changes.remove(&token) {
            return Some(self.told_about_members(now, replica, asked, &verdict.into()));
        }
        if let Some(answer) = self.series_decided(now, replica, token, verdict) {
            return Some(answer);
        }
        self.repeats.decided(token, verdict);
        if let Some(answer) = self.device_decided(now, replica, token, verdict) {
            return Some(answer);
        }
        self.upkeep_decided(now, token, verdict);
        self.schedule_decided(now, replica, token, verdict);
        if let Some(next) = self.pending.get_mut(&token).and_then(|pending| pending.after_prelude.take()) {
            return self.prelude_decided(now, replica, token, verdict, next);
        }
        if let Verdict::Readable = verdict {
            return self.readable(now, replica, token);
        }
        if let Verdict::Written { outcome, .. } = verdict {
            let pending = self.pending.get_mut(&token)?;
            match contain("answer", pending.request.service(), || {
                pending.request.is_to_be_checked(replica.chat())
            }) {
                Ok(true) => {
                    pending.outcome = Some(outcome);
                    return self.readable(now, replica, token);
                }
                Ok(false) => {}
                Err(reason) => return self.answer(now, replica, token, Err(reason)),
            }
        }
        let Pending { origin, request, .. } = self.pending.remove(&token)?;
        let service = request.service();
        if let Verdict::NotServing = verdict {
            self.metrics.answered(service, "elsewhere");
            return self.elsewhere(now, replica, origin, service, false);
        }
        let index = match verdict {
            Verdict::Written { index, .. } => Some(index),
            _ => None,
        };
        let moment = self.moment(now, replica, None);
        let told = contain("answer", service, || request.told(replica.chat(), &moment, verdict));
        let mut answer = told.flatten().map_err(|reason| Failure::new(service, reason));
        // Clients without a session cannot follow a link, and keep the replies of the old system.
        if let Ok(Answer::Done(_, done)) = &mut answer
            && request.authenticated_user.is_some()
            && let Some(entry) = index.and_then(|index| replica.recent_entry(index))
            && entry.payload.operation().is_some_and(|operation| operation.text().is_some())
        {
            let (time, clock) = entry.first_written();
            done.link = Some(Record::link_at(time, clock));
        }
        self.reply_once_listed(now, replica, &request, devices::Finished { origin, answer, index })
    }

    /// Signals what applied entries have changed outside of conversations, if this servidor coordinates.
    pub(crate) fn announce(&mut self, replica: &Replica, updates: &[ViewUpdate]) {
        if replica.coordinates() {
            updates.iter().for_each(|update| self.live.announce(replica.chat(), update));
        }
    }

    /// Returns the signals to publish, each with its topic.
    pub fn take_signals(&mut self) -> Vec<(ConversationTopic, Signal)> {
        self.live.take_signals()
    }

    /// The servidor's `--registration`.
    pub(crate) const fn registration(&self) -> RegistrationRule {
        self.registration
    }

    /// See [`Live::take_notices`].
    pub(crate) fn take_notices(&mut self) -> Vec<(ConversationTopic, Index)> {
        self.live.take_notices()
    }

    fn token(&mut self) -> RequestToken {
        self.next += 1;
        self.next - 1
    }

    fn moment(&mut self, now: Now, replica: &Replica, checked: Option<Checked>) -> Moment {
        let Salt(random) = (self.salts)();
        let random = u64::from_le_bytes(*random.first_chunk().expect("a salt is longer"));
        Moment { now: replica.wall_time(now), random, checked }
    }

    fn elsewhere(
        &mut self,
        now: Now,
        replica: &Replica,
        origin: Origin<B>,
        service: Service,
        ordered: bool,
    ) -> Option<Outgoing<B>> {
        match origin {
            Origin::Broker { broker, ticket } => {
                let ordered = if ordered { Ordered::Unknown } else { Ordered::No };
                Some(Outgoing::Broker { broker, message: ToBroker::Elsewhere { ticket, ordered } })
            }
            Origin::Direct { .. } => {
                let failure = Failure::new(service, Reason::Unavailable);
                Some(self.reply(now, replica, origin, Err(failure), None))
            }
        }
    }

    /// Encodes an answer. `index` is the index of a write; other answers carry the last applied index.
    fn reply(
        &mut self,
        now: Now,
        replica: &Replica,
        origin: Origin<B>,
        answer: Result<Answer, Failure>,
        index: Option<u64>,
    ) -> Outgoing<B> {
        self.reply_as(now, replica, origin, answer.map(|answer| (answer.service(), answer)), index)
    }

    /// The same with the name under which a read was asked, which may be an alias.
    fn reply_as(
        &mut self,
        now: Now,
        replica: &Replica,
        origin: Origin<B>,
        answer: Result<(Service, Answer), Failure>,
        index: Option<u64>,
    ) -> Outgoing<B> {
        let index = index.unwrap_or_else(|| replica.chat().last_applied());
        let (time, clock) = self.stamps(now, replica);
        let reply = |answer| Reply { time, clock, index, answer };
        let encoded = answer.and_then(|(service, mut answer)| {
            let payload = contain("encode", service, || {
                self.add_file_settings(&mut answer);
                reply(Ok(answer)).encode_as(service)
            });
            let payload = payload.map_err(|reason| Failure::new(service, reason))?;
            self.metrics.answered(service, "ok");
            Ok(payload)
        });
        let payload = encoded.unwrap_or_else(|failure| {
            self.note_failure(&failure);
            reply(Err(failure)).encode()
        });
        self.outgoing(origin, index, payload)
    }

    fn note_failure(&mut self, failure: &Failure) {
        let Failure { service: Some(service), reason, .. } = failure else { return };
        self.metrics.answered(*service, reason.as_str());
        // Malformed requests are already logged.
        let nonsense = matches!(reason, Reason::BadRequest | Reason::UnknownService);
        if !nonsense {
            self.refusals.happened(reason.as_str(), service);
        }
    }

    /// Answers a request for the status. Clients must not learn where the chat is archived.
    fn tell_status(&mut self, now: Now, replica: &Replica, token: RequestToken) -> Option<Outgoing<B>> {
        let Pending { origin, request, .. } = self.pending.remove(&token)?;
        let sender = request.access.sender;
        let index = replica.chat().last_applied();
        let (time, clock) = self.stamps(now, replica);
        let payload = contain("answer", Service::STATUS, || {
            let details =
                (sender >= Sender::Trusted).then(|| answers::details(now, replica, &self.live, &self.about));
            let mut status = answers::status(now, replica, &self.about, sender);
            status.details = details;
            status.archive = answers::worst_archive(&status);
            Reply { time, clock, index, answer: Ok(Answer::Status(Box::new(status))) }.encode()
        });
        let Ok(payload) = payload else {
            return Some(self.reply(now, replica, origin, Err(Failure::new(Service::STATUS, BUG)), None));
        };
        self.metrics.answered(Service::STATUS, "ok");
        Some(self.outgoing(origin, index, payload))
    }

    fn outgoing(&self, origin: Origin<B>, index: u64, payload: Vec<u8>) -> Outgoing<B> {
        match origin {
            Origin::Broker { broker, ticket } => {
                Outgoing::Broker { broker, message: ToBroker::Answer { ticket, index, payload } }
            }
            Origin::Direct { envelope } => Outgoing::Direct { envelope, payload },
        }
    }

    /// Returns the agreed time and the Lamport clock for a reply. The clock is later than every applied entry, but never so far
    /// ahead that the log would ignore it. Without that limit, replies and clocks claimed by strangers would advance it
    /// endlessly while nobody writes, and a client that sends it back would not get a write later than what it saw.
    pub(crate) fn stamps(&mut self, now: Now, replica: &Replica) -> (WallTime, Lamport) {
        let applied = replica.chat().lamport();
        let believable = Lamport::new(applied.get() + Lamport::MAX_AHEAD / 2);
        self.clock = self.clock.max(applied).tick().min(believable);
        // The time is never before that of the last applied entry.
        (replica.agreed_time(now).max(replica.chat().time()), self.clock)
    }

    /// Sets the addresses of the other servidores, for `status`.
    pub(crate) fn know_addresses(&mut self, addresses: std::collections::BTreeMap<String, String>) {
        self.about.addresses = addresses;
    }

    /// Sets whether this servidor serves, for `status`.
    pub(crate) fn know_serving(&mut self, is_serving: bool) {
        self.about.is_serving = is_serving;
    }

    /// Sets whether its disk is full, for `status`.
    pub(crate) fn know_disk_full(&mut self, is_full: bool) {
        self.about.is_disk_full = is_full;
    }

    pub(crate) fn know_folder_gone(&mut self, is_gone: bool) {
        self.about.is_folder_gone = is_gone;
    }

    /// Sets the progress of catching up, for `status`.
    pub(crate) fn know_catch_up(&mut self, progress: Option<papo_service::Progress>) {
        self.about.catch_up = progress;
    }
}

fn log_nonsense(LogLine { kind, count, what }: LogLine) {
    tracing::warn!(count, reason = kind, error = what, "bad requests");
}

fn log_bucket_failures(LogLine { count, what, .. }: LogLine) {
    tracing::error!(count, error = what, "the bucket for files has failed");
}

fn log_refusals(LogLine { kind, count, what }: LogLine) {
    tracing::info!(count, reason = kind, example = what, "requests were answered with an error");
}

#[cfg(test)]
mod tests;
