use serde::Deserialize;

use super::{BadRequest, Body, Flaw, Request, RequestExtras};
use crate::codec::{FieldError, Map};
use crate::log::{Index, Name, NameKind};
use crate::operation::Requester;
use crate::query::{Audience, BadKey, Limit, Query};
use crate::wire::check::{self, Origin};
use crate::wire::limits::{Limits, PASSWORD_BYTES, SESSION_BYTES};
use crate::wire::message::{BadMessage, Opened, Stamps};
use crate::wire::record::Authors;
use crate::wire::{Secret, Service, text};
use crate::{Operation, Reservation, RestoreStep};

impl Request {
    /// Decodes a client's payload.
    ///
    /// # Errors
    /// Returns what is wrong with the payload, and the requested service if that can be read.
    pub fn decode(payload: &[u8]) -> Result<Self, BadRequest> {
        let (service, opened) = open(payload)?;
        read(service, &opened).map_err(|flaw| BadRequest { service: Some(service), flaw })
    }
}

/// Returns the service that a payload asks for, without reading the rest. A broker needs only this to refuse a request.
///
/// # Errors
/// Returns an error if the payload exceeds a limit, is not a request, or asks for an unknown service.
pub fn service_of(payload: &[u8]) -> Result<Service, BadRequest> {
    open(payload).map(|(service, _)| service)
}

fn open(payload: &[u8]) -> Result<(Service, Opened<'_>), BadRequest> {
    let nameless = |error: BadMessage| BadRequest { service: None, flaw: error.into() };
    if payload.len() > Limits::REQUEST.bytes
        && let Ok(opened) = Opened::open(payload, &Limits::VIEW)
        && let Some(service) = Service::parse(opened.service)
    {
        let is_chunk =
            matches!(service, Service::CHUNK | Service::RESTORE) && payload.len() <= Limits::CHUNK.bytes;
        if is_chunk || service.carries_view() {
            return Ok((service, opened));
        }
    }
    let opened = Opened::open(payload, &Limits::REQUEST).map_err(nameless)?;
    match Service::parse(opened.service) {
        Some(service) => Ok((service, opened)),
        None => opened.unknown().map_err(nameless),
    }
}

/// The optional fields of every request.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Common {
    request_id: Option<String>,
    session: Option<String>,
    password: Option<Secret>,
    new: Option<Secret>,
    invitation: Option<Secret>,
    register: Option<bool>,
    seen: Index,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Confirmation {
    code: Option<Secret>,
}

/// What the sender of an import or a restore says about itself.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Importer {
    known: Option<Index>,
}

fn read(service: Service, opened: &Opened<'_>) -> Result<Request, Flaw> {
    let common: Common = opened.read()?;
    let stamps = opened.stamps();
    if common.request_id.as_deref().is_some_and(|id| !text::is_request_id(id)) {
        return Err(Flaw::RequestId);
    }
    if common.session.as_ref().is_some_and(|session| session.len() > SESSION_BYTES) {
        return Err(Flaw::Session);
    }
    let secrets = [&common.password, &common.new, &common.invitation];
    if secrets.into_iter().flatten().any(|it| !(1..=PASSWORD_BYTES).contains(&it.reveal().len())) {
        return Err(Flaw::Password);
    }
    let (author, body) = match service {
        Service::IMPORT | Service::RESTORE if common.request_id.is_none() => {
            return Err(missing("request_id"));
        }
        Service::IMPORT => {
            let (author, operation, stamps) = import(opened, Origin::Elsewhere)?;
            (author, Body::Import { operation, time: stamps.time(), clock: stamps.clock })
        }
        Service::RESTORE => restore(opened)?,
        service => {
            let body = body(service, opened)?;
            if matches!(body, Body::Write(Operation::SetPassword(_))) && common.new.is_none() {
                return Err(missing("new"));
            }
            (author(&body, opened.read()?, common.session.is_some())?, body)
        }
    };
    let is_import = matches!(service, Service::IMPORT | Service::RESTORE);
    let known = if is_import { opened.read::<Importer>()?.known } else { None };
    // Other requests have always ignored this key, whatever its type.
    let code = if service.takes_a_code() { opened.read::<Confirmation>()?.code } else { None };
    Ok(Request {
        code: code.filter(|code| !code.reveal().is_empty()),
        author,
        known,
        request_id: common.request_id,
        seen: common.seen,
        clock: stamps.clock,
        timestamp: stamps.timestamp,
        session: common.session,
        password: common.password,
        new: common.new,
        invitation: common.invitation,
        register: common.register.unwrap_or(true),
        extras: RequestExtras::read(service, opened, &body)?,
        ..Request::new(body)
    })
}

fn missing(field: &str) -> Flaw {
    FieldError::Missing(field.to_owned()).into()
}

/// Returns the author of a request. It may be missing only if the request needs none, or if its session identifies the author.
fn author(body: &Body, said: Authors<'_>, has_session: bool) -> Result<Option<Name>, Flaw> {
    let operation = match body {
        Body::Write(operation) => Some(operation),
        _ => None,
    };
    let said = said.of(operation);
    let needed = match body {
        Body::Write(operation)
            if operation.facts().requester == Requester::Anybody
                || operation.facts().requester.may_be_operator() =>
        {
            None
        }
        Body::Write(operation) => Some(operation.facts().author_key),
        // Other reads are refused for the missing session instead.
        Body::Read(query) if matches!(query, Query::History(_) | Query::Sync(_)) => {
            (query.facts().audience == Audience::Authenticated).then_some("user")
        }
        _ => None,
    };
    match (said, needed) {
        (None, Some(key)) if !has_session => Err(missing(key)),
        (None, _) => Ok(None),
        // A write may be the first use of a name, so the rules for new names apply.
        (Some(name), _) if matches!(body, Body::Write(_)) => Ok(Some(check::takes(NameKind::User, name)?)),
        (Some(name), _) => Ok(Some(check::refers(NameKind::User, name)?)),
    }
}

fn body(service: Service, opened: &Opened<'_>) -> Result<Body, Flaw> {
    Ok(match service {
        Service::FEATURES => Body::Features,
        Service::STATUS => Body::Status,
        Service::INVITATION => {
            let Invitation { guest, admin } = opened.read()?;
            let user = guest.map(|user| check::takes(NameKind::User, user)).transpose()?;
            Body::Invitation { user, is_admin: admin }
        }
        Service::EXPORT => {
            let Export { after, limit } = opened.read()?;
            Body::Export { after, limit: limit.get() }
        }
        service => listed(service, opened.data()?)?,
    })
}

/// Reads a query or an operation.
fn listed(service: Service, fields: &Map<'_>) -> Result<Body, Flaw> {
    let Some(mut query) = Query::decode(service.as_str(), fields).map_err(FieldError::from)? else {
        return Ok(Body::Write(read_operation(service.as_str(), fields, Origin::Here)?));
    };
    query.handler().check().map_err(|bad| match bad {
        BadKey::Missing(key) => FieldError::Missing(key.to_owned()),
        BadKey::Range(key) => FieldError::Range(key.to_owned()),
    })?;
    check::query(&mut query)?;
    Ok(Body::Read(query))
}

fn read_operation(service: &str, fields: &Map<'_>, origin: Origin) -> Result<Operation, Flaw> {
    let unknown = || FieldError::Range("service".to_owned());
    let mut operation = Operation::decode(service, fields).map_err(FieldError::from)?.ok_or_else(unknown)?;
    check::operation(&mut operation, origin)?;
    Ok(operation)
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Invitation<'a> {
    #[serde(rename = "for")]
    guest: Option<&'a str>,
    admin: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Export {
    after: Index,
    limit: Limit,
}

/// Reads a step of a restore, and its author.
fn restore(opened: &Opened<'_>) -> Result<(Option<Name>, Body), Flaw> {
    #[derive(Default, Deserialize)]
    #[serde(default)]
    struct Restore<'a> {
        reserve: Option<&'a str>,
        locked: bool,
        again: bool,
        authenticated: bool,
        tracked: bool,
    }
    let Restore { reserve, locked, again, authenticated: is_authenticated, tracked: is_tracked } =
        opened.read()?;
    if let Some(name) = reserve {
        let reservation = match (locked, again) {
            (false, _) => Reservation::Open,
            (true, false) => Reservation::Locked,
            (true, true) => Reservation::LockedAgain,
        };
        return Ok((
            Some(check::takes(NameKind::User, name)?),
            Body::Restore(RestoreStep::Reserve(reservation)),
        ));
    }
    let (author, operation, stamps) = import(opened, Origin::Backup)?;
    let (time, clock) = (stamps.time(), stamps.clock);
    Ok((author, Body::Restore(RestoreStep::Record { operation, time, clock, is_authenticated, is_tracked })))
}

/// Reads an imported record: its author and its operation.
fn import(opened: &Opened<'_>, origin: Origin) -> Result<(Option<Name>, Operation, Stamps), Flaw> {
    let record = opened.data()?.get("record").ok_or_else(|| missing("record"))?;
    let fields = &record.map().map_err(|_| FieldError::Type("record".to_owned()))?;
    let service = imported_service(fields)?;
    let mut operation = read_operation(service, fields, origin)?;
    if origin == Origin::Elsewhere && !operation.handler_mut().references_mut().is_empty() {
        // It refers to an entry of another log.
        return Err(FieldError::Range("service".to_owned()).into());
    }
    let author = fields.read::<Authors<'_>>()?.of(Some(&operation));
    let author = author.map(|name| match name {
        // Deleted users keep this reserved name, so that no one can log in under it and read their private messages.
        Name::DELETED_USER => check::refers(NameKind::User, name),
        name => check::takes(NameKind::User, name),
    });
    let author = author.transpose()?;
    // The pictures of imported emoji belong to nobody.
    if author.is_none()
        && !(origin == Origin::Backup && operation.is_upload())
        && (matches!(
            operation.facts().requester,
            Requester::Named | Requester::Authenticated | Requester::Gateway
        ) || origin == Origin::Elsewhere && operation.is_new_for_operators())
    {
        return Err(missing(operation.facts().author_key));
    }
    Ok((author, operation, fields.read()?))
}

/// Reads the service of an imported record, from `service` or else from `kind`, as release 3e71388 exported it.
fn imported_service<'a>(record: &Map<'a>) -> Result<&'a str, FieldError> {
    #[derive(Deserialize)]
    struct Named<'a> {
        service: &'a str,
    }
    #[derive(Deserialize)]
    struct Kind<'a> {
        kind: &'a str,
    }
    if record.get("service").is_some() || record.get("kind").is_none() {
        return record.read().map(|Named { service }| service);
    }
    record.read().map(|Kind { kind }| if kind == "user" { "login" } else { kind })
}
