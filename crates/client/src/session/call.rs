//! Requests in flight: when each is retried, and when it is given up.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::Operation;
use papo_protocol::clock::Instant;
use papo_protocol::log::{Index, Name};
use papo_protocol::query::Query;
use papo_protocol::wire::Secret;
use papo_protocol::wire::limits::VIEW_REQUEST_BYTES;
use papo_protocol::wire::reply::{Failure, Reason};
use papo_protocol::wire::request::{Body, Request};

use crate::{RequestId, RequestOutcome, Saved, Service};

/// The least delay before a retry with a password. If many log in at once, hashing takes a while, and each copy of a request would
/// take as long again.
const HASHING: Duration = Duration::from_secs(3);

/// The least delay before the first retry with a chunk. It doubles up to three times, since on a slow line each copy delays the next.
const CHUNK: Duration = Duration::from_secs(2);

/// Identifies a request within its session. All attempts share the id, so the first answer settles the request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CallId(pub u32);

/// Who made the request.
#[derive(Clone, Debug)]
pub(super) enum Purpose {
    /// The application.
    Asked(RequestId, Effect),
    /// The session, to fetch what it missed.
    Sync,
    /// The session, to renew its token.
    Renewal,
}

/// How a request changes the session if it succeeds.
#[derive(Clone, Debug)]
pub(crate) enum Effect {
    None,
    LogIn {
        /// `None` if only the saved token says who this is.
        user: Option<Name>,
        saved: Option<Box<Saved>>,
        password: Option<Secret>,
        invitation: Option<Secret>,
        register: bool,
    },
    SetPassword {
        new: Secret,
        present: Option<Secret>,
    },
    Join(String),
    Leave(String),
    DeleteAccount,
}

impl Effect {
    /// The effect of a request that needs no login data. Only operations that change what the session follows have one.
    pub(crate) fn of(body: &Body) -> Self {
        match body {
            Body::Write(Operation::Join(join)) => Self::Join(join.channel.display().to_owned()),
            Body::Write(Operation::Leave(leave)) => Self::Leave(leave.channel.display().to_owned()),
            Body::Write(Operation::DeleteAccount(_)) => Self::DeleteAccount,
            _ => Self::None,
        }
    }
}

/// A request, from its first attempt to its end.
#[derive(Debug)]
pub(super) struct Call<P = Purpose> {
    pub(super) purpose: P,
    /// The encoded fields. Every attempt sends the same ones, except for `seen`.
    pub(super) request: Request,
    /// The name under which it is answered. A read with two names may be sent under the other one.
    pub(super) service: Service,
    /// The index of its record, if that has arrived before the answer.
    pub(super) stored_at: Option<Index>,
    /// The number of attempts. At most the last one was not sent.
    attempts: u32,
    /// The number of attempts that were repeated for lack of an answer.
    unanswered: u32,
    /// Whether an earlier attempt may still reach the log.
    doubtful: bool,
    /// Whether the last attempt is still unanswered.
    open: bool,
    resend: Instant,
    deadline: Option<Instant>,
    failure: Option<Failure>,
}

impl Call {
    /// Whether the request manages its own credentials, so that the account's session must not replace them.
    pub(super) fn brings_session(&self) -> bool {
        matches!(
            self.purpose,
            Purpose::Asked(_, Effect::LogIn { .. } | Effect::SetPassword { .. } | Effect::DeleteAccount)
        )
    }
}

impl<P> Call<P> {
    /// The bytes to send. Of a request that is too long, a broker needs only enough to refuse it. At megabytes it would drop the
    /// connection instead, with all other requests on it.
    pub(super) fn payload(&self) -> Vec<u8> {
        let mut payload = self.request.encode();
        payload.truncate(VIEW_REQUEST_BYTES + 1);
        payload
    }

    pub(super) fn new(purpose: P, mut request: Request, deadline: Option<Instant>) -> Self {
        let service = request.extras.asked_as.take().unwrap_or_else(|| request.service().without_alias());
        Self {
            purpose,
            request,
            service,
            stored_at: None,
            attempts: 0,
            unanswered: 0,
            doubtful: false,
            open: false,
            resend: Instant::ZERO,
            deadline,
            failure: None,
        }
    }

    /// When it must be sent again or given up.
    pub(super) fn next(&self) -> Instant {
        self.deadline.map_or(self.resend, |end| end.min(self.resend))
    }

    pub(super) fn is_late(&self, now: Instant) -> bool {
        self.deadline.is_some_and(|deadline| deadline <= now)
    }

    /// Whether an attempt before the last one may have reached the log.
    pub(super) const fn is_doubtful(&self) -> bool {
        self.doubtful
    }

    /// Notes that the request is being sent. Returns the number of the attempt, from 1.
    pub(super) fn attempt(&mut self, now: Instant, retry: Duration) -> u32 {
        let hashes = self.request.password.is_some() || self.request.new.is_some();
        self.unanswered += u32::from(self.open);
        let retry = match self.request.body {
            Body::Write(Operation::UploadChunk(_)) | Body::Read(Query::Download(_)) => {
                retry.max(CHUNK * (1 << self.unanswered.min(3)))
            }
            _ if hashes => retry.max(HASHING),
            // Each copy of a read is worked on again, which would keep an overloaded cluster overloaded. One dead broker and one dead
            // servidor cost two attempts, so the delay doubles only after those.
            Body::Read(_) => retry * (1 << self.unanswered.saturating_sub(1).min(2)),
            _ => retry,
        };
        // An unanswered attempt may still arrive.
        self.doubtful |= self.open;
        self.open = true;
        self.attempts += 1;
        self.resend = now + retry;
        self.attempts
    }

    /// Notes that no connection could take the last attempt.
    pub(super) fn was_not_sent(&mut self, now: Instant, pause: Duration) {
        self.open = false;
        self.resend = now + pause;
    }

    /// Notes a failure after which the request is retried.
    pub(super) fn was_turned_away(&mut self, failure: Failure, now: Instant, pause: Duration) {
        self.doubtful |= matches!(failure.reason, Reason::Unknown | Reason::Internal);
        self.open = false;
        self.failure = Some(failure);
        self.resend = now + pause;
    }

    /// The outcome if no further answer arrives.
    pub(super) fn give_up(&self) -> RequestOutcome {
        let service = self.service;
        let explained = |reason, text: &'static str, english: &'static str| {
            Failure::explained(service, reason, text).in_english(english)
        };
        if service.is_write() && (self.doubtful || self.open) {
            RequestOutcome::Unknown(match &self.failure {
                Some(failure) if failure.reason == Reason::Unknown => failure.clone(),
                // A later attempt is unanswered, and may still find room.
                Some(cause) if cause.is_read_only() => {
                    let text = format!("Não se sabe se foi gravado. {}", cause.description);
                    Failure::explained(service, Reason::Unknown, text)
                        .in_english(format!("It is unknown whether it was stored. {cause}"))
                }
                _ => explained(
                    Reason::Unknown,
                    "Sem resposta: não se sabe se foi gravado.",
                    "No answer: it is unknown whether it was stored.",
                ),
            })
        } else {
            RequestOutcome::Failed(match &self.failure {
                Some(failure) => failure.clone(),
                None if self.open || self.doubtful => {
                    explained(Reason::Unavailable, "Sem resposta do servidor.", "No answer from the server.")
                }
                None => explained(
                    Reason::Unavailable,
                    "Sem conexão: o pedido não foi enviado.",
                    "No connection: the request was not sent.",
                ),
            })
        }
    }
}

/// What to do with a request now.
#[derive(Debug)]
pub(super) enum Due {
    Resend(CallId),
    GiveUp(CallId),
}

/// The requests in flight of one session.
#[derive(Debug, Default)]
pub(super) struct Calls {
    last: u32,
    /// Boxed, because even an emptied map keeps room for eleven.
    open: BTreeMap<CallId, Box<Call>>,
}

impl Calls {
    pub(super) fn add(&mut self, call: Call) -> CallId {
        self.last = self.last.wrapping_add(1);
        let id = CallId(self.last);
        self.open.insert(id, Box::new(call));
        id
    }

    pub(super) fn get_mut(&mut self, id: CallId) -> Option<&mut Call> {
        self.open.get_mut(&id).map(Box::as_mut)
    }

    pub(super) fn remove(&mut self, id: CallId) -> Option<Call> {
        self.open.remove(&id).map(|call| *call)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.open.is_empty()
    }

    pub(super) fn len(&self) -> usize {
        self.open.len()
    }

    pub(super) fn any(&self, is: impl FnMut(&Call) -> bool) -> bool {
        self.open.values().map(Box::as_ref).any(is)
    }

    /// Finds the call by the application's request id.
    pub(super) fn by_request(&self, request: &str) -> Option<CallId> {
        self.open.iter().find_map(|(id, call)| match &call.purpose {
            Purpose::Asked(own, _) if own.as_str() == request => Some(*id),
            _ => None,
        })
    }

    /// What is due at `now`, oldest call first.
    pub(super) fn due(&self, now: Instant) -> Vec<Due> {
        let due = self.open.iter().filter_map(|(id, call)| {
            if call.is_late(now) {
                Some(Due::GiveUp(*id))
            } else {
                (call.resend <= now).then_some(Due::Resend(*id))
            }
        });
        due.collect()
    }

    /// The next time at which [`Calls::due`] returns something.
    pub(super) fn next(&self) -> Option<Instant> {
        self.open.values().map(|call| call.next()).min()
    }
}
