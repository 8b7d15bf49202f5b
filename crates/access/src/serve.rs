//! The steps from the arrival of a request to its answer.

use std::time::Duration;

use papo_core::chat::operation::{OperationReply, Requester, Rule};
use papo_core::chat::query::{Audience, Query};
use papo_core::chat::{
    CHUNK_BYTES, ChatState, Operation, Outcome, Password, Refusal, RequestKey, SessionClaims, SessionKind,
};
use papo_core::clock::WallTime;
use papo_core::log::{Entry, Index, MessageExtras, Name, NameKind, Payload, RequestId, Salt};
use papo_core::replica::{Answer as Verdict, ClientRequest, WriteRequest};
use papo_wire::Secret;
use papo_wire::reply::{Answer, Features, Reason};
use papo_wire::request::{Body, Request, Sender};

use crate::mentions::{uncalled, uncalled_if_sent};
use crate::{EarlierImport, IsOnline, Prelude, Received, find_mentions};

/// What a decision depends on, besides the state of the chat.
#[derive(Clone, Copy, Debug)]
pub struct Moment {
    /// The agreed time.
    pub now: WallTime,
    /// A random number, drawn for this request. It becomes the id of a new session or invitation.
    pub random: u64,
    /// The result of checking the request's passwords, if they were checked.
    pub checked: Option<Checked>,
}

/// The result of checking passwords.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Checked {
    /// The log entry that set the password they were compared to.
    pub against: Index,
    /// The position of the right one, if any.
    pub right: Option<usize>,
}

/// The next step for a request, once everything that its author has seen is applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// Send this answer.
    Answer(Answer),
    /// Submit the write, to be ordered in the log.
    Order,
    /// Find out which of these passwords is right, then call [`Received::step`] again.
    Check {
        /// The current password.
        password: Password,
        /// The passwords to try.
        tried: Vec<Secret>,
    },
    /// Hash this password, pass the result to [`Received::hashed`], then call [`Received::step`] again.
    Hash(Secret),
    /// Log this, note that in the request, then call [`Received::step`] again.
    Prelude(Box<Prelude>),
    /// Look up the entry that the write refers to, then call [`Received::authorize`].
    LookUp(Index),
    /// Search the log for this message. Submit the write only if it is not there.
    FindImport(EarlierImport),
    /// Answer the query, whose sender may ask it.
    Query(Query),
    /// Read records of the whole log.
    Records {
        /// Only records after this index are returned.
        after: Index,
        /// The most records to return.
        limit: usize,
    },
    /// Report the status of the servidor.
    Status,
}

impl Received {
    /// Returns what to ask the core. A write that needs no more checks against the state is ordered at once.
    ///
    /// `now` is the agreed time, or `None` while sessions cannot be checked. `seen` is the highest index that the
    /// author is known to have seen. `fallback` is the request id if the client sent none.
    pub fn ask(
        &mut self,
        chat: &ChatState,
        now: Option<WallTime>,
        seen: Index,
        fallback: &RequestId,
        salt: Salt,
        is_online: IsOnline<'_>,
    ) -> ClientRequest {
        // A client that refers to an entry has seen it, even if `seen` is lower.
        let target = self.target_entry();
        // A servidor that lags behind may not know yet that the chat has closed.
        let may_have_closed = self.depends_on_admission() && chat.last_applied() < seen;
        // A session may be newer than the applied state. Then the request is checked again once that state is applied.
        let is_settled = !may_have_closed && self.is_open(chat, now) && target.is_none();
        // The client may also have seen the end of an upgrade that is not applied here yet.
        let is_supported = |write: &WriteRequest| write.payload.required_version() <= chat.cluster_version();
        let write = is_settled.then(|| self.write_request(chat, fallback, salt, is_online)).flatten();
        match write.filter(is_supported) {
            Some(write) => ClientRequest::Write(Box::new(write)),
            None => {
                let valid_from = self.session.as_deref().and_then(|session| chat.session_valid_from(session));
                ClientRequest::Read {
                    min_index: seen.max(self.seen).max(target.max(valid_from).unwrap_or(0)),
                }
            }
        }
    }

    fn is_open(&mut self, chat: &ChatState, now: Option<WallTime>) -> bool {
        match self.body {
            _ if self.limit_read_token(chat).is_err() => false,
            // The servidor has limits of its own for these.
            _ if self.body.operation().is_some_and(Operation::is_upload) => false,
            // Only the log decides whether the name is free.
            Body::Write(Operation::Login(_)) => self.takes_free_name(),
            Body::Write(Operation::CreateToken(_) | Operation::CreateReadToken(_)) => {
                now.is_some_and(|now| self.prove(chat, now).is_ok())
                    && self.user_with_second_factor(chat).is_none()
            }
            Body::Write(ref operation) if !operation.facts().fast_path => false,
            Body::Import { .. } | Body::Restore(_) if self.import_step(chat) != Ok(Step::Order) => false,
            _ => match now {
                Some(now) => self.prove(chat, now).is_ok(),
                None => !self.takes_proof(chat) && self.limit_by_admission(chat).is_ok(),
            },
        }
    }

    /// Returns the write to order, or `None` for a request that only reads.
    pub fn write_request(
        &mut self,
        chat: &ChatState,
        fallback: &RequestId,
        salt: Salt,
        is_online: IsOnline<'_>,
    ) -> Option<WriteRequest> {
        let request_id = self.id(fallback);
        self.draw_token(chat, &request_id, salt);
        self.note_own_tokens(chat);
        if let Body::Write(operation) = &mut self.request.body {
            if let Some(extensions) = operation.extensions_mut() {
                extensions.bot = self.request.authenticated_user.is_some_and(|user| chat.is_bot(user));
            }
            find_mentions(chat, self.request.author.as_ref(), operation, is_online);
            operation.handler_mut().use_random(salt);
            operation.rule_mut().use_state(chat);
        }
        let mut extras = MessageExtras {
            no_preview: self.extras.no_preview,
            keeps_tokens: self.extras.keep_tokens && chat.rules().ends_own_tokens(),
            writing: self.extras.writing,
            chat: self.extras.chat,
            call: self.extras.call && self.body.operation().and_then(Operation::text).is_some(),
            ..MessageExtras::default()
        };
        if let Body::Write(operation) = &self.body {
            extras.keywords = chat.match_keywords(operation, self.replaced_text.as_deref());
            let is_repeat = chat.repeats_text(operation, self.authenticated_user.unwrap_or(0));
            extras.unchanged_at = self.unchanged_at.or(is_repeat.then_some(chat.last_applied()));
        }
        let payload = match (self.body.payload()?, self.extras.expect) {
            (Payload::Chat(operation), Some(expectation)) => Payload::checked(operation, extras, expectation),
            (Payload::Chat(operation), None) => Payload::message(operation, extras),
            (payload, _) => payload,
        };
        let (author, authenticated_user) = (self.author.clone(), self.authenticated_user);
        Some(WriteRequest { author, authenticated_user, request_id, payload, lamport: self.clock, salt })
    }

    pub(crate) fn id(&self, fallback: &RequestId) -> RequestId {
        self.request_id.clone().map_or_else(|| fallback.clone(), RequestId::Client)
    }

    /// The answer that an earlier attempt of this write got. Its target may have been deleted since, or its author removed.
    pub fn earlier_verdict(&self, chat: &ChatState, fallback: &RequestId) -> Option<Verdict> {
        self.earlier_verdict_of(chat, self.authenticated_user?, fallback)
    }

    /// The same for an author who need not be authenticated, as in a restore.
    pub fn earlier_verdict_of(
        &self,
        chat: &ChatState,
        author: Index,
        fallback: &RequestId,
    ) -> Option<Verdict> {
        let is_import = matches!(self.body, Body::Import { .. } | Body::Restore(_));
        let earlier = chat.recall_attempt(RequestKey::of_user(author, &self.id(fallback)), is_import)?;
        Some(Verdict::Written { outcome: earlier.outcome, index: earlier.index })
    }

    /// Returns the next step. Everything that the author has seen must be applied before.
    ///
    /// # Errors
    /// Returns why the request is refused.
    pub fn step(&mut self, chat: &ChatState, at: &Moment) -> Result<Step, Reason> {
        self.limit_read_token(chat)?;
        self.looked_up_at = chat.last_applied();
        match &self.body {
            Body::Write(Operation::Login(_)) => {
                let next = self.enter(chat, at)?;
                return self.within_password_rules(chat, at, next);
            }
            Body::Write(Operation::SingleSignOn(_)) => return self.sign_on(chat, at),
            Body::Write(Operation::SetPassword(_)) => {
                let next = self.change_password(chat, at)?;
                return self.within_password_rules(chat, at, next);
            }
            Body::Write(Operation::SsoClaims(_)) => return self.weigh_claims(chat, at),
            Body::Write(Operation::SsoDismiss(told)) => {
                return Ok(match told.dismissal(chat) {
                    Some((user, write)) => Prelude::step(chat, Some(user), write, None),
                    None => Step::Answer(self.done(chat, at)),
                });
            }
            Body::Write(Operation::SsoEmail(told)) => {
                let Some(user) = chat.account_to_tell(told)? else {
                    return Ok(Step::Answer(self.done(chat, at)));
                };
                self.author = Some(chat.account_name(user));
            }
            // The first attempt deleted the account, so a retry has no valid session.
            Body::Write(Operation::DeleteAccount(deletion)) if self.is_of_deleted_account(chat) => {
                let owner = self.session.as_deref().and_then(|session| chat.deleted_owner(session));
                let is_repeated = deletion.user.is_none() || self.is_retry(chat, owner);
                return if is_repeated {
                    Ok(Step::Answer(self.done(chat, at)))
                } else {
                    Err(Reason::InvalidSession)
                };
            }
            Body::Write(Operation::Logout(logout)) => {
                if let (Some(session), Some(id)) = (&self.session, &self.request_id)
                    && logout.is_repeated(chat, session, &RequestId::Client(id.clone()))
                {
                    return Ok(Step::Answer(self.done(chat, at)));
                }
                self.prove(chat, at.now)?;
            }
            _ => self.prove(chat, at.now)?,
        }
        Ok(match &self.body {
            Body::Write(Operation::EnableSecondFactor(_)) => self.enable_second_factor(chat, at)?,
            Body::Write(Operation::CreateToken(_) | Operation::CreateReadToken(_)) => {
                self.after_code(chat, at, Step::Order)?
            }
            Body::Write(Operation::DisableSecondFactor(it)) => {
                self.disable_second_factor(chat, at, it.user.as_ref())?
            }
            Body::Write(Operation::DropPassword(_)) => self.drop_password(chat, at)?,
            Body::Write(Operation::AcceptInvitation(_)) => self.accept_invitation(chat, at)?,
            Body::Write(Operation::SetUp(_)) => self.set_up(chat, at)?,
            Body::Write(Operation::RequestEmail(_)) => {
                self.confirm_password(chat, at)?.unwrap_or(Step::Order)
            }
            Body::Write(Operation::ConfirmEmail(_)) => self.confirm_email(chat, at)?,
            Body::Write(_) if self.concerns_identity() => self.identity_step(chat, at)?,
            Body::Write(operation) => {
                operation.rule().entry_to_authorize(chat).map_or(Step::Order, Step::LookUp)
            }
            Body::Import { .. } | Body::Restore(_) => self.import_step(chat)?,
            Body::Read(query) => {
                let mut query = query.clone();
                if query.facts().is_live && self.service().since_version() > chat.cluster_version() {
                    return Err(Reason::UpgradeUnfinished);
                }
                if query.facts().audience == Audience::Tools && self.access.sender == Sender::Client {
                    return Err(Refusal::Denied.into());
                }
                // A query that needs no session may still show more with one.
                let session = self.proof(chat, at.now);
                if let Query::ListDevices(list) = &mut query {
                    list.asker = session.filter(|_| !self.has_token());
                }
                if let Query::DescribeAdmission(describe) = &mut query {
                    self.tell_flags(describe);
                }
                if let Query::JoinCall(join) = &mut query {
                    join.asker = session.filter(|_| !self.has_token());
                }
                if matches!(query, Query::MakeSetupLink(_))
                    && let Some(note) = self.before_setup_link(chat, at)?
                {
                    return Ok(note);
                }
                if let Query::Takeout(takeout) = &query
                    && let Some(note) = self.before_takeout(chat, takeout)?
                {
                    return Ok(note);
                }
                self.mail_prelude(chat, at, &query).unwrap_or(Step::Query(query))
            }
            Body::Invitation { user, is_admin } => self.invite(chat, at, user.as_ref(), *is_admin)?,
            &Body::Export { after, limit } => Step::Records { after, limit },
            Body::Features => Step::Answer(Answer::Features(Features::at(chat.cluster_version()))),
            Body::Status => Step::Status,
        })
    }

    /// Whether the log has an earlier attempt of this write, by that author.
    pub(crate) fn is_retry(&self, chat: &ChatState, author: Option<Index>) -> bool {
        let id = self.request_id.clone().map(RequestId::Client);
        id.zip(author).is_some_and(|(id, author)| self.earlier_verdict_of(chat, author, &id).is_some())
    }

    /// Checks whether the write may be ordered, given the entry that it refers to.
    ///
    /// # Errors
    /// Returns why the write is refused.
    pub fn authorize(&mut self, chat: &ChatState, entry: Option<&Entry>) -> Result<(), Refusal> {
        let author = self.author();
        let Self { request: Request { body: Body::Write(operation), extras, .. }, replaced_text, .. } = self
        else {
            return Ok(());
        };
        let target = operation.rule().entry_to_authorize(chat);
        // A bot may replace a view while that is being looked up.
        let is_in_view = matches!(operation, Operation::Interact(request) if request.view.is_some());
        let missing = if is_in_view { Refusal::ViewChanged } else { Refusal::NoSuchMessage };
        let entry = entry.filter(|entry| Some(entry.index) == target).ok_or(missing)?;
        let record = chat.target(entry).ok_or(Refusal::NoSuchMessage)?;
        if let Some(expectation) = &mut extras.expect {
            expectation.settle_link(&record)?;
        }
        operation.rule_mut().authorize(chat, &author, &record)?;
        extras.no_preview |= chat.keeps_link_without_preview(operation, &record);
        if let Operation::EditMessage(edit) = operation {
            self.unchanged_at = edit.repeats(&record).then_some(self.looked_up_at);
            *replaced_text = record.text().map(str::to_owned);
        }
        crate::mentions::recall_mentions(operation, &record);
        crate::mentions::recall_former_handles(chat, &author, operation, entry);
        crate::mentions::require_named(chat, &author, operation, &record)
    }

    /// Whether the sender may have lost the right to something that a read found, which began after the entry `began`.
    pub fn may_have_lost_access(&self, chat: &ChatState, now: WallTime, began: Index) -> bool {
        let has_ended = |session: &str| {
            chat.verify_session(session, now).is_none() && chat.verify_hook(session).is_none()
        };
        chat.access_narrowed_at(self.authenticated_user) > began
            || self.authenticated_user.is_some() && self.session.as_deref().is_some_and(has_ended)
    }

    /// Converts the core's answer into the one for the author.
    ///
    /// # Errors
    /// Returns why the request did not succeed.
    pub fn told(&self, chat: &ChatState, at: &Moment, verdict: Verdict) -> Result<Answer, Reason> {
        Err(match verdict {
            Verdict::Written { outcome: Outcome::Done, index } => {
                let mut done = self.reply(chat, at);
                if matches!(self.body, Body::Write(Operation::CreateInvitationLink(_))) {
                    done.invitation = chat.invitation_link_at(index);
                }
                if matches!(self.body, Body::Write(Operation::StartUpload(_))) {
                    (done.file, done.chunk_bytes) =
                        (Some(chat.file_started_at(index)), Some(CHUNK_BYTES as u32));
                }
                let is_sign_on = matches!(self.body, Body::Write(Operation::SingleSignOn(_)));
                done.registered = is_sign_on && chat.id_of(NameKind::User, &self.author()) == Some(index);
                self.show_token(chat, &mut done);
                return Ok(Answer::Done(self.service(), done));
            }
            Verdict::Written { outcome: Outcome::Refused(refusal), .. } => refusal.into(),
            Verdict::IdReused => Reason::IdReused,
            Verdict::Overloaded => Reason::RateLimited,
            Verdict::Unknown => Reason::Unknown,
            Verdict::UnsupportedByCluster => Reason::UpgradeUnfinished,
            Verdict::TimedOut if self.service().is_write() => Reason::NotOrdered,
            // The client has seen nothing that the log lacks, so only its target is beyond it.
            Verdict::BeyondLog { last } if self.seen <= last && self.target_entry() > Some(last) => {
                Refusal::NoSuchMessage.into()
            }
            Verdict::BeyondLog { .. } => Reason::Ahead,
            Verdict::TimedOut | Verdict::NotServing | Verdict::Readable => Reason::Unavailable,
        })
    }

    pub(crate) fn done(&self, chat: &ChatState, at: &Moment) -> Answer {
        Answer::Done(self.service(), self.reply(chat, at))
    }

    fn reply(&self, chat: &ChatState, at: &Moment) -> OperationReply {
        let author = self.author();
        let mut done = self.rule().map_or_else(OperationReply::default, |rule| rule.answer(chat, &author));
        self.list_ended_tokens(chat, &mut done);
        for topic in done.topic.iter_mut().chain(&mut done.inbox) {
            self.give_pass(chat, topic);
        }
        if self.is_about_a_session() {
            done.session = self.next_session(chat, at);
            // A request with a token that is not valid may have been proven by its password.
            let keeps_token = self.has_token() && done.session == self.session;
            let is_signed_on =
                done.session.as_deref().is_some_and(|it| chat.session_kind(it) == SessionKind::SignOn);
            if !keeps_token
                && !is_signed_on
                && chat.id_of(NameKind::User, &author).is_some_and(|it| chat.needs_second_factor(it))
            {
                (done.second_factor_required, done.inbox) = (true, None);
            }
        }
        if let Body::Write(operation) = &self.body
            && operation.may_mention()
        {
            done.uncalled = uncalled(chat, &author, operation.clone());
        }
        if let Body::Write(Operation::ScheduleMessage(scheduled)) = &self.body {
            done.uncalled = uncalled_if_sent(chat, &author, &scheduled.0);
        }
        done
    }

    /// A login extends the session of its request, which keeps its id. A token stays as it is. So does a session from
    /// single sign-on: the provider must be asked again in time.
    fn next_session(&self, chat: &ChatState, at: &Moment) -> Option<String> {
        let author = self.author();
        let before = self.session.as_deref().and_then(|session| chat.verify_session(session, at.now));
        let id = before.filter(|session| chat.owns(&author, session)).map(|session| session.id());
        let is_limited = chat.is_without_password(chat.id_of(NameKind::User, &author)?);
        let is_kept = self.has_token() || self.session_kind(chat) == SessionKind::SignOn;
        match &self.body {
            Body::Write(Operation::SingleSignOn(login)) => {
                let until = at.now.plus(Duration::from_secs(login.session_seconds.into()));
                chat.sign_session_until(&author, at.now, SessionKind::SignOn.id(at.random), until)
            }
            _ if is_limited || id.is_some() && is_kept => id.and(self.session.clone()),
            _ => {
                let kind = if self.is_from_page(chat) { SessionKind::Page } else { SessionKind::Program };
                chat.sign_session(&author, at.now, id.unwrap_or_else(|| kind.id(at.random)))
            }
        }
    }

    fn is_about_a_session(&self) -> bool {
        matches!(&self.body, Body::Write(operation) if operation.facts().gives_a_session)
    }

    fn target_entry(&self) -> Option<Index> {
        self.rule()?.target_entry()
    }

    fn rule(&self) -> Option<&dyn Rule> {
        match &self.body {
            Body::Write(operation) => Some(operation.rule()),
            _ => None,
        }
    }

    pub(crate) fn author(&self) -> Name {
        self.author.clone().unwrap_or_default()
    }

    /// Whether the author must be proven. That is so for private matters, for names with a password, for requests with
    /// a session, and for every sender that is not trusted.
    pub fn takes_proof(&self, chat: &ChatState) -> bool {
        let is_trusted = self.access.sender != Sender::Client;
        match &self.body {
            Body::Status | Body::Features => false,
            // The login form needs them.
            Body::Read(
                Query::LoginRules(_)
                | Query::DescribeAdmission(_)
                | Query::Greet(_)
                | Query::ForgotPassword(_)
                | Query::StopMail(_),
            ) if self.session.is_none()
                && (self.access.sender >= Sender::Trusted || self.access.is_gateway) =>
            {
                false
            }
            Body::Invitation { .. } => self.access.sender != Sender::Operator,
            _ if !is_trusted || self.has_hook() => true,
            Body::Read(_) if self.session.as_deref().is_some_and(|session| chat.is_restricted(session)) => {
                true
            }
            Body::Read(query) => match query.facts().audience {
                Audience::Anybody | Audience::Tools | Audience::Backups => false,
                Audience::Authenticated => true,
                Audience::AuthenticatedOrOperator => self.access.sender != Sender::Operator,
                Audience::ReadersOf(channel) => {
                    let channel = channel.name().and_then(|name| chat.id_of(NameKind::Channel, name));
                    channel.is_some_and(|channel| !chat.may_read(None, channel))
                }
            },
            Body::Write(operation) => {
                let is_private = match operation.facts().requester {
                    requester if requester.may_be_operator() => self.access.sender != Sender::Operator,
                    requester => requester == Requester::Authenticated,
                };
                is_private || self.session.is_some() || chat.is_protected(&self.author())
            }
            // These need a key instead.
            Body::Import { .. } | Body::Restore(_) | Body::Export { .. } => false,
        }
    }

    /// Refuses a request whose author [must be proven](Received::takes_proof) and is not.
    fn prove(&mut self, chat: &ChatState, now: WallTime) -> Result<(), Reason> {
        if self.has_hook() {
            return self.prove_hook(chat);
        }
        if self.takes_proof(chat) {
            let session = self.proof(chat, now).ok_or(Reason::InvalidSession)?;
            self.limit_token()?;
            self.limit_without_second_factor(chat, session.user())?;
            self.limit_inviting(chat, session.user())?;
            if let Body::Write(operation) = &mut self.body {
                operation.handler_mut().use_session(&session);
            }
        }
        self.limit_by_admission(chat)?;
        let author = self.authenticated_user.unwrap_or(0);
        Ok(self.rule().map_or(Ok(()), |rule| rule.check_texts(chat, author))?)
    }

    /// Whether the session of the request belongs to a deleted account.
    pub(crate) fn is_of_deleted_account(&self, chat: &ChatState) -> bool {
        self.session.as_deref().is_some_and(|session| chat.is_of_deleted_account(session))
    }

    /// Returns the session of the request, if it is valid and belongs to the author. If the request names no author,
    /// the session's user becomes the author.
    pub(crate) fn proof(&mut self, chat: &ChatState, now: WallTime) -> Option<SessionClaims> {
        let session = chat.verify_session(self.session.as_deref()?, now)?;
        let author = self.author.get_or_insert_with(|| chat.owner(&session));
        self.authenticated_user = Some(session.user()).filter(|_| chat.owns(author, &session));
        self.authenticated_user.map(|_| session)
    }
}
