use serde::Serialize;

use super::{Body, Request, RequestExtras};
use crate::clock::{Lamport, WallTime};
use crate::codec::encode_named;
use crate::operation::Fields;
use crate::query::Query;
use crate::wire::Secret;
use crate::wire::message::{self, Stamps};
use crate::wire::record::Author;
use crate::{Reservation, RestoreStep};

/// All fields that a request of ours may have, including those of its operation.
#[derive(Default, Serialize)]
struct Data<'a> {
    #[serde(flatten, skip_serializing_if = "Option::is_none")]
    author: Option<Author<'a>>,
    #[serde(flatten, skip_serializing_if = "Option::is_none")]
    operation: Option<Fields<'a>>,
    #[serde(flatten, skip_serializing_if = "Option::is_none")]
    query: Option<&'a Query>,
    #[serde(skip_serializing_if = "Option::is_none")]
    record: Option<Record<'a>>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    authenticated: bool,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    tracked: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    reserve: Option<&'a str>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    locked: bool,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    again: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    after: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    limit: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    request_id: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    session: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    password: Option<&'a Secret>,
    #[serde(skip_serializing_if = "Option::is_none")]
    new: Option<&'a Secret>,
    #[serde(skip_serializing_if = "Option::is_none")]
    invitation: Option<&'a Secret>,
    #[serde(skip_serializing_if = "Option::is_none")]
    code: Option<&'a Secret>,
    #[serde(skip_serializing_if = "Option::is_none")]
    register: Option<bool>,
    #[serde(rename = "for", skip_serializing_if = "Option::is_none")]
    guest: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    admin: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    seen: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    known: Option<u64>,
    #[serde(with = "message::time", skip_serializing_if = "Option::is_none")]
    timestamp: Option<WallTime>,
    clock: Lamport,
    #[serde(flatten)]
    extras: RequestExtras,
}

/// The imported record.
#[derive(Serialize)]
struct Record<'a> {
    service: &'static str,
    #[serde(flatten)]
    author: Option<Author<'a>>,
    #[serde(flatten)]
    fields: Fields<'a>,
    #[serde(flatten)]
    stamps: Stamps,
}

impl Request {
    /// Encodes the request, as our own clients send it.
    pub fn encode(&self) -> Vec<u8> {
        #[derive(Serialize)]
        struct Message<'a> {
            service: &'static str,
            data: Data<'a>,
        }
        encode_named(&Message { service: self.service().as_str(), data: self.data() })
    }

    fn data(&self) -> Data<'_> {
        let author = self.author.as_ref().map(|name| name.display.as_str());
        let data = Data {
            author: author.map(Author::User),
            request_id: self.request_id.as_deref(),
            session: self.session.as_deref(),
            password: self.password.as_ref(),
            new: self.new.as_ref(),
            invitation: self.invitation.as_ref(),
            code: self.code.as_ref(),
            register: (!self.register).then_some(false),
            seen: (self.seen > 0).then_some(self.seen),
            known: self.known,
            timestamp: self.timestamp,
            clock: self.clock,
            extras: self.extras,
            ..Data::default()
        };
        match &self.body {
            Body::Status | Body::Features => data,
            Body::Read(query) => Data { query: Some(query), ..data },
            Body::Write(operation) => {
                let author = author.map(|author| Author::of(operation, author));
                Data { author, operation: Some(operation.fields()), ..data }
            }
            Body::Restore(RestoreStep::Reserve(reservation)) => {
                let (locked, again) =
                    (*reservation != Reservation::Open, *reservation == Reservation::LockedAgain);
                Data { author: None, reserve: author, locked, again, ..data }
            }
            Body::Import { operation, time, clock }
            | Body::Restore(RestoreStep::Record { operation, time, clock, .. }) => {
                let authenticated =
                    matches!(self.body, Body::Restore(RestoreStep::Record { is_authenticated: true, .. }));
                let tracked =
                    matches!(self.body, Body::Restore(RestoreStep::Record { is_tracked: true, .. }));
                let (service, fields) = (operation.wire_name(), operation.fields());
                let stamps = Stamps::new(*time, *clock);
                let by = author.map(|author| Author::of(operation, author));
                let record = Record { service, author: by, fields, stamps };
                Data { author: None, record: Some(record), authenticated, tracked, ..data }
            }
            Body::Invitation { user, is_admin } => {
                let guest = user.as_ref().map(|name| name.display.as_str());
                Data { guest, admin: Some(*is_admin), ..data }
            }
            Body::Export { after, limit } => Data { after: Some(*after), limit: Some(*limit), ..data },
        }
    }
}
