//! Audit events: logins with a password, and decisions about people and channels. They are logged under the target `audit`, with
//! names, but without any text that people wrote. Unlike the audit trail, they include refusals.
//!
//! Requests without a valid session and rate-limited ones are left out: they cost their sender nothing, and could flood the log.

use papo_protocol::consequences::AuditDetails;
use papo_protocol::log::NameKind;
use papo_protocol::operation::Field;
use papo_protocol::query::{Query, TakeoutPart};
use papo_protocol::wire::admin::AdminRequest;
use papo_protocol::wire::reply::{Answer, Failure, Reason};
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{Operation, RestoreStep};

use crate::bugs::contain;

/// What a request is about, and what it decides.
#[derive(Default)]
struct Object {
    whom: Option<String>,
    channel: Option<String>,
    /// A message, a token, a hook or an invitation link.
    id: Option<u64>,
    admin: Option<bool>,
    remove: Option<bool>,
    days: Option<u32>,
    until: Option<String>,
    place: Option<String>,
}

impl Object {
    /// `None` if the request is no audit event.
    fn of(request: &Request) -> Option<Self> {
        let plain = Self::default();
        match &request.body {
            Body::Write(Operation::Login(_)) => request.password.is_some().then_some(plain),
            Body::Write(operation) => Some(Self::of_operation(operation)?.with_names(operation)),
            Body::Invitation { user, is_admin } => Some(Self {
                whom: user.as_ref().map(|user| user.display.clone()),
                admin: Some(*is_admin),
                ..plain
            }),
            Body::Read(Query::Takeout(takeout)) if takeout.part == TakeoutPart::Start => {
                Some(plain.with_names(&takeout.export.clone().into()))
            }
            // Pages after the first belong to the same export. An import has a line for each account and channel.
            Body::Export { after: 0, .. }
            | Body::Restore(RestoreStep::Reserve(_))
            | Body::Import { operation: Operation::Login(_), .. } => Some(plain),
            body => body
                .operation()
                .filter(|it| matches!(it, Operation::CreateChannel(_)))
                .map(|it| plain.with_names(it)),
        }
    }

    fn of_operation(operation: &Operation) -> Option<Self> {
        let AuditDetails { revoked, message, admin, remove, days, until, place, .. } =
            operation.handler().audit_details();
        operation.facts().is_logged.then(|| Self {
            id: revoked.or(message),
            admin,
            remove,
            days,
            until,
            place,
            ..Self::default()
        })
    }

    fn with_names(mut self, operation: &Operation) -> Self {
        for (kind, name) in operation.clone().fields_mut().into_iter().filter_map(Field::into_name) {
            match if kind == NameKind::User { &mut self.whom } else { &mut self.channel } {
                Some(names) => names.extend([", ", name.display()]),
                first @ None => *first = Some(name.display().to_owned()),
            }
        }
        self
    }
}

/// Logs a request if it is an audit event.
pub(super) fn tell(request: &Request, answer: &Result<Answer, Failure>) {
    let object = contain("audit", request.service(), || Object::of(request));
    let Ok(Some(Object { whom, channel, id, admin, remove, days, until, place })) = object else {
        return;
    };
    let (outcome, reason, id) = match answer {
        Ok(Answer::Done(_, done)) => ("done", None, id.or(done.id)),
        Ok(_) => ("done", None, id),
        Err(Failure { reason: reason @ (Reason::WrongPassword | Reason::Refused(_)), .. }) => {
            ("refused", Some(reason.as_str()), id)
        }
        Err(_) => return,
    };
    let (service, sender) = (request.service().as_str(), request.access.sender);
    let user = request.author.as_ref().map_or("", |author| &author.display);
    tracing::info!(target: "audit", service, user, ?sender, reason, whom, channel, id, admin, remove, days, until, place, "{outcome}");
}

/// Logs what an operator asks for, unless it changes nothing.
pub(super) fn tell_of_operator(request: &AdminRequest) {
    let (service, sender) = (request.service(), papo_protocol::wire::request::Sender::Operator);
    match request {
        AdminRequest::Members => {}
        AdminRequest::FinishUpgrade => tracing::info!(target: "audit", service, ?sender, "asked"),
        AdminRequest::Change { change, .. } => {
            tracing::info!(target: "audit", service, ?sender, object = change.to_string(), "asked");
        }
    }
}
