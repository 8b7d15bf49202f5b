//! What the alerts about an account say, and when they are given up.

use papo_protocol::log::Index;

use crate::outbox::{MailId, OutgoingMail};
use crate::{AccountChange, ChatState, MailContent, mail};

pub(super) fn discard_alerts_of(chat: &mut ChatState, user: Index) {
    let waiting: Vec<_> = chat.outbox.alerts_of(user).map(|(id, _)| id).collect();
    for id in waiting {
        mail::discard_mail(chat, id);
    }
}

/// Notes whether the coordinator sends mail.
pub(super) fn switch_alerts(chat: &mut ChatState, is_on: bool) {
    chat.outbox.is_on = is_on;
    if !is_on {
        for user in chat.outbox.people.keys().copied().collect::<Vec<_>>() {
            discard_alerts_of(chat, user);
        }
    }
}

pub(super) fn alert_content(chat: &ChatState, id: MailId, outgoing: &OutgoingMail) -> Option<MailContent> {
    let address = outgoing.address.as_ref().filter(|address| !address.text.is_empty())?;
    let present = chat.accounts.stored_address(id.user);
    if present == Some(address) && chat.accounts.has_suspended_address(id.user) {
        return None;
    }
    // Applying could not see that a directory or a provider has only repeated the address.
    let mut addresses = chat.outbox.alerts_of(id.user).map(|(_, other)| other).chain(present);
    let successor = addresses.find(|other| other.set == id.entry);
    let is_repeated = successor.is_some_and(|next| next.text.eq_ignore_ascii_case(&address.text));
    let mut changes = chat.outbox.people.get(&id.user)?.alerts.get(&id.entry)?.clone();
    changes.retain(|change| change.kind != AccountChange::Address || !is_repeated);
    (!changes.is_empty()).then_some(MailContent::Alert { changes, time: outgoing.time })
}
