//! A record on its way into the chat, and the requests that carry it.

use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{Index, Name, NameKind};
use papo_protocol::operation::{CreateChannel, Login};
use papo_protocol::wire::reply::Failure as Refused;
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{Operation, Reservation, RestoreStep};
use papo_service::Failure;

use crate::backup::downloads::files_in;
use crate::chat::Chat;
use crate::id::Id;
use crate::input::files::SourceLocation;

/// A record that is ready to import.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Import {
    pub(crate) author: Option<Name>,
    pub(crate) operation: Operation,
    pub(crate) time: WallTime,
    pub(crate) clock: Lamport,
}

impl Import {
    /// Whether it is neither a message nor about one, and so may decide what records of other conversations do.
    pub(crate) fn changes_state(&self) -> bool {
        self.operation.text().is_none() && self.operation.handler().target_entry().is_none()
    }

    pub(crate) fn has_files(&self) -> bool {
        !files_in(&self.operation).is_empty()
    }

    pub(crate) fn request(self, id: String) -> Request {
        let Self { author, operation, time, clock } = self;
        let body = Body::Import { operation, time, clock };
        Request { author, request_id: Some(id), ..Request::new(body) }
    }
}

/// Creates a user or channel that no file lists. The time is unknown.
pub(crate) fn introduction(kind: NameKind, name: Name) -> Import {
    let (author, operation) = match kind {
        NameKind::User => (Some(name), Login::default().into()),
        NameKind::Channel => (None, CreateChannel { private: false, channel: name.into() }.into()),
    };
    Import { author, operation, time: WallTime::UNIX_EPOCH, clock: Lamport::default() }
}

/// What the restore needs to know about a record besides its content.
#[derive(Debug, Default)]
pub(crate) struct Original {
    /// Its index in the backup; 0 if the restore has added it.
    pub(crate) index: Index,
    /// Whether the summary counts it. A record of an edited backup may have no index either.
    pub(crate) is_counted: bool,
    pub(crate) is_authenticated: bool,
    pub(crate) is_tracked: bool,
    /// The index here at which its channel was last deleted, or another number that gives it a new request id.
    pub(crate) deletion: Option<Index>,
}

impl Original {
    pub(crate) fn authenticated() -> Self {
        Self { is_authenticated: true, ..Self::default() }
    }
}

/// A record to be sent.
#[derive(Debug)]
pub(crate) struct Waiting {
    pub(crate) place: SourceLocation,
    pub(crate) id: Id,
    pub(crate) import: Import,
    pub(crate) original: Original,
}

pub(crate) fn request(import: &Import, id: Id, original: &Original) -> Request {
    let Original { is_authenticated, is_tracked, .. } = *original;
    let Import { author, operation, time, clock } = import.clone();
    let body = Body::Restore(RestoreStep::Record { operation, time, clock, is_authenticated, is_tracked });
    Request { author, request_id: Some(id.request_id(original.deletion)), ..Request::new(body) }
}

/// The request that keeps a name for its owner.
pub(crate) fn reservation_of(name: &Name, reservation: Reservation) -> Request {
    let body = Body::Restore(RestoreStep::Reserve(reservation));
    // A remembered answer would hide that somebody has registered the name since.
    let request_id = Some(uuid::Uuid::new_v4().to_string());
    Request { author: Some(name.clone()), request_id, ..Request::new(body) }
}

/// Sends a step of an upload in the name of the file's owner.
pub(crate) fn send_upload(
    chat: &mut dyn Chat,
    operation: Operation,
    author: Option<&Name>,
    clock: Lamport,
) -> Result<Result<Index, Refused>, Failure> {
    // An upload of long ago would expire at once.
    let import = Import { operation, author: author.cloned(), time: papo_service::wall_time(), clock };
    let original = Original::authenticated();
    // A remembered answer would hide that the upload has expired, or that there is room now.
    let request_id = Some(uuid::Uuid::new_v4().to_string());
    let reply = chat.reply(Request { request_id, ..request(&import, Id::of(&()), &original) })?;
    Ok(reply.answer.map(|_| reply.index))
}
