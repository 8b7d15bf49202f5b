//! Writes that a servidor makes for a request, before it goes on with that.

use papo_chat::{ChatState, export_note, programs};
use papo_protocol::log::{Index, Payload, RequestId, Salt, WriteRequest};
use papo_protocol::operation::AuditNote;
use papo_protocol::query::Query;
use papo_protocol::wire::Secret;
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::Body;
use papo_protocol::{AuditAction, Operation, Refusal};

use crate::{Moment, Received, Step};

/// A write that comes first, such as the use of a code, or a note for the audit trail.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PreliminaryWrite {
    pub(crate) author: Option<Index>,
    pub(crate) payload: Payload,
    /// What must be the same, besides the request's id, for another attempt to count as a retry.
    pub(crate) subject: Secret,
    /// The answer to the request once this is written, if it does not go on.
    pub refusal: Option<Refusal>,
}

impl PreliminaryWrite {
    /// A write that follows from the present state. A request may have several, and a retry finds those that are done.
    pub(crate) fn step(
        chat: &ChatState,
        author: Option<Index>,
        operation: Operation,
        refusal: Option<Refusal>,
    ) -> Step {
        let subject = chat.last_applied().to_string().into();
        Step::PreliminaryWrite(Box::new(Self { author, payload: operation.into(), subject, refusal }))
    }
}

impl Received {
    /// Returns the write, under an id that all attempts of this request share. Backups do not hold that id.
    pub fn preliminary_request(
        &self,
        chat: &ChatState,
        preliminary: PreliminaryWrite,
        fallback: &RequestId,
        salt: Salt,
    ) -> WriteRequest {
        let attempt = format!("{} {:?} {:?}", self.service(), self.id(fallback), self.session);
        let id =
            programs::derive_token(chat, "", preliminary.subject.reveal().as_bytes(), attempt.as_bytes());
        // An authenticated sign-on would connect its identity again, if that was disconnected meanwhile.
        let is_sign_on = matches!(preliminary.payload.operation(), Some(Operation::SingleSignOn(_)));
        WriteRequest {
            author: preliminary.author.map(|user| chat.accounts.account_name(user)),
            authenticated_user: preliminary.author.filter(|_| !is_sign_on),
            request_id: RequestId::Operator(id.unwrap_or_default()),
            payload: preliminary.payload,
            lamport: self.clock,
            salt,
        }
    }

    /// Returns the note that must be logged before an export in another format begins. Unlike a backup, that can wait.
    pub(crate) fn before_takeout(&mut self, chat: &ChatState, _: &Moment) -> Result<Option<Step>, Reason> {
        let Body::Read(Query::Takeout(takeout)) = &self.body else { return Ok(None) };
        let Some(note) = export_note(takeout, chat).filter(|_| !self.has_had_preliminary_write) else {
            return Ok(None);
        };
        // A read is not refused for reusing a request id, so an export with other limits needs a note of its own.
        let subject = format!("{note:?}").into();
        let preliminary =
            PreliminaryWrite { author: None, payload: Operation::from(note).into(), subject, refusal: None };
        Ok(Some(Step::PreliminaryWrite(Box::new(preliminary))))
    }

    /// Returns the note, if the request is an act that writes nothing else. Imports and checks read the log as an export does,
    /// but give no request id.
    pub fn audit_note(&self, chat: &ChatState, random: u64) -> Option<PreliminaryWrite> {
        let (action, user, subject) = match &self.body {
            _ if self.has_had_preliminary_write => return None,
            // Each attempt makes another invitation.
            Body::Invitation { user, is_admin: false } => (AuditAction::Invitation, user.clone(), random),
            Body::Invitation { user, is_admin: true } => (AuditAction::AdminInvitation, user.clone(), random),
            Body::Read(Query::MakeSetupLink(_)) => (AuditAction::AdminInvitation, None, random),
            Body::Export { after: 0, .. } if self.request_id.is_some() => (AuditAction::Export, None, 0),
            _ => return None,
        };
        // The log has no place for a name that nobody has.
        let user = user.filter(|user| chat.accounts.user(user).is_some());
        let note = Operation::from(AuditNote { action, user: user.map(Into::into) });
        Some(PreliminaryWrite {
            author: self.authenticated_user,
            payload: note.into(),
            subject: subject.to_string().into(),
            refusal: None,
        })
    }
}
