//! Requests that only an operator may make. They go to a servidor directly, which requires an operator's key.

use std::time::{Duration, Instant};

use papo_protocol::log::Index;
use papo_protocol::operation::OperationReply;
use papo_protocol::query::{Query, QueryReply};
use papo_protocol::wire::check::{self, BadPart, Origin};
use papo_protocol::wire::limits::NAME_LETTERS;
use papo_protocol::wire::reply::{Answer, NameHolder, Reason};
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::wire::{Secret, Service};
use papo_protocol::{OLDEST_SERVED_VERSION, Operation, Refusal};
use papo_service::{Failure, LocalChat};
use papo_transport::{HostPort, ZmqContext};
use uuid::Uuid;

use crate::ask::Client;
use crate::members::nearby;

/// Timeout for an answer from the servidores.
pub(crate) const PATIENCE: Duration = Duration::from_secs(15);
/// The time between two questions to a chat that is being founded.
const FOUNDING_PAUSE: Duration = Duration::from_millis(100);

#[derive(Clone, clap::Args)]
pub(crate) struct Servidores {
    /// Servidores to ask, in turn; every address of each name is used [default: those on this machine that listen on
    /// 5570, or on the ports of `papo local`]
    #[arg(long, value_name = "HOST:PORT,...", value_delimiter = ',', global = true)]
    from: Vec<HostPort>,
    #[command(flatten)]
    local: LocalChat,
}

impl Servidores {
    /// The servidores that were given, or else those on this machine.
    pub(crate) fn addresses(self) -> Vec<HostPort> {
        if self.from.is_empty() { nearby(&self.local) } else { self.from }
    }
}

/// Sends an operator's requests, each of which sees the ones before it.
pub(crate) struct Operator {
    client: Client,
    seen: Index,
}

impl Operator {
    pub(crate) fn new(context: &ZmqContext, servidores: Servidores) -> Result<Self, Failure> {
        Self::at(context, &servidores.addresses())
    }

    pub(crate) fn at(context: &ZmqContext, addresses: &[HostPort]) -> Result<Self, Failure> {
        Ok(Self { client: Client::new(context, addresses, PATIENCE)?, seen: 0 })
    }

    /// The highest index in its replies.
    pub(crate) const fn seen(&self) -> Index {
        self.seen
    }

    /// Lets its next requests see the chat up to that index.
    pub(crate) fn see(&mut self, index: Index) {
        self.seen = self.seen.max(index);
    }

    /// Returns the answer, or the chat's refusal. Other failures are errors.
    pub(crate) fn send(&mut self, body: Body) -> Result<Result<Answer, Refusal>, Failure> {
        self.send_with_token(body, None)
    }

    /// The same, where an operation that creates a token takes this one.
    pub(crate) fn send_with_token(
        &mut self,
        body: Body,
        token: Option<Secret>,
    ) -> Result<Result<Answer, Refusal>, Failure> {
        let random = || body.service().is_write().then(|| Uuid::new_v4().simple().to_string());
        // The token is derived from `new`, so that a retry gets the same one.
        let (request_id, new) = (random(), token.or_else(|| random().map(Into::into)));
        let request = Request { request_id, new, seen: self.seen, ..Request::new(body) };
        let reply = self.client.reply(&request)?;
        self.see(reply.index);
        match reply.answer {
            Ok(answer) => Ok(Ok(answer)),
            Err(failure) => match (failure.reason, failure.taken_by) {
                (_, Some(holder)) => Err(name_taken(&request.body, holder)),
                (Reason::Refused(refusal), None) => Ok(Err(refusal)),
                (Reason::UnknownService | Reason::UpgradeUnfinished, None) => Err(unfinished()),
                _ => Err(Failure::failed(failure)),
            },
        }
    }

    /// Returns the reply to a query, or the chat's refusal.
    pub(crate) fn read(&mut self, query: impl Into<Query>) -> Result<Result<QueryReply, Refusal>, Failure> {
        let mut query = query.into();
        check::query(&mut query).map_err(|bad| Failure::usage(bad.to_string()))?;
        match self.send(Body::Read(query))? {
            Ok(Answer::Read(reply)) => Ok(Ok(reply)),
            Ok(_) => Err(unexpected()),
            Err(refusal) => Ok(Err(refusal)),
        }
    }

    /// Returns the reply to a query whose refusal needs no explanation.
    pub(crate) fn get(&mut self, query: impl Into<Query>) -> Result<QueryReply, Failure> {
        let query = query.into();
        let service = Service::of_query(&query);
        // New servidores answer reads before the upgrade is finished, about rules that do not apply yet.
        if service.since_version() > OLDEST_SERVED_VERSION && !self.offers(service.as_str())? {
            return Err(unfinished());
        }
        self.read(query)?.map_err(|refusal| Failure::failed(refusal.english()))
    }

    /// Whether the chat has this service at its present cluster version.
    pub(crate) fn offers(&mut self, service: &str) -> Result<bool, Failure> {
        let deadline = Instant::now() + PATIENCE;
        loop {
            let Ok(Answer::Features(features)) = self.send(Body::Features)? else { return Ok(false) };
            // A servidor that has just started has no version until it has applied the first entry.
            if features.cluster_version > 0 {
                return Ok(features.offers(service));
            }
            if Instant::now() > deadline {
                return Err(Failure::failed("the chat has not begun yet: see `papo status`"));
            }
            std::thread::sleep(FOUNDING_PAUSE);
        }
    }

    /// Sends an operation for a channel. People type the `#` that is shown before every channel, but a name may also begin
    /// with one.
    pub(crate) fn write_in<O: Into<Operation>>(
        &mut self,
        channel: &str,
        operation: impl Fn(&str) -> O,
    ) -> Result<Result<Answer, Refusal>, Failure> {
        let answer = self.send(Body::Write(checked(operation(channel))?))?;
        match channel.strip_prefix('#').filter(|bare| !bare.is_empty()) {
            Some(bare) if answer == Err(Refusal::NoSuchChannel) => {
                self.send(Body::Write(checked(operation(bare))?))
            }
            _ => Ok(answer),
        }
    }

    pub(crate) fn write(
        &mut self,
        operation: Operation,
        explain: impl FnOnce(Refusal) -> Option<String>,
    ) -> Result<OperationReply, Failure> {
        done(self.send(Body::Write(operation))?, explain)
    }
}

/// The result of an operation. `explain` gives a refusal a better sentence than the general one, if it has one.
pub(crate) fn done(
    answer: Result<Answer, Refusal>,
    explain: impl FnOnce(Refusal) -> Option<String>,
) -> Result<OperationReply, Failure> {
    match answer {
        Ok(Answer::Done(_, done)) => Ok(done),
        Ok(_) => Err(unexpected()),
        Err(refusal) => {
            Err(Failure::failed(explain(refusal).unwrap_or_else(|| refusal.english().to_owned())))
        }
    }
}

/// Explains a refusal about the account with this name.
pub(crate) fn about_account(name: &str, refusal: Refusal) -> String {
    match refusal {
        Refusal::NoSuchUser => format!("there is no account {name}; `papo people` lists them"),
        _ => refusal.english().to_owned(),
    }
}

/// The word that JSON has for a variant of an enum.
pub(crate) fn word(variant: impl serde::Serialize) -> String {
    serde_json::json!(variant).as_str().unwrap_or_default().to_owned()
}

fn name_taken(body: &Body, holder: NameHolder) -> Failure {
    let name = body.wanted_name().map(|(_, name)| name.display).unwrap_or_default();
    let advice = match (body, holder) {
        (Body::Write(Operation::CreateBot(_)), NameHolder::Bot) => {
            ". `papo token` creates another token for it"
        }
        _ => "",
    };
    Failure::failed(format!("the name {name} is taken by {}{advice}", holder.english()))
}

pub(crate) fn unfinished() -> Failure {
    Failure::failed("this works once the upgrade is finished: see `papo upgrade`")
}

pub(crate) fn unexpected() -> Failure {
    Failure::failed("unexpected answer from the servidor")
}

/// Refuses invalid names here, since a servidor explains them only in Portuguese.
pub(crate) fn checked(operation: impl Into<Operation>) -> Result<Operation, Failure> {
    let mut operation = operation.into();
    match check::operation(&mut operation, Origin::Here) {
        Ok(()) => Ok(operation),
        Err(BadPart::Key(_)) => {
            Err(Failure::usage(format!("a label is one line of 1 to {NAME_LETTERS} letters")))
        }
        Err(bad) => Err(Failure::usage(bad.to_string())),
    }
}
