//! One user's session as a state machine. Its input is events and the time, its output is messages to send and events
//! for the application.
//!
//! **How to use it: after every call of a method that takes `now`, drain [`Session::poll`]. Call [`Session::elapsed`]
//! at [`Session::next_deadline`].** A session reads no clock, draws no random numbers and uses no sockets.
//!
//! * Requests (`call`): each is retried, unchanged, until it is answered or times out. Writes are sent one at a time,
//!   so the log has them in the order in which they were requested.
//! * Deliveries (`stream`, `following`): each message once, in order, none missing.
//! * Connection (`pulse`): a session that receives nothing asks what it missed. The answer also shows that the connection works.
//!
//! Not done: a session does not choose connections. It numbers the attempts of a call, and the driver uses another
//! connection for each.

mod call;
mod compact_map;
mod following;
mod pulse;
mod stateless;
mod stream;

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;

pub use call::CallId;
pub(crate) use call::Effect;
use papo_protocol::clock::{Instant, Lamport, Now, WallTime};
use papo_protocol::log::{Index, Name};
use papo_protocol::operation::{CreateGroup, OperationReply};
use papo_protocol::query::QueryReply;
use papo_protocol::wire::publication::Tip;
use papo_protocol::wire::reply::{Answer, Failure, Reason, Reply};
use papo_protocol::wire::request::{Body, Request, RequestExtras};
use papo_protocol::wire::{Secret, Service, names};
use papo_protocol::{ConversationName, ConversationTopic, DeviceLabel, Record, Signal};
pub(crate) use stateless::{Attempt, OnReply, StatelessCalls};

use self::call::{Call, Calls, Due, Purpose};
use self::following::Account;
use self::pulse::Pulse;
use self::stream::DeliveryEffect;
use crate::recent::Recent;
use crate::{Answered, Ask, Event, RequestId, RequestOutcome, Saved, Shown, Timing};

/// The delay before a retry when the request was rejected temporarily or no connection was available. The answer may
/// ask for a longer one.
const PAUSE: Duration = Duration::from_millis(100);

/// How long a lean session holds back the progress of deliveries.
const LEAN_PROGRESS: Duration = Duration::from_secs(10);

/// The options of a session.
#[derive(Clone, Debug, Default)]
pub struct SessionOptions {
    /// Its timeouts.
    pub timing: Timing,
    /// Whether to send [`Event::Progress`].
    pub progress: bool,
    /// Whether a login without saved state skips the history and starts with new messages only.
    pub from_now: bool,
}

/// An action that the session requests from its driver.
#[derive(Clone, Debug, PartialEq)]
#[allow(clippy::large_enum_variant, reason = "most outputs are events")]
pub enum Output {
    /// Send this to a broker: the first attempt through any connection, each later one through another. If it cannot be
    /// sent now, call [`Session::not_sent`].
    Send {
        /// The call. Pass its answer to [`Session::answered`].
        call: CallId,
        /// The number of the attempt, from 1.
        attempt: u32,
        /// The encoded request.
        payload: Vec<u8>,
    },
    /// Subscribe to this topic and to its tips.
    Subscribe(ConversationTopic),
    /// Unsubscribe from them.
    Unsubscribe(ConversationTopic),
    /// Deliveries are being lost. Reconnecting the subscriptions may help.
    SubscriptionLost,
    /// Send an event to the application.
    Tell(Event),
}

/// A session.
#[derive(Debug)]
pub struct Session {
    options: SessionOptions,
    clock: Lamport,
    seen: Index,
    /// The chat's time at its last answer.
    time: WallTime,
    calls: Calls,
    /// Writes that wait for the one in flight to end.
    waiting: VecDeque<Waiting>,
    writing: Option<CallId>,
    account: Option<Account>,
    /// What its last login has said of the device. A new password gives a new session, which must say the same.
    device: DeviceLabel,
    pulse: Pulse,
    /// The ids of this session's writes, to recognize their records.
    own: Recent,
    out: VecDeque<Output>,
    progressed: bool,
    is_lean: bool,
    /// When a lean session reports the progress that it has held back.
    progress_due: Option<Instant>,
    /// When a lean session catches up, because it may have missed signals.
    catch_up_due: Option<Instant>,
}

#[derive(Debug)]
struct Waiting {
    request: RequestId,
    effect: Effect,
    body: Body,
    extras: RequestExtras,
    deadline: Instant,
}

/// The outcome of a write whose answer is not known.
fn stored(service: Service) -> RequestOutcome {
    RequestOutcome::Stored(Answer::Done(service, OperationReply::default()))
}

/// Servidores report the cluster's health even while they serve nothing else, so such an answer does not end an outage.
fn reports_no_coordinator(outcome: &RequestOutcome) -> bool {
    let RequestOutcome::Stored(Answer::Read(QueryReply::ClusterHealth(report))) = outcome else {
        return false;
    };
    report.coordinator.is_empty()
}

/// How long to wait before the retry of a rejected request.
pub(crate) fn pause(failure: &Failure) -> Duration {
    let usual = if failure.reason == Reason::RateLimited { Duration::from_secs(1) } else { PAUSE };
    failure.retry_after.unwrap_or(usual).max(PAUSE)
}

impl Session {
    /// Creates a session that is not logged in.
    pub fn new(options: SessionOptions) -> Self {
        Self {
            options,
            clock: Lamport::default(),
            seen: 0,
            time: WallTime::UNIX_EPOCH,
            calls: Calls::default(),
            waiting: VecDeque::new(),
            writing: None,
            account: None,
            device: DeviceLabel::default(),
            pulse: Pulse::new(),
            own: Recent::default(),
            out: VecDeque::new(),
            progressed: false,
            is_lean: false,
            progress_due: None,
            catch_up_due: None,
        }
    }

    /// Like [`Session::new`], for a process that has thousands.
    ///
    /// [`Event::Progress`] follows a delivered record only within ten seconds, so a session that resumes may show records again. And
    /// the ids of ended writes are forgotten whenever the session has fetched everything, so the record of a write with an unknown
    /// outcome may lack [`Shown::own`].
    pub fn lean(options: SessionOptions) -> Self {
        Self { is_lean: true, ..Self::new(options) }
    }

    /// Sends a request. An [`Event::Answered`] with its id follows, at the latest after `patience`, or after the
    /// session's deadline if that is `None`.
    pub fn ask(&mut self, now: Now, request: RequestId, ask: Ask, patience: Option<Duration>) {
        self.ask_with_extras(now, request, ask, RequestExtras::default(), patience);
    }

    /// The same with further keys.
    pub fn ask_with_extras(
        &mut self,
        now: Now,
        request: RequestId,
        ask: Ask,
        extras: RequestExtras,
        patience: Option<Duration>,
    ) {
        self.ask_with(now, request, ask, extras, None, patience);
    }

    /// Like [`Ask::SetPassword`], but also proves the present password.
    pub fn change_password(&mut self, now: Now, request: RequestId, present: Secret, new: Secret) {
        self.ask_with(now, request, Ask::SetPassword(new), RequestExtras::default(), Some(present), None);
    }

    fn ask_with(
        &mut self,
        now: Now,
        request: RequestId,
        ask: Ask,
        extras: RequestExtras,
        password: Option<Secret>,
        patience: Option<Duration>,
    ) {
        let service = extras.asked_as.unwrap_or_else(|| ask.service());
        let (body, effect) = match ask.prepare(self.account.is_some()) {
            Ok((body, Effect::SetPassword { new, .. })) => {
                (body, Effect::SetPassword { new, present: password })
            }
            Ok(prepared) => prepared,
            Err(failure) => {
                let seen = self.seen;
                let outcome = RequestOutcome::Refused(failure);
                return self.tell(Event::Answered(Answered { request, service, seen, index: 0, outcome }));
            }
        };
        let deadline = now.instant + patience.unwrap_or(self.options.timing.deadline);
        if service.is_write() {
            self.waiting.push_back(Waiting { request, effect, body, extras, deadline });
            self.write_next(now);
        } else {
            self.open(now, Purpose::Asked(request, effect), body, extras, Some(deadline));
        }
    }

    /// Handles the answer to any attempt of a call.
    pub fn answered(&mut self, now: Now, id: CallId, reply: Reply) {
        self.clock = self.clock.receive(reply.clock);
        self.seen = self.seen.max(reply.index);
        let waiting = self.calls.len() > 1;
        let Some(call) = self.calls.get_mut(id) else { return };
        let (call_stored_at, service) = (call.stored_at, call.request.service());
        let outcome = match reply.answer {
            Ok(answer) => {
                self.time = reply.time;
                if let (Purpose::Asked(request, Effect::None), None) = (&call.purpose, call_stored_at)
                    && service.is_write()
                    && self.options.progress
                {
                    let request = request.to_string();
                    self.await_record(now, reply.index, request);
                }
                RequestOutcome::Stored(answer)
            }
            Err(failure) if failure.reason.is_worth_a_retry() => {
                let reason = failure.reason;
                call.was_turned_away(failure.clone(), now.instant, pause(&failure));
                if reason == Reason::Ahead {
                    // A majority confirms this: the history was restored from a backup, or belongs to another cluster.
                    self.seen = reply.index;
                    call.request.seen = reply.index;
                    self.send(now, id);
                } else if reason == Reason::RateLimited {
                    self.is_answered(now, waiting);
                } else if self.pulse.explained() {
                    self.tell(Event::Unavailable(failure));
                }
                // A rejected request was not served, so the silence continues.
                return;
            }
            Err(failure) => {
                if failure.reason == Reason::InvalidSession
                    && self.retry_with_latest_session(now, id, &failure)
                {
                    return;
                }
                if let Some(index) = call_stored_at {
                    return self.end(now, id, index, stored(service));
                }
                RequestOutcome::Refused(failure)
            }
        };
        if !reports_no_coordinator(&outcome) {
            self.is_answered(now, waiting);
        }
        self.end(now, id, reply.index, outcome);
    }

    /// Retries a call whose session was refused because another call is changing the password or deleting the account.
    /// Returns false if the session ended for another reason.
    fn retry_with_latest_session(&mut self, now: Now, id: CallId, failure: &Failure) -> bool {
        let latest = self.account.as_ref().and_then(Account::session);
        let ends = |effect: &Effect| matches!(effect, Effect::SetPassword { .. } | Effect::DeleteAccount);
        let changing =
            self.calls.any(|call| matches!(&call.purpose, Purpose::Asked(_, effect) if ends(effect)));
        let Some(call) = self.calls.get_mut(id).filter(|call| !call.brings_session()) else { return false };
        if call.request.session != latest {
            self.ask_anew(now, id, latest);
        } else if changing {
            call.was_turned_away(failure.clone(), now.instant, PAUSE);
        } else {
            return false;
        }
        true
    }

    /// Sends a call again under a new id, so that late refusals of the old session do not end it.
    fn ask_anew(&mut self, now: Now, id: CallId, session: Option<String>) {
        let Some(mut call) = self.calls.remove(id) else { return };
        call.request.session = session;
        let anew = self.calls.add(call);
        let sync = self.account.as_mut().map(|account| &mut account.sync);
        for place in sync.into_iter().chain([&mut self.writing]).filter(|place| **place == Some(id)) {
            *place = Some(anew);
        }
        self.send(now, anew);
    }

    fn is_answered(&mut self, now: Now, waiting: bool) {
        if !self.pulse.answered(now.instant, waiting) {
            return;
        }
        self.tell(Event::Connected);
        if self.account.as_ref().is_some_and(|account| account.sync.is_none()) {
            self.sync(now);
        }
    }

    /// Notes that the latest attempt of a call could not be sent.
    pub fn not_sent(&mut self, now: Now, id: CallId) {
        if let Some(call) = self.calls.get_mut(id) {
            call.was_not_sent(now.instant, PAUSE);
        }
    }

    /// Handles a record delivered on a subscribed topic.
    pub fn delivered(&mut self, now: Now, record: &Arc<Record>, previous: Index) {
        let Some(account) = &mut self.account else { return };
        self.clock = self.clock.receive(record.clock);
        self.seen = self.seen.max(record.index);
        self.pulse.delivered(now.instant);
        account.heard(record.index);
        match account.stream.hear(record, previous) {
            DeliveryEffect::Nothing => {}
            DeliveryEffect::Show => self.show(now, Arc::clone(record), false),
            DeliveryEffect::Gap => self.catch_up(now),
        }
    }

    /// Handles the last index of a subscribed topic.
    pub fn tip(&mut self, now: Now, tip: &Tip) {
        self.tip_after(now, tip, Duration::ZERO);
    }

    /// The same, but a gap that it reveals is fetched only after `delay`, as if the tip had come that much later.
    pub fn tip_after(&mut self, now: Now, tip: &Tip, delay: Duration) {
        let Some(account) = &mut self.account else { return };
        self.clock = self.clock.receive(tip.clock);
        self.pulse.delivered(now.instant);
        self.seen = self.seen.max(tip.index);
        if !delay.is_zero() && account.stream.would_hold(&tip.of.of, tip.index) {
            account.postpone_tip(now.instant + delay, &tip.of.of, tip.index);
        } else if account.stream.tip(&tip.of.of, tip.index) {
            self.catch_up(now);
        }
    }

    /// Handles a signal on a subscribed topic.
    pub fn signalled(&mut self, signal: &Signal) {
        let Some(account) = self.account.as_ref().filter(|it| it.rejection.is_none()) else { return };
        if !matches!(signal, Signal::Typing { user, .. } if *user == account.user.display) {
            self.tell(Event::Signal(signal.clone()));
        }
    }

    /// Notes that the subscriptions changed connections. Deliveries may have been lost meanwhile.
    pub fn paths_changed(&mut self, now: Now) {
        if self.account.is_some() {
            self.pulse.sync_soon(now.instant);
        }
    }

    /// Notes that signals may have been lost, which nothing repeats. A lean session then reports [`Event::CaughtUp`] after `delay`, so that
    /// its application reads again what signals announce.
    pub fn signals_lost(&mut self, now: Now, delay: Duration) {
        if self.is_lean && self.account.is_some() {
            self.catch_up_due = Some(now.instant + delay);
        }
    }

    /// Checks within `delay` whether the history has changed. A chat that was restored from a backup begins with a new coordinator.
    pub fn coordinator_changed(&mut self, now: Now, delay: Duration) {
        if self.account.is_some() {
            self.pulse.sync_by(now.instant + delay);
        }
    }

    /// Does everything that is due at `now`.
    pub fn elapsed(&mut self, now: Now) {
        self.progressed |= self.progress_due.take_if(|due| *due <= now.instant).is_some();
        self.drop_late_writes(now);
        if self.catch_up_due.take_if(|due| *due <= now.instant).is_some() {
            self.catch_up(now);
        }
        if let Some(account) = &mut self.account
            && let Some(tip) = account.postponed_tip.take_if(|tip| tip.due <= now.instant)
            && account.stream.tip(&tip.of, tip.index)
        {
            self.catch_up(now);
        }
        for due in self.calls.due(now.instant) {
            match due {
                Due::Resend(id) => self.send(now, id),
                Due::GiveUp(id) => {
                    if let Some(call) = self.calls.get_mut(id) {
                        let (index, outcome) = match call.stored_at {
                            Some(index) => (index, stored(call.request.service())),
                            None => (0, call.give_up()),
                        };
                        self.end(now, id, index, outcome);
                    }
                }
            }
        }
        if self.pulse.check(now.instant, &self.options.timing) {
            self.lose();
        }
        let due = self.account.as_ref().is_some_and(|account| account.sync.is_none());
        if due && self.pulse.sync_at(&self.options.timing) <= now.instant {
            self.sync(now);
        }
    }

    /// When to call [`Session::elapsed`] next, if nothing else happens.
    pub fn next_deadline(&self) -> Option<Instant> {
        let timing = &self.options.timing;
        let sync = self
            .account
            .as_ref()
            .filter(|account| account.sync.is_none())
            .map(|_| self.pulse.sync_at(timing));
        let late = self.waiting.iter().map(|waiting| waiting.deadline).min();
        let tip = self.account.as_ref().and_then(|account| Some(account.postponed_tip.as_ref()?.due));
        [self.calls.next(), self.pulse.lost_at(timing), sync, late, tip, self.progress_due, self.catch_up_due]
            .into_iter()
            .flatten()
            .min()
    }

    /// Returns the next action, oldest first.
    #[must_use]
    pub fn poll(&mut self) -> Option<Output> {
        if let Some(output) = self.out.pop_front() {
            return Some(output);
        }
        // A login fills it with two outputs for each channel.
        self.out = VecDeque::new();
        if !std::mem::take(&mut self.progressed) || !self.options.progress {
            return None;
        }
        self.progress_due = None;
        self.saved().map(|saved| Output::Tell(Event::Progress(saved)))
    }

    /// Returns the state from which another session can resume, or `None` if not logged in.
    pub fn saved(&self) -> Option<Saved> {
        let account = self.account.as_ref()?;
        let mut saved = Saved {
            token: account.token.clone(),
            cluster: account.cluster.clone(),
            seen: self.seen,
            written: account.written.clone(),
            ..Saved::default()
        };
        account.stream.save(&mut saved);
        Some(saved)
    }

    /// The highest index that this session received in an answer or a delivery.
    pub fn seen(&self) -> Index {
        self.seen
    }

    fn write_next(&mut self, now: Now) {
        while self.writing.is_none() {
            let Some(Waiting { request, effect, body, extras, deadline }) = self.waiting.pop_front() else {
                return self.waiting.shrink_to_fit();
            };
            self.own.insert(request.clone());
            self.writing =
                Some(self.open(now, Purpose::Asked(request, effect), body, extras, Some(deadline)));
        }
    }

    /// Fails the queued writes that timed out. They were never sent.
    fn drop_late_writes(&mut self, now: Now) {
        let is_late = |waiting: &Waiting| waiting.deadline <= now.instant;
        if !self.waiting.iter().any(is_late) {
            return;
        }
        let (late, waiting): (VecDeque<_>, _) = self.waiting.drain(..).partition(is_late);
        self.waiting = waiting;
        for Waiting { request, body, .. } in late {
            let service = body.service();
            let text = "Sem resposta aos pedidos anteriores: este não foi enviado.";
            let english = "No answer to earlier requests: this one was not sent.";
            let failure = Failure::explained(service, Reason::Unavailable, text).in_english(english);
            let outcome = RequestOutcome::Failed(failure);
            self.tell(Event::Answered(Answered { request, service, seen: self.seen, index: 0, outcome }));
        }
    }

    /// Refuses the queued writes of a rejected session. They would otherwise be sent without an author.
    fn refuse_waiting_writes(&mut self, rejection: &Failure) {
        for Waiting { request, body, .. } in std::mem::take(&mut self.waiting) {
            let service = body.service();
            let outcome = RequestOutcome::Refused(Failure { service: Some(service), ..rejection.clone() });
            self.tell(Event::Answered(Answered { request, service, seen: self.seen, index: 0, outcome }));
        }
    }

    fn open(
        &mut self,
        now: Now,
        purpose: Purpose,
        body: Body,
        extras: RequestExtras,
        deadline: Option<Instant>,
    ) -> CallId {
        self.clock = self.clock.tick();
        let account = self.account.as_ref();
        let mut request = Request {
            author: account.map(|account| account.user.clone()),
            request_id: None,
            seen: self.seen,
            clock: self.clock,
            timestamp: Some(now.wall),
            session: account.and_then(Account::session),
            extras,
            ..Request::new(body)
        };
        if let Purpose::Asked(id, effect) = &purpose {
            request.request_id = request.service().is_write().then(|| id.to_string());
            if let Effect::SetPassword { new, present } = effect {
                request.password.clone_from(present);
                request.new = Some(new.clone());
                request.extras.device = self.device;
            }
            if let Effect::LogIn { user, saved, password, invitation, register } = effect {
                self.device = extras.device;
                request.author.clone_from(user);
                request.password = password.clone();
                request.invitation = invitation.clone();
                request.register = *register;
                request.session =
                    saved.as_ref().map(|saved| saved.token.clone()).filter(|token| !token.is_empty());
                // A servidor that lags behind the saved state may not know the user yet, and would call the name taken.
                request.seen = self.seen.max(saved.as_ref().map_or(0, |saved| saved.seen));
            }
        }
        let id = self.calls.add(Call::new(purpose, request, deadline));
        self.send(now, id);
        id
    }

    fn send(&mut self, now: Now, id: CallId) {
        let call = self.calls.get_mut(id).expect("only calls in flight are sent");
        let attempt = call.attempt(now.instant, self.options.timing.retry);
        let payload = call.payload();
        self.pulse.asked(now.instant);
        self.out.push_back(Output::Send { call: id, attempt, payload });
    }

    /// Ends a call.
    fn end(&mut self, now: Now, id: CallId, index: Index, outcome: RequestOutcome) {
        let Some(call) = self.calls.remove(id) else { return };
        if self.calls.is_empty() {
            self.pulse.resigned();
        }
        match call.purpose {
            Purpose::Sync => self.synced(now, call.request.seen, index, outcome),
            Purpose::Renewal => {
                let latest = self.account.as_ref().and_then(Account::session);
                // If the renewal was refused, the next page will be refused too.
                if let RequestOutcome::Stored(Answer::Done(_, OperationReply { session: Some(session), .. })) =
                    outcome
                    && call.request.session == latest
                {
                    self.renewed(session);
                }
            }
            Purpose::Asked(request, effect) => {
                if let RequestOutcome::Stored(answer) = &outcome {
                    self.take_effect(now, effect, answer, index);
                }
                let (service, seen) = (call.service, call.request.seen);
                self.tell(Event::Answered(Answered { request, service, seen, index, outcome }));
                if self.writing == Some(id) {
                    self.writing = None;
                    self.report_rejection();
                    self.write_next(now);
                }
            }
        }
    }

    fn take_effect(&mut self, now: Now, effect: Effect, answer: &Answer, index: Index) {
        let Answer::Done(_, done) = answer else { return };
        let OperationReply { user, session, channel, topic, inbox, since, .. } = done.clone();
        // Things are published under the registered spelling.
        match effect {
            Effect::LogIn { user: asked, saved, .. } => {
                let display = user.or(asked.map(|asked| asked.display)).unwrap_or_default();
                let user = Name { key: names::key(&display), display };
                let saved = *saved.unwrap_or_default();
                let start = if self.options.from_now { index } else { since.unwrap_or(0) };
                self.log_in(now, user, done, saved, start);
                self.hear_at(now, inbox.map(|inbox| *inbox));
            }
            Effect::SetPassword { .. } => {
                self.renewed(session.unwrap_or_default());
                self.note_membership(index);
                self.hear_at(now, inbox.map(|inbox| *inbox));
            }
            // The user may not read it: this was the retry of an old request, or they were removed at once.
            Effect::Join(_) if channel.is_none() && topic.is_none() => self.pulse.sync_soon(now.instant),
            Effect::Join(asked) => {
                self.note_membership(index);
                let public =
                    || ConversationTopic::public(ConversationName::Channel(channel.unwrap_or(asked)));
                self.follow(now, topic.map_or_else(public, |topic| *topic), index);
            }
            Effect::Leave(asked) => {
                self.note_membership(index);
                self.unfollow(&channel.unwrap_or(asked));
            }
            Effect::DeleteAccount | Effect::None => {}
        }
    }

    fn show(&mut self, now: Now, record: Arc<Record>, missed: bool) {
        let Some(to) = record.conversation() else { return };
        self.progress_soon(now);
        // Ids are published with the records, so others can use them, too.
        let is_mine = self.account.as_ref().is_some_and(|account| account.user.display == record.from);
        let own = record.request_id.as_deref().filter(|_| is_mine).and_then(|id| self.own.find(id));
        let missed = missed && own.is_none();
        if let Some(account) = &mut self.account {
            account.written.remove(&record.index);
            account.missed += u64::from(missed && record.operation.text().is_some());
        }
        if let Some(request) = &own
            && let Some(id) = self.calls.by_request(request.as_str())
        {
            // The record proves that the request was stored. But only the answer says which mentions called nobody, and who is silenced.
            let is_private = match &to {
                ConversationName::Channel(name) => CreateGroup::is_drawn_name(name),
                ConversationName::User(_) => true,
            };
            let may_warn = record.operation.may_mention() || is_private && record.operation.text().is_some();
            match self.calls.get_mut(id).filter(|_| may_warn) {
                Some(call) => call.stored_at = Some(record.index),
                None => self.end(now, id, record.index, stored(Service::from(&record.operation))),
            }
        }
        self.tell(Event::Message(Shown { record, to, missed, own }));
    }

    /// Notes progress that comes with every message.
    fn progress_soon(&mut self, now: Now) {
        if self.is_lean {
            self.progress_due.get_or_insert(now.instant + LEAN_PROGRESS);
        } else {
            self.progressed = true;
        }
    }

    fn tell(&mut self, event: Event) {
        self.out.push_back(Output::Tell(event));
    }
}
