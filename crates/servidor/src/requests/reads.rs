//! Answers requests from the replicated state. What is in memory is answered at once. History is read from the store's views
//! and passwords are checked by other threads.

use std::time::Duration;

use papo_access::{Step, find_mentions};
use papo_chat::query::{Asker, Plan, WithQueryRule};
use papo_chat::replica::{self, ClientRequest, Input, Replica, RequestToken};
use papo_chat::{ChatState, channels};
use papo_protocol::clock::Now;
use papo_protocol::log::{Entry, Index, NameKind};
use papo_protocol::query::{Query, QueryReply};
use papo_protocol::wire::Service;
use papo_protocol::wire::reply::{Answer, Failure, Reason};
use papo_protocol::wire::request::{BadRequest, Body};
use papo_protocol::{Operation, Outcome, Refusal};
use papo_service::Activity;
use papo_store::{PageQuery, ReadError, RecordsQuery, SinceQuery};

use super::devices::Finished;
use super::passwords::{Made, Target, Work};
use super::reserve::Admission;
use super::{ClientRequests, Hashed, Hashing, Origin, Outgoing, Pending, answers, audit, health, offers};
use crate::bugs::{BUG, contain};
use crate::lookup::{Found, Lookup, Material, Read, ReadDone};
use crate::queue::Next;

/// How often one request may be checked against the state. Most need fewer than ten steps, and a deactivation one more for each twin.
///
/// A deadline is not enough: the core answers a repeated write at once, so a request could go round while no time passes.
pub(super) const MOST_STEPS: u32 = 256;

/// A job that another thread does for a request.
#[derive(Debug)]
pub enum Job {
    /// A read from the disk.
    Read(Lookup),
    /// A password to hash or check.
    Hash(Hashing),
}

/// The result of a [`Job`].
#[derive(Debug)]
pub enum JobDone {
    /// The result of a read.
    Read(ReadDone),
    /// The result of hashing or checking a password.
    Hash(Hashed),
}

/// Returns the answer to a read from the disk, and the index up to which it is complete.
fn answer_from(chat: &ChatState, material: Material) -> (Result<Answer, Reason>, Index) {
    match material {
        Material::Page { page, asked } => (Ok(answers::history(chat, &page, asked)), page.applied),
        Material::Since { since, applied, topics } => {
            (Ok(answers::sync(chat, &since, applied, topics)), applied)
        }
        Material::Records(records) => (Ok(answers::export(chat, &records)), records.applied),
        Material::Tables(finish, applied) => {
            let reply =
                finish.run(chat, &|record| find_mentions(chat, None, &mut record.operation, &|_| false));
            (reply.map(Answer::from).map_err(Reason::from), applied)
        }
    }
}

impl<B> ClientRequests<B> {
    /// Continues a request once everything that its client has seen is applied here.
    pub(super) fn readable(
        &mut self,
        now: Now,
        replica: &mut Replica,
        token: RequestToken,
    ) -> Option<Outgoing<B>> {
        let pending = self.pending.get_mut(&token)?;
        pending.steps += 1;
        if pending.steps > MOST_STEPS {
            tracing::warn!(service = %pending.request.service(), "a request was given up after too many steps");
            return self.answer(now, replica, token, Err(Reason::Unavailable));
        }
        let (checked, outcome) = (pending.checked, pending.outcome);
        if let Err(reason) =
            offers::check_mail(replica.chat(), &self.live, &self.pending.get(&token)?.request)
        {
            return self.answer(now, replica, token, Err(reason));
        }
        let lacks_calls =
            offers::starts_unavailable_call(replica.chat(), &self.live, &self.pending.get(&token)?.request);
        let moment = self.moment(now, replica, checked);
        let request = &mut self.pending.get_mut(&token)?.request;
        let service = request.service();
        let has_time = replica.trusted_time(now).is_some();
        let lacks_time = contain("arrive", service, || {
            request.renew_access(replica.chat());
            !has_time && request.takes_proof(replica.chat())
        });
        let Ok(lacks_time) = lacks_time else { return self.answer(now, replica, token, Err(BUG)) };
        if !has_time {
            if health::is_asked_by(request) {
                return self.tell_health_alone(now, replica, token);
            }
            if lacks_time {
                let Pending { origin, request, .. } = self.pending.remove(&token)?;
                let took_effect = outcome == Some(Outcome::Done);
                return self.elsewhere(now, replica, origin, request.service(), took_effect);
            }
            // Without a trusted time, nobody knows whether a session has expired, so it proves nothing.
            request.session = None;
        }
        let checked = contain("check", service, || {
            let exchanged = papo_migrate::sessions::exchange(replica.chat(), request);
            (exchanged, request.step(replica.chat(), &moment))
        });
        let Ok((exchanged, step)) = checked else { return self.answer(now, replica, token, Err(BUG)) };
        let answer = match step {
            // A write is ordered once, because the log would only repeat its decision.
            Ok(Step::Order) => match outcome {
                None if lacks_calls => Err(Refusal::NoCalls.into()),
                None => return self.admit(now, replica, token),
                Some(Outcome::Refused(refusal)) => Err(refusal.into()),
                // No password has proven the account as it is now, so the login gets no session.
                Some(Outcome::Done) => Err(Reason::Unknown),
            },
            Ok(Step::PreliminaryWrite(preliminary)) => {
                return self.log_preliminary(now, replica, token, token, *preliminary);
            }
            Ok(Step::Report(write)) => return self.log_report(now, replica, token, *write),
            Ok(Step::LookUp(index)) => {
                let Body::Write(operation) = request.body.clone() else {
                    unreachable!("only writes have a target")
                };
                let read = Read::Target {
                    index,
                    operation: Box::new(operation),
                    author: request.authenticated_user.unwrap_or(0),
                };
                return self.queue_up(now, replica, token, read);
            }
            Ok(Step::FindImport(earlier)) => {
                return self.queue_up(now, replica, token, Read::Import(earlier));
            }
            Ok(Step::Check { password, tried }) => {
                return self.work_on(now, replica, token, Work::Check { password, tried });
            }
            Ok(Step::Hash(password)) => {
                let work = Work::Make { password, salt: self.submitter.salt() };
                return self.work_on(now, replica, token, work);
            }
            Ok(Step::Query(query)) => {
                let user = request.authenticated_user;
                match self.plan(now, replica, &query, user) {
                    Ok(plan) => return self.follow(now, replica, token, service, plan),
                    Err(reason) => Err(reason),
                }
            }
            Ok(Step::Records { after, limit }) => {
                // An export must work while nothing can be written, so it does not wait.
                if let Some(note) = request.audit_note(replica.chat(), moment.random) {
                    let nobody = self.submitter.token();
                    if let Some(refused) = self.log_preliminary(now, replica, token, nobody, note) {
                        return Some(refused);
                    }
                }
                return self.queue_up(now, replica, token, Read::Records(RecordsQuery { after, limit }));
            }
            Ok(Step::Status) => return self.tell_status(now, replica, token),
            Ok(Step::Answer(answer)) => {
                // After a write of its own, the request was counted, and a refusal would be false.
                let has_written = outcome.is_some() || request.has_had_preliminary_write;
                if !has_written && !self.reserve.allows_answer(now.instant, replica.chat(), request, &answer)
                {
                    return self.refuse_for_room(now, replica, token);
                }
                let Pending { origin, request, .. } = self.pending.remove(&token)?;
                let answer = self.check_login(now, replica, &request).map(|()| exchanged.restore(answer));
                let finished = Finished { origin, answer, index: None };
                return self.reply_once_listed(now, replica, &request, finished);
            }
            Err(reason) => Err(reason),
        };
        self.answer(now, replica, token, answer)
    }

    /// Asks a query how it is answered.
    pub(super) fn plan(
        &mut self,
        now: Now,
        replica: &Replica,
        query: &Query,
        user: Option<Index>,
    ) -> Result<Plan, Reason> {
        let time =
            if query.facts().compares_timestamps { replica.agreed_time(now) } else { replica.wall_time(now) };
        let asker = Asker { chat: replica.chat(), live: &mut self.live, now: now.instant, time, user };
        let plan = contain("plan", Service::of_query(query), || query.rule().plan(asker));
        assert!(!self.live.is_poisoned(), "a query has panicked while it changed the state outside the log");
        let mut plan = plan??;
        if let (Plan::Reply(QueryReply::Storage(storage)), Some(user)) = (&mut plan, user) {
            self.add_usage(now, replica, user, storage);
        }
        Ok(plan)
    }

    fn follow(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
        service: Service,
        plan: Plan,
    ) -> Option<Outgoing<B>> {
        let read = match plan {
            Plan::Reply(QueryReply::ClusterHealth(_)) => return self.tell_health(now, replica, token),
            Plan::Reply(mut reply) => {
                self.subscriptions.add_public_key(replica.chat(), &mut reply);
                if let QueryReply::SecondFactor(state) = &mut reply {
                    let user = &self.pending.get(&token)?.request.author.as_ref()?.display;
                    let salt = self.submitter.salt();
                    if let Err(reason) = contain("answer", service, || state.propose(user, salt)) {
                        return self.answer(now, replica, token, Err(reason));
                    }
                }
                return self.answer(now, replica, token, Ok(reply.into()));
            }
            Plan::AfterMarkers(reply) => {
                self.workers.markers.hold(token, reply);
                return None;
            }
            Plan::Read(read) => Read::Tables(service, read),
            Plan::Search(read) => Read::Search(service, read),
            Plan::Chunk(address) => Read::Chunk(address),
            Plan::Page { timeline, page: asked, limit } => {
                let (after, before) = asked.bounds();
                Read::Page { query: PageQuery { timeline, before, after, limit }, asked }
            }
            Plan::Since { timelines, mut topics, since, at, limit } => {
                let request = &self.pending.get(&token)?.request;
                for topic in topics.channels.iter_mut().chain([&mut topics.inbox]) {
                    request.give_pass(replica.chat(), topic);
                }
                let query = SinceQuery { timelines, since, at, limit };
                Read::Since { query, applied: replica.chat().last_applied(), topics }
            }
        };
        self.queue_up(now, replica, token, read)
    }

    /// Has the core order a write that has passed all checks.
    pub(super) fn order(
        &mut self,
        now: Now,
        replica: &mut Replica,
        token: RequestToken,
    ) -> Option<Outgoing<B>> {
        // A chunk was checked before it queued up, and may be in the bucket by now.
        let is_chunk =
            matches!(self.pending.get(&token)?.request.body.operation(), Some(Operation::UploadChunk(_)));
        if !is_chunk && let Some(refused) = self.refuse_beyond_quota(now, replica, token) {
            return Some(refused);
        }
        self.order_within_quota(now, replica, token)
    }

    /// Has the core order a write that its account has room for, once the disks have room too.
    pub(super) fn order_within_quota(
        &mut self,
        now: Now,
        replica: &mut Replica,
        token: RequestToken,
    ) -> Option<Outgoing<B>> {
        let Pending { request, fallback, deadline, .. } = self.pending.get_mut(&token)?;
        let (salt, is_online) =
            (self.submitter.salt(), &|user| self.live.online.is_online(user, now.instant));
        let service = request.service();
        let write = contain("order", service, || {
            request.write_request(replica.chat(), fallback, salt, is_online).expect("only writes are ordered")
        });
        let Ok(write) = write else { return self.answer(now, replica, token, Err(BUG)) };
        match self.reserve.admit(now.instant, replica, request, &write, (token, *deadline)) {
            Admission::Now => {}
            Admission::Later => return self.hold_write(now, replica, token, &write),
            Admission::Refused => return self.refuse_for_room(now, replica, token),
        }
        let (deadline, request) = (*deadline, ClientRequest::Write(Box::new(write)));
        let input = Input::Request(replica::ReplicaRequest { token, deadline, request });
        Activity::Request(service.as_str()).run(|| replica.handle(now, input));
        None
    }

    fn work_on(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
        work: Work,
    ) -> Option<Outgoing<B>> {
        let name = Target::of(replica.chat(), self.pending.get(&token)?.request.author.as_ref());
        let pause = match &work {
            Work::Check { .. } => self.guesses.pause(now.instant, &name),
            Work::Make { .. } => Duration::ZERO,
        };
        if !pause.is_zero() {
            return self.turn_away(now, replica, token, pause);
        }
        if self.passwords.is_full() {
            return self.answer(now, replica, token, Err(Reason::RateLimited));
        }
        let deadline = self.pending.get(&token)?.deadline;
        self.passwords.add(deadline, Hashing { token, work });
        None
    }

    fn queue_up(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
        read: Read,
    ) -> Option<Outgoing<B>> {
        let pending = self.pending.get_mut(&token)?;
        pending.planned_at = replica.chat().last_applied();
        let lookup = Lookup { token, read };
        // Searches have a queue of their own, so that slow ones hold up no other read.
        let turned_away = if matches!(lookup.read, Read::Search(..)) {
            self.searches.add(pending.request.authenticated_user.unwrap_or(0), pending.deadline, lookup)?
        } else if self.submitter.reads.is_full() {
            lookup
        } else {
            self.submitter.reads.add(pending.deadline, lookup);
            return None;
        };
        let Pending { origin, request, .. } = self.pending.remove(&turned_away.token)?;
        self.metrics.answered(request.service(), "elsewhere");
        self.elsewhere(now, replica, origin, request.service(), false)
    }

    /// Passes waiting jobs to `start`, as many as may be in progress. Returns the answers to requests whose deadline has passed.
    pub fn start_jobs(
        &mut self,
        now: Now,
        replica: &Replica,
        mut start: impl FnMut(Job),
    ) -> Vec<Outgoing<B>> {
        let mut late = Vec::new();
        while let Some(next) =
            self.submitter.reads.next(now.instant).or_else(|| self.searches.next(now.instant))
        {
            match next {
                Next::Do(lookup) => start(Job::Read(lookup)),
                Next::TooLate(Lookup { token, .. }) => late.push(token),
            }
        }
        while let Some(next) = self.passwords.next(now.instant) {
            match next {
                Next::Do(hashing) => start(Job::Hash(hashing)),
                Next::TooLate(Hashing { token, .. }) => late.push(token),
            }
        }
        let told = late.into_iter().map(|token| self.answer(now, replica, token, Err(Reason::Unavailable)));
        told.flatten().collect()
    }

    /// Continues a request whose job is finished.
    pub fn job_done(&mut self, now: Now, replica: &mut Replica, done: JobDone) -> Option<Outgoing<B>> {
        match done {
            JobDone::Read(done) => {
                if done.is_search {
                    self.searches.finished(now.instant);
                } else {
                    self.submitter.reads.finished();
                }
                self.after_read(now, replica, done.token, |requests, replica| {
                    requests.read_done(now, replica, done)
                })
            }
            JobDone::Hash(done) => self.hashed(now, replica, done),
        }
    }

    fn hashed(&mut self, now: Now, replica: &mut Replica, done: Hashed) -> Option<Outgoing<B>> {
        self.passwords.finished();
        let pending = self.pending.get_mut(&done.token)?;
        match done.made {
            Made::Checked(checked) => {
                let name = Target::of(replica.chat(), pending.request.author.as_ref());
                // Guesses that were queued before the pause began must not be answered either.
                let pause = self.guesses.pause(now.instant, &name);
                if !pause.is_zero() {
                    return self.turn_away(now, replica, done.token, pause);
                }
                pending.checked = Some(self.guesses.tried(now.instant, name, checked));
            }
            Made::Hash(Ok(hash)) => pending.request.hashed(&hash),
            Made::Bug => return self.answer(now, replica, done.token, Err(BUG)),
            Made::Hash(Err(error)) => {
                tracing::error!(%error, "cannot hash a password");
                return self.answer(now, replica, done.token, Err(Reason::Internal));
            }
        }
        self.readable(now, replica, done.token)
    }

    /// Returns whether no request waits for a job.
    pub fn is_idle(&self) -> bool {
        self.submitter.reads.is_empty()
            && self.searches.is_empty()
            && self.passwords.is_empty()
            && self.transfers.is_idle()
            && !self.is_holding_writes()
            && self.storage.gets.is_empty()
    }

    /// **Checks access once more after a read from the disk or the bucket**, and then lets `finish` use what was read.
    ///
    /// If the asker has lost anything meanwhile, the request begins again instead. So no query needs such a check of its own.
    pub(super) fn after_read(
        &mut self,
        now: Now,
        replica: &mut Replica,
        token: RequestToken,
        finish: impl FnOnce(&mut Self, &mut Replica) -> Option<Outgoing<B>>,
    ) -> Option<Outgoing<B>> {
        if let Some(Pending { request, planned_at, .. }) = self.pending.get_mut(&token) {
            let is_lost =
                || request.may_have_lost_access(replica.chat(), replica.wall_time(now), *planned_at);
            match contain("check", request.service(), is_lost) {
                Ok(true) => {
                    request.authenticated_user = None;
                    return self.readable(now, replica, token);
                }
                Ok(false) => {}
                Err(reason) => return self.answer(now, replica, token, Err(reason)),
            }
        }
        finish(self, replica)
    }

    fn read_done(&mut self, now: Now, replica: &mut Replica, done: ReadDone) -> Option<Outgoing<B>> {
        let found = match done.found {
            Ok(Found::Target(entry, limits)) => {
                return self.authorize(now, replica, done.token, entry.as_deref(), limits);
            }
            Ok(Found::Own(found)) => {
                let cx = &mut self.submitter.at(now, replica);
                self.workers.found(cx, &self.live, &mut self.storage, done.token, found);
                return None;
            }
            Ok(Found::Chunk(at, chunk)) => return self.chunk_is_read(now, replica, done.token, (at, chunk)),
            Ok(Found::Import(None)) => return self.order(now, replica, done.token),
            Ok(Found::Import(Some(index))) => {
                let verdict = replica::Answer::Written { outcome: Outcome::Done, index };
                return self.decided(now, replica, done.token, verdict);
            }
            Ok(Found::Answer(found)) => Ok(found),
            Err(ReadError::Bug) => return self.answer(now, replica, done.token, Err(BUG)),
            Err(ReadError::DamagedEntry { index, .. }) => {
                self.hold_read(now, replica, done.token, index);
                return None;
            }
            Err(ReadError::Rebuilding) => return self.read_rebuilt_views(now, replica, done.token),
            // A worker's own read is left to the worker, which repeats it.
            Err(ReadError::Overtaken) => return self.readable(now, replica, done.token),
            Err(error) => Err(error),
        };
        let pending = self.pending.remove(&done.token)?;
        let service = pending.request.service();
        let chat = replica.chat();
        let (answer, index) = match found {
            Ok(material) => contain("answer", service, || answer_from(chat, material))
                .unwrap_or_else(|reason| (Err(reason), chat.last_applied())),
            // Only this disk is full or broken, so another servidor may answer.
            Err(error) => {
                tracing::warn!(%service, %error, "a read failed");
                self.metrics.answered(service, "elsewhere");
                return self.elsewhere(now, replica, pending.origin, service, false);
            }
        };
        let answer = answer.map_err(|reason| Failure::new(service, reason));
        audit::tell(&pending.request, &answer);
        Some(self.reply_as(now, replica, pending.origin, answer.map(|answer| (service, answer)), Some(index)))
    }

    /// Orders a write whose target entry was looked up, if its author may do that to it.
    fn authorize(
        &mut self,
        now: Now,
        replica: &mut Replica,
        token: RequestToken,
        entry: Option<&Entry>,
        limits: Result<(), Refusal>,
    ) -> Option<Outgoing<B>> {
        let Pending { request, fallback, .. } = self.pending.get_mut(&token)?;
        let authorized = contain("authorize", request.service(), || request.authorize(replica.chat(), entry));
        let Err(refusal) = authorized.unwrap_or(Err(Refusal::Bug)).and(limits) else {
            return self.order_with_files(now, replica, token);
        };
        match request.earlier_verdict(replica.chat(), fallback) {
            Some(verdict) => self.decided(now, replica, token, verdict),
            // Earlier releases refuse a reaction with an unknown name in this way.
            None if refusal == Refusal::NoSuchEmoji => {
                let Pending { origin, request, .. } = self.pending.remove(&token)?;
                let failure =
                    Failure::explained(request.service(), Reason::BadRequest, refusal.description());
                Some(self.reply(now, replica, origin, Err(failure), None))
            }
            None => self.answer(now, replica, token, Err(refusal.into())),
        }
    }

    /// Answers that the request may succeed after a pause.
    pub(super) fn turn_away(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
        pause: Duration,
    ) -> Option<Outgoing<B>> {
        let Pending { origin, request, .. } = self.pending.remove(&token)?;
        let failure = Failure::new(request.service(), Reason::RateLimited);
        let answer = Err(Failure { retry_after: Some(pause), ..failure });
        audit::tell(&request, &answer);
        Some(self.reply(now, replica, origin, answer, None))
    }

    pub(super) fn answer(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
        answer: Result<Answer, Reason>,
    ) -> Option<Outgoing<B>> {
        let Pending { origin, request, outcome, .. } = self.pending.remove(&token)?;
        let answer = answer.map_err(|reason| {
            let says_nothing = outcome == Some(Outcome::Done) && reason.is_worth_a_retry();
            let failure =
                request.failure(replica.chat(), if says_nothing { Reason::Unknown } else { reason });
            let locked = request.author.as_ref().filter(|_| reason == Refusal::TooManyCodes.into());
            let (chat, time) = (replica.chat(), replica.wall_time(now));
            Failure {
                retry_after: locked.and_then(|name| {
                    chat.credentials.code_pause(channels::id_of(chat, NameKind::User, name)?, time)
                }),
                ..failure
            }
        });
        audit::tell(&request, &answer);
        Some(self.reply_as(now, replica, origin, answer.map(|answer| (request.service(), answer)), None))
    }

    /// Writes the log lines that rate limiting has held back.
    pub(crate) fn log_overdue(&mut self) {
        self.nonsense.log_overdue();
        self.refusals.log_overdue();
        self.storage.bucket_failures.log_overdue();
    }

    /// Counts, logs and answers a malformed request.
    pub(super) fn refuse(
        &mut self,
        now: Now,
        replica: &Replica,
        origin: Origin<B>,
        bad: &BadRequest,
    ) -> Outgoing<B> {
        self.metrics.bad_request(bad.reason());
        self.nonsense.happened(bad.reason(), bad);
        self.reply(now, replica, origin, Err(Failure::from(bad)), None)
    }
}
