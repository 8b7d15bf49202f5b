//! Clients' requests: turns each one into a read or write for the core, and the core's answer into a reply.
//!
//! Requests from brokers go to the core, some of them twice: a session is checked against a recent enough state before its
//! write is ordered. Other threads read history from the disk and check passwords. Every request is answered once.
//!
//! This module uses no socket, disk or clock. The servidor and the simulator drive it: they send each [`Outgoing`], run each
//! [`Job`], and return its result. What a servidor does without being asked is left to the [`Workers`], which `upkeep` drives.

mod answers;
mod audit;
mod budget;
mod damage;
mod devices;
mod direct;
mod files;
mod gateways;
mod health;
mod offers;
mod passwords;
mod preliminary_writes;
mod quotas;
mod reads;
mod reserve;
mod series;
mod subscriptions;
mod upkeep;

use std::collections::HashMap;

use papo_access::{Checked, Moment, Received, Route};
use papo_chat::replica::{self, Answer as Verdict, Input, Replica, RequestToken};
use papo_chat::{Live, ViewUpdate};
use papo_protocol::clock::{Instant, Lamport, Now, WallTime};
use papo_protocol::log::{Index, Payload, RequestId, Salt};
use papo_protocol::wire::Service;
use papo_protocol::wire::envelope::{Dispatch, Ordered, ToBroker};
use papo_protocol::wire::reply::{Answer, Failure, Reason, Reply};
use papo_protocol::wire::request::Sender;
use papo_protocol::{ConversationTopic, Outcome, Record, RegistrationRule, Signal};
use papo_service::{Activity, Buckets, LogLimiter, LogLine, RateLimit};
use papo_transport::Frames;

pub use crate::about::About;
use crate::bugs::{BUG, contain, decode_request, decoding};
pub use crate::lookup::{Lookup, ReadDone, Views};
use crate::metrics::Metrics;
use crate::queue::Queue;
use crate::searches::Searches;
use crate::storage::Storage;
pub use crate::submitter::Salts;
use crate::submitter::Submitter;
use crate::workers::Workers;
pub use gateways::Gateways;
pub use passwords::{Cost, Hashed, Hashing};
pub(crate) use quotas::QuotaSettings;
pub use reads::{Job, JobDone};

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
    /// When a read for it first met damage.
    met_damage: Option<Instant>,
    /// While its preliminary write is on its way: whether it goes on afterwards.
    after_preliminary: Option<Result<(), papo_protocol::Refusal>>,
    /// The preliminary writes that it has waited for.
    preliminaries: Vec<Payload>,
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
            met_damage: None,
            after_preliminary: None,
            preliminaries: Vec::new(),
        }
    }
}

/// All requests that have not been answered yet.
pub struct ClientRequests<B> {
    pending: HashMap<RequestToken, Pending<B>>,
    series: series::Waiting<B>,
    devices: devices::Devices<B>,
    transfers: files::Transfers,
    held_reads: Vec<damage::HeldRead>,
    searches: Searches<Lookup>,
    /// Passwords that wait to be hashed or checked.
    passwords: Queue<Hashing>,

    registration: RegistrationRule,
    /// Whether a request has come through a broker in mode `strict`.
    has_strict_broker: bool,
    guesses: passwords::Guesses,
    /// The rate of each account over all its connections, by the key of its name. Only authenticated requests count, so nobody
    /// can use up the limit of another account.
    accounts: Buckets<String>,
    budget: budget::Budget,
    quota_guard: quotas::QuotaGuard,
    reserve: reserve::Reserve,
    subscriptions: subscriptions::Subscriptions,

    /// The servidor's own work.
    pub workers: Workers,
    submitter: Submitter,
    live: Live,
    pub(crate) storage: Storage,
    pub(crate) about: About,

    metrics: Metrics,
    /// Malformed and refused requests have separate limits, so that a flood of one kind does not hide the other.
    nonsense: LogLimiter,
    refusals: LogLimiter,
}

impl<B> ClientRequests<B> {
    /// Creates the state, without any request.
    pub fn new(about: About, registration: RegistrationRule, salts: Salts, metrics: Metrics) -> Self {
        Self {
            pending: HashMap::new(),
            series: series::Waiting::new(),
            devices: devices::Devices::new(),
            transfers: files::Transfers::default(),
            held_reads: Vec::new(),
            searches: Searches::new(),
            passwords: Queue::new(passwords::AT_A_TIME, passwords::WAITING),
            registration,
            has_strict_broker: false,
            guesses: passwords::Guesses::default(),
            accounts: Buckets::new(ACCOUNT_RATE),
            budget: budget::Budget::new(u64::MAX),
            quota_guard: quotas::QuotaGuard::new(QuotaSettings::default()),
            reserve: reserve::Reserve::new(),
            subscriptions: subscriptions::Subscriptions::default(),
            workers: Workers::new(&metrics),
            submitter: Submitter::new(salts),
            live: Live::default(),
            storage: Storage::new(about.disk.clone()),
            about,
            metrics,
            nonsense: LogLimiter::new(log_nonsense),
            refusals: LogLimiter::new(log_refusals),
        }
    }

    /// Accepts subscriptions whose endpoint the guard admits. Without one, push is off.
    pub fn with_push(mut self, guard: Option<papo_push::Guard>) -> Self {
        self.subscriptions.guard = guard;
        self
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
                return match decoding(|| papo_protocol::wire::series::decode(payload)).flatten() {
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
        let token = self.submitter.token();
        let (salt, is_online) =
            (self.submitter.salt(), &|user| self.live.online.is_online(user, now.instant));
        let checked = contain("arrive", service, || {
            if request.lacks_key() {
                return Err(Failure::key_required(service));
            }
            self.subscriptions.check(&request)?;
            papo_migrate::sessions::exchange_on_arrival(replica.chat(), &mut request);
            Ok(request.ask(replica.chat(), replica.trusted_time(now), seen, &fallback, salt, is_online))
        });
        let client_request = match checked.map_err(|reason| Failure::new(service, reason)).flatten() {
            Ok(replica::ClientRequest::Write(_))
                if !self.has_files_of(replica.chat(), &request)
                    || offers::starts_unavailable_call(replica.chat(), &self.live, &request) =>
            {
                replica::ClientRequest::Read { min_index: seen }
            }
            Ok(client_request) => client_request,
            Err(failure) => return Some(self.reply(now, replica, origin, Err(failure), None)),
        };
        self.submitter.receive_clock(request.clock);
        self.devices.hear(now, replica, &request);
        // A transfer takes thousands of requests, and must not use up the limit of its account's messages.
        let is_transfer = request.body.file().is_some();
        if matches!(client_request, replica::ClientRequest::Write(_)) {
            self.transfers.note_write(now.instant);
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
        if matches!(client_request, replica::ClientRequest::Write(_))
            && let Some(refused) = self.refuse_beyond_quota(now, replica, token)
        {
            return Some(refused);
        }
        if is_slowed {
            return self.slow_down(now, replica, token);
        }
        if !is_granted {
            return self.turn_away(now, replica, token, ACCOUNT_RATE.pause());
        }
        if is_alone {
            return self.tell_health_alone(now, replica, token);
        }
        if matches!(client_request, replica::ClientRequest::Write(_)) && !self.reserve.has_plenty() {
            return self.order_within_quota(now, replica, token);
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
        self.reserve.decided(now.instant, token);
        if let Some(reply) =
            self.workers.members.decided(&mut self.submitter.at(now, replica), token, verdict)
        {
            return Some(reply.into());
        }
        if let Some(answer) = self.series_decided(now, replica, token, verdict) {
            return Some(answer);
        }
        self.submitter.decided(token, verdict);
        if let Some(answer) = self.device_decided(now, replica, token, verdict) {
            return Some(answer);
        }
        self.workers.decided(&mut self.submitter.at(now, replica), &mut self.live, token, verdict);
        if let Some(next) = self.pending.get_mut(&token).and_then(|pending| pending.after_preliminary.take())
        {
            return self.preliminary_decided(now, replica, token, verdict, next);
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
        let mut answer = told.flatten().map_err(|reason| request.failure(replica.chat(), reason));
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
        self.live.signals.take_signals()
    }

    /// The servidor's `--registration`.
    pub(crate) const fn registration(&self) -> RegistrationRule {
        self.registration
    }

    /// The state outside the log.
    pub(crate) const fn live(&self) -> &Live {
        &self.live
    }

    /// See [`Live::take_notices`].
    pub(crate) fn take_notices(&mut self) -> Vec<(ConversationTopic, Index)> {
        self.live.signals.take_notices()
    }

    fn moment(&mut self, now: Now, replica: &Replica, checked: Option<Checked>) -> Moment {
        let Salt(random) = self.submitter.salt();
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

    /// See [`Submitter::stamps`].
    pub(crate) fn stamps(&mut self, now: Now, replica: &Replica) -> (WallTime, Lamport) {
        self.submitter.stamps(now, replica)
    }
}

fn log_nonsense(LogLine { kind, count, what }: LogLine) {
    tracing::warn!(count, reason = kind, error = what, "bad requests");
}

fn log_refusals(LogLine { kind, count, what }: LogLine) {
    tracing::info!(count, reason = kind, example = what, "requests were answered with an error");
}

#[cfg(test)]
mod tests;
