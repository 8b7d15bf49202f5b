//! The other person of a private conversation, whose account may be deleted.
//!
//! The conversation outlives that account, but the name is erased. So clients call it by a [handle](Name::deleted_handle),
//! and writes by the id.
//!
//! A private conversation has no id besides those of its two people. The stored entries of all releases name the recipient, so the code
//! would have to handle those even if conversations had ids.

use papo_protocol::log::{Index, Name, NameRef};

use crate::ChatState;
use crate::accounts::credentials::AccountState;

/// Whether that account is deleted, and the conversations with it can still be read.
pub(crate) fn is_deleted_partner(chat: &ChatState, user: Index) -> bool {
    chat.cluster.rules().has_inheritance() && chat.accounts.state(user) == Some(&AccountState::Deleted)
}

/// Whether a private conversation with that user can be read and changed.
pub(crate) fn is_partner(chat: &ChatState, user: Index) -> bool {
    chat.accounts.user_names().is_listed(user) || is_deleted_partner(chat, user)
}

/// The partner with this name or handle.
pub(crate) fn find_partner(chat: &ChatState, name: &Name) -> Option<Index> {
    let deleted = Name::id_in_handle(&name.display).filter(|user| is_deleted_partner(chat, *user));
    deleted.or_else(|| chat.accounts.user_names().find_listed(name))
}

/// The name or the handle, as the key `with` has it.
pub(crate) fn partner_name(chat: &ChatState, user: Index) -> String {
    if is_deleted_partner(chat, user) {
        Name::deleted_handle(user)
    } else {
        chat.accounts.user_names().display(user).to_owned()
    }
}

/// The partner, as a write names them.
pub(crate) fn partner_ref(chat: &ChatState, user: Index) -> NameRef {
    if is_deleted_partner(chat, user) {
        NameRef::ById(user)
    } else {
        chat.accounts.user_names().name(user).into()
    }
}
