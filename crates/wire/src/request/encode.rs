use papo_core::chat::operation::Fields;
use papo_core::chat::{Reservation, RestoreStep};
use papo_core::clock::{Lamport, WallTime};
use serde::Serialize;

use super::{Body, Conversation, Request};
use crate::Secret;
use crate::codec::{self, Stamps};
use crate::record::Author;

/// All fields that a request of ours may have, including those of its operation.
#[derive(Default, Serialize)]
struct Data<'a> {
    #[serde(flatten, skip_serializing_if = "Option::is_none")]
    author: Option<Author<'a>>,
    #[serde(flatten, skip_serializing_if = "Option::is_none")]
    operation: Option<Fields<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    record: Option<Record<'a>>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    authenticated: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    reserve: Option<&'a str>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    locked: bool,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    again: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    channel: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    with: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    since: Option<u64>,
    #[serde(with = "codec::time", skip_serializing_if = "Option::is_none")]
    at: Option<WallTime>,
    #[serde(skip_serializing_if = "Option::is_none")]
    after: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    before: Option<u64>,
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
    register: Option<bool>,
    #[serde(rename = "for", skip_serializing_if = "Option::is_none")]
    guest: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    admin: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    seen: Option<u64>,
    #[serde(with = "codec::time", skip_serializing_if = "Option::is_none")]
    timestamp: Option<WallTime>,
    clock: Lamport,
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
        codec::to_vec(&Message { service: self.service().as_str(), data: self.data() })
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
            register: (!self.register).then_some(false),
            seen: (self.seen > 0).then_some(self.seen),
            timestamp: self.timestamp,
            clock: self.clock,
            ..Data::default()
        };
        match &self.body {
            Body::Users | Body::Channels | Body::Status | Body::Features => data,
            Body::About { channel } => Data { channel: Some(&channel.display), ..data },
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
                let (service, fields) = (operation.wire_name(), operation.fields());
                let stamps = Stamps::new(*time, *clock);
                let by = author.map(|author| Author::of(operation, author));
                let record = Record { service, author: by, fields, stamps };
                Data { author: None, record: Some(record), authenticated, ..data }
            }
            Body::History { conversation, page, limit } => {
                let (channel, with) = match conversation {
                    Conversation::Channel(channel) => (Some(channel.display.as_str()), None),
                    Conversation::With(user) => (None, Some(user.display.as_str())),
                    Conversation::Inbox => (None, None),
                };
                let (after, before) = page.bounds();
                Data { channel, with, after, before, limit: Some(*limit), ..data }
            }
            Body::Sync { since, at, limit } => {
                Data { since: Some(*since), at: *at, limit: Some(*limit), ..data }
            }
            Body::Invitation { user, is_admin } => {
                let guest = user.as_ref().map(|name| name.display.as_str());
                Data { guest, admin: Some(*is_admin), ..data }
            }
            Body::Export { after, limit } => Data { after: Some(*after), limit: Some(*limit), ..data },
        }
    }
}
