//! The stages between the arrival of a request and its write or its answer.

use papo_chat::replica::ClientRequest;
use papo_chat::reports::ReportWrite;
use papo_chat::{ChatState, Password, credentials};
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Index, RequestId, Salt, WriteRequest};
use papo_protocol::query::{Audience, Query};
use papo_protocol::wire::Secret;
use papo_protocol::wire::reply::{Answer, Features, Reason};
use papo_protocol::wire::request::{Body, Sender};
use papo_protocol::{Operation, Refusal};

use crate::{EarlierImport, IsOnline, PreliminaryWrite, Received};

/// What one subject says about a request: its next step, or `None` if it is not concerned.
type Stage = fn(&mut Received, &ChatState, &Moment) -> Result<Option<Step>, Reason>;

/// The writes that need no valid session, and check by themselves who asks. All other requests are proven.
const BEFORE_PROOF: [Stage; 3] =
    [Received::login_step, Received::provider_step, Received::ended_session_step];

/// The writes of a proven author that cannot take the fast path.
const FOR_WRITES: [Stage; 9] = [
    Received::second_factor_step,
    Received::token_step,
    Received::password_step,
    Received::invitation_step,
    Received::setup_step,
    Received::mail_step,
    Received::identity_step,
    Received::report_step,
    Received::checked_elsewhere,
];

/// The reads before which something is logged.
const FOR_READS: [Stage; 3] =
    [Received::before_setup_link, Received::before_takeout, Received::before_mail_read];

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
    PreliminaryWrite(Box<PreliminaryWrite>),
    /// The same with [this write](PreliminaryWrite::of_report), which counts against quotas like a message.
    Report(Box<ReportWrite>),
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
        let is_supported =
            |write: &WriteRequest| write.payload.required_version() <= chat.cluster.cluster_version();
        let write = is_settled.then(|| self.write_request(chat, fallback, salt, is_online)).flatten();
        match write.filter(is_supported) {
            Some(write) => ClientRequest::Write(Box::new(write)),
            None => {
                let valid_from = self
                    .session
                    .as_deref()
                    .and_then(|session| credentials::session_valid_from(chat, session));
                ClientRequest::Read {
                    min_index: seen.max(self.seen).max(target.max(valid_from).unwrap_or(0)),
                }
            }
        }
    }

    fn is_open(&mut self, chat: &ChatState, now: Option<WallTime>) -> bool {
        if self.limit_read_token(chat).is_err() {
            return false;
        }
        match self.body {
            // The servidor has limits of its own for these.
            _ if self.body.operation().is_some_and(Operation::is_upload) => false,
            // Only the log decides whether the name is free.
            _ if self.is_login() => self.takes_free_name(),
            _ if self.creates_token() => {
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

    /// Returns the next step. Everything that the author has seen must be applied before.
    ///
    /// # Errors
    /// Returns why the request is refused.
    pub fn step(&mut self, chat: &ChatState, at: &Moment) -> Result<Step, Reason> {
        self.limit_read_token(chat)?;
        self.looked_up_at = chat.last_applied();
        if let Some(step) = self.first_step(&BEFORE_PROOF, chat, at)? {
            return Ok(step);
        }
        self.prove(chat, at.now)?;
        match &self.body {
            Body::Write(operation) if operation.facts().fast_path => Ok(self.ordinary_step(chat)),
            // An operation that asks for more checks is never ordered for the lack of them.
            Body::Write(_) => self.first_step(&FOR_WRITES, chat, at)?.ok_or(Refusal::Bug.into()),
            Body::Read(query) => self.read_step(chat, at, query.clone()),
            Body::Import { .. } | Body::Restore(_) => self.import_step(chat),
            Body::Invitation { user, is_admin } => self.invite(chat, at, user.as_ref(), *is_admin),
            &Body::Export { after, limit } => Ok(Step::Records { after, limit }),
            Body::Features => {
                Ok(Step::Answer(Answer::Features(Features::at(chat.cluster.cluster_version()))))
            }
            Body::Status => Ok(Step::Status),
        }
    }

    fn first_step(
        &mut self,
        stages: &[Stage],
        chat: &ChatState,
        at: &Moment,
    ) -> Result<Option<Step>, Reason> {
        stages.iter().find_map(|stage| stage(self, chat, at).transpose()).transpose()
    }

    fn read_step(&mut self, chat: &ChatState, at: &Moment, mut query: Query) -> Result<Step, Reason> {
        let facts = query.facts();
        if facts.is_live && self.service().since_version() > chat.cluster.cluster_version() {
            return Err(Reason::UpgradeUnfinished);
        }
        if facts.audience == Audience::Tools && self.access.sender == Sender::Client {
            return Err(Refusal::Denied.into());
        }
        // A query that needs no session may still show more with one.
        let session = self.proof(chat, at.now);
        self.tell_session(&mut query, session);
        self.tell_flags(&mut query);
        Ok(self.first_step(&FOR_READS, chat, at)?.unwrap_or(Step::Query(query)))
    }
}
