//! Tells people that a way into their account has changed.
//!
//! An alert goes to the address that the account had before the change. So a replaced address is erased only after its last alert.

use papo_protocol::log::{ErasableData, Index};
use serde::{Deserialize, Serialize};

use super::content::MailContent;
use super::{Letter, LetterId, LetterKind};
use crate::ChatState;
use crate::erasable_text::ErasableText;
use crate::operation::ApplyContext;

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

impl ChatState {
    pub(crate) fn alert(
        &mut self,
        context: ApplyContext,
        user: Index,
        address: ErasableText,
        changes: Vec<AccountChange>,
    ) {
        // In a chat that sends no mail, the letter would only keep the address from being erased.
        if !self.mails.is_on || context.is_imported || self.is_removed(user) {
            return;
        }
        // An address that has an alert waiting also learns that it is replaced.
        let is_last = changes.contains(&AccountChange::Address)
            && self.alerts_of(user).any(|(_, other)| *other == address);
        let waiting = &mut self.mails.recipient(user).alerts;
        if waiting.len() >= MAX_WAITING && !is_last {
            return;
        }
        waiting.insert(context.index, changes);
        self.erasures.retain(|erased| *erased != ErasableData::Text(address.set));
        let letter = Letter {
            address: Some(address),
            ..Letter::new(LetterKind::Alert, context, self.wall_time(), None, None)
        };
        self.mails.add(context.index, user, letter);
    }

    /// The alerts that wait for the user, the oldest first, each with its address.
    fn alerts_of(&self, user: Index) -> impl Iterator<Item = (LetterId, &ErasableText)> {
        let entries = self.mails.people.get(&user).into_iter().flat_map(|person| person.alerts.keys());
        let ids = entries.map(move |entry| LetterId { entry: *entry, user });
        ids.filter_map(|id| Some((id, self.mails.letters.get(&id)?.address.as_ref()?)))
    }

    /// Call it when the letter of an alert is struck off.
    pub(super) fn end_alert(&mut self, id: LetterId, address: &ErasableText) {
        self.mails.recipient(id.user).alerts.remove(&id.entry);
        let is_needed = self.stored_address(id.user) == Some(address)
            || self.alerts_of(id.user).any(|(_, other)| other == address);
        if !is_needed {
            self.erasures.push(ErasableData::Text(address.set));
        }
    }

    pub(super) fn discard_alerts_of(&mut self, user: Index) {
        let waiting: Vec<_> = self.alerts_of(user).map(|(id, _)| id).collect();
        for id in waiting {
            self.discard_letter(id);
        }
    }

    /// Notes whether the coordinator sends mail.
    pub(super) fn switch_alerts(&mut self, is_on: bool) {
        self.mails.is_on = is_on;
        if !is_on {
            for user in self.mails.people.keys().copied().collect::<Vec<_>>() {
                self.discard_alerts_of(user);
            }
        }
    }

    pub(super) fn alert_content(&self, id: LetterId, letter: &Letter) -> Option<MailContent> {
        let address = letter.address.as_ref().filter(|address| !address.text.is_empty())?;
        let present = self.stored_address(id.user);
        if present == Some(address) && self.has_suspended_address(id.user) {
            return None;
        }
        // Applying could not see that a directory or a provider has only repeated the address.
        let mut addresses = self.alerts_of(id.user).map(|(_, other)| other).chain(present);
        let successor = addresses.find(|other| other.set == id.entry);
        let is_repeated = successor.is_some_and(|next| next.text.eq_ignore_ascii_case(&address.text));
        let mut changes = self.mails.people.get(&id.user)?.alerts.get(&id.entry)?.clone();
        changes.retain(|change| *change != AccountChange::Address || !is_repeated);
        (!changes.is_empty()).then_some(MailContent::Alert { changes, time: letter.time })
    }
}
