//! Requests of clients.
//!
//! [`Request::decode`] reads every byte that clients send. It checks the limits first ([`crate::wire::limits`]), then
//! deserializes, and then checks every name and text ([`crate::wire::check`]).
//!
//! An invalid clock or time never makes a request fail, because these are only hints. An invalid name, text,
//! `request_id` or index does, because these decide what the request does.

mod access;
mod bad;
mod body;
mod decode;
mod encode;
mod extras;

pub use crate::query::PageRange;
pub use access::{Access, Registration, Sender};
pub use bad::{BadRequest, Flaw};
pub use body::{Body, Conversation};
pub use decode::service_of;
pub use extras::RequestExtras;

use crate::clock::{Lamport, WallTime};
use crate::log::{Index, Name};

use crate::wire::{Secret, Service};

/// A valid request, as far as that can be known without the state of the chat.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// The user who sends the request, if it names one. For an import, the author of the imported record.
    pub author: Option<Name>,
    /// The client's id for the request, the same for every retry. If it is `None`, the broker's id is used instead.
    pub request_id: Option<String>,
    /// The highest log index that the client has seen, or 0. The answer must reflect the log at least up to there.
    pub seen: Index,
    /// In an import or a restore, the index up to which the sender has read the log without finding this record.
    pub known: Option<Index>,
    /// The sender's Lamport clock; 0 if it is missing, negative, or not below [`Lamport::LIMIT`].
    pub clock: Lamport,
    /// The sender's time, if it sent a readable one.
    pub timestamp: Option<WallTime>,
    /// The session token that the client received at login. Not checked here.
    pub session: Option<String>,
    /// The password that proves the author's name, or that a new name will have. Not checked here.
    pub password: Option<Secret>,
    /// The new password, in a request that changes it.
    pub new: Option<Secret>,
    /// An invitation. It lets a new user register where registration is not open, or an existing user set a new password. Not checked here.
    pub invitation: Option<Secret>,
    /// A code of the second factor. Not checked here.
    pub code: Option<Secret>,
    /// Whether that code is used up, or the request noted in the audit trail. Only a servidor sets it.
    pub has_had_preliminary_write: bool,
    /// Whether a login may register a new name. If not, people who mistype their name get an error instead of a second account.
    pub register: bool,
    /// What the servidor allows the sender to do.
    pub access: Access,
    /// The number of the author, once the session or the password has proved the name. Only a servidor sets it.
    pub authenticated_user: Option<Index>,
    /// The token that the request creates. Only a servidor sets it.
    pub token: Option<Secret>,
    /// Its further keys.
    pub extras: RequestExtras,
    /// What the request asks for.
    pub body: Body,
}

impl Request {
    /// Returns a request for `body`, without any optional fields.
    pub fn new(body: Body) -> Self {
        Self {
            author: None,
            request_id: None,
            seen: 0,
            known: None,
            clock: Lamport::new(0),
            timestamp: None,
            session: None,
            password: None,
            new: None,
            invitation: None,
            code: None,
            has_had_preliminary_write: false,
            register: true,
            access: Access { sender: Sender::Trusted, registration: Registration::Open, is_gateway: false },
            authenticated_user: None,
            token: None,
            extras: RequestExtras::default(),
            body,
        }
    }

    /// Returns the requested service.
    pub fn service(&self) -> Service {
        self.extras.asked_as.unwrap_or_else(|| self.body.service())
    }
}
