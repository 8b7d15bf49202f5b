//! Tells people that a way into their account has changed.
//!
//! An alert goes to the address that the account had before the change. So a replaced address is erased only after its last alert.

use papo_protocol::log::{ErasableData, Index};
use serde::{Deserialize, Serialize};

use super::{MailId, MailKind, Outbox, OutgoingMail};
use crate::erasable_text::ErasableText;
use crate::operation::ApplyContext;
use crate::{ChatState, timekeeping};

/// The most alerts that wait for one account. Later ones are left out, so that a thief cannot push out the first.
const MAX_WAITING: usize = 10;

/// A way into an account that has changed. No client sees this list, and it is exhaustive so that a new one cannot go without words.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AccountChange {
    /// Its e-mail address.
    Address,
    /// Its password.
    Password,
    /// Its second factor.
    SecondFactor,
    /// Its login of single sign-on.
    Login,
}

/// What an alert says of one way into an account.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportedChange {
    /// Which of them has changed.
    pub kind: AccountChange,
    /// Whether the account has none of that kind afterwards.
    pub is_removal: bool,
}

pub(crate) fn alert(
    chat: &mut ChatState,
    context: ApplyContext,
    user: Index,
    address: ErasableText,
    changes: Vec<ReportedChange>,
) {
    // In a chat that sends no mail, the mail would only keep the address from being erased.
    if !chat.outbox.is_on || context.is_imported || chat.accounts.is_removed(user) {
        return;
    }
    // An address that has an alert waiting also learns that it is replaced.
    let is_last = changes.iter().any(|change| change.kind == AccountChange::Address)
        && chat.outbox.alerts_of(user).any(|(_, other)| *other == address);
    let waiting = &mut chat.outbox.recipient(user).alerts;
    if waiting.len() >= MAX_WAITING && !is_last {
        return;
    }
    waiting.insert(context.index, changes);
    chat.erasures.retain(|erased| *erased != ErasableData::Text(address.set));
    let outgoing = OutgoingMail {
        address: Some(address),
        ..OutgoingMail::new(MailKind::Alert, context, timekeeping::wall_time(chat), None, None)
    };
    chat.outbox.add(context.index, user, outgoing);
}

impl Outbox {
    /// The alerts that wait for the user, the oldest first, each with its address.
    pub(crate) fn alerts_of(&self, user: Index) -> impl Iterator<Item = (MailId, &ErasableText)> {
        let entries = self.people.get(&user).into_iter().flat_map(|person| person.alerts.keys());
        let ids = entries.map(move |entry| MailId { entry: *entry, user });
        ids.filter_map(|id| Some((id, self.outgoing_mails.get(&id)?.address.as_ref()?)))
    }
}

/// Call it when the mail of an alert is struck off.
pub(crate) fn end_alert(chat: &mut ChatState, id: MailId, address: &ErasableText) {
    chat.outbox.recipient(id.user).alerts.remove(&id.entry);
    let is_needed = chat.accounts.stored_address(id.user) == Some(address)
        || chat.outbox.alerts_of(id.user).any(|(_, other)| other == address);
    if !is_needed {
        chat.erasures.push(ErasableData::Text(address.set));
    }
}
