//! The other person of a private conversation, whose account may be deleted.
//!
//! The conversation outlives that account, but the name is erased. So clients call it by a [handle](Name::deleted_handle),
//! and writes by the id.
//!
//! A private conversation has no id besides those of its two people. The stored entries of all releases name the recipient, so the code
//! would have to handle those even if conversations had ids.

use papo_protocol::Record;
use papo_protocol::log::{Entry, Index, Name, NameRef};
use papo_protocol::operation::Operation;

use crate::accounts::credentials::AccountState;
use crate::state::ChatState;

impl ChatState {
    /// Whether that account is deleted, and the conversations with it can still be read.
    pub(crate) fn is_deleted_partner(&self, user: Index) -> bool {
        self.rules().has_inheritance() && self.accounts.state(user) == Some(&AccountState::Deleted)
    }

    /// Whether a private conversation with that user can be read and changed.
    pub(crate) fn is_partner(&self, user: Index) -> bool {
        self.user_names().is_listed(user) || self.is_deleted_partner(user)
    }

    /// The partner with this name or handle.
    pub(crate) fn find_partner(&self, name: &Name) -> Option<Index> {
        let deleted = Name::id_in_handle(&name.display).filter(|user| self.is_deleted_partner(*user));
        deleted.or_else(|| self.user_names().find_listed(name))
    }

    /// The name or the handle, as the key `with` has it.
    pub(crate) fn partner_name(&self, user: Index) -> String {
        if self.is_deleted_partner(user) {
            Name::deleted_handle(user)
        } else {
            self.user_names().display(user).to_owned()
        }
    }

    /// The partner, as a write names them.
    pub(crate) fn partner_ref(&self, user: Index) -> NameRef {
        if self.is_deleted_partner(user) { NameRef::ById(user) } else { self.user_names().name(user).into() }
    }

    /// The record of an entry that a write refers to, for [`authorize`](crate::chat::operation::OperationHandler::authorize).
    /// Unlike [`ChatState::record`], it tells deleted accounts apart.
    pub fn target(&self, entry: &Entry) -> Option<Record> {
        let mut record =
            Record { from: self.partner_name(entry.author.id(entry.index)), ..self.record(entry)? };
        if let (Operation::SendMessage(shown), Operation::SendMessage(logged)) =
            (&mut record.operation, entry.payload.operation()?)
        {
            shown.dst = self.partner_ref(logged.dst.id(entry.index));
        }
        Some(record)
    }
}
