//! E-mail: invitations, forgotten passwords, new addresses, alerts, and one mail about what somebody has missed.
//!
//! It keeps nothing itself: it puts mails into the outbox, says what they contain, and drives their sending.

pub(crate) mod alerts;
pub(super) mod content;
pub(super) mod health;
mod links;
pub(super) mod mailer;
pub(super) mod operations;
pub(super) mod reads;
mod unread;

use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::log::{Entry, Index, RequestId};
use papo_protocol::{INVITATION_LIFETIME, Operation};

use crate::ending::Ending;
use crate::operation::ApplyContext;
use crate::outbox::{MailId, MailKind};
use crate::{ChatState, timekeeping};

use self::alerts::*;
pub(crate) use self::content::*;
pub use self::health::*;
pub use self::links::*;
use self::unread::*;

/// After this time a mail that no server has taken is given up, and an unread message is no longer worth a mail.
const MAIL_LIFETIME: Duration = INVITATION_LIFETIME;

/// The same for one that was not sent, so that it keeps no later mail away.
fn discard_mail(chat: &mut ChatState, id: MailId) {
    let kind = crate::invitations::remove_mail(chat, id);
    if kind.is_some() {
        crate::invitations::end_mailed_invitation(chat, id);
    }
    match kind {
        Some(MailKind::Claim) => chat.outbox.recipient(id.user).invited_at = None,
        Some(MailKind::Unread) => chat.outbox.recipient(id.user).awaited_since = None,
        Some(
            MailKind::Invitation { .. }
            | MailKind::Reset
            | MailKind::Confirmation
            | MailKind::Test
            | MailKind::Alert,
        )
        | None => {}
    }
}

/// Discards the mails that `is_meant` selects by their accounts and their authors. Alerts stay, or a thief could suppress them.
pub(crate) fn discard_mails(chat: &mut ChatState, is_meant: impl Fn(Index, Index) -> bool) {
    let outgoing_mails =
        chat.outbox.outgoing_mails.iter().filter(|(_, outgoing)| outgoing.kind != MailKind::Alert);
    let meant = outgoing_mails.filter(|(id, outgoing)| is_meant(id.user, outgoing.author));
    let meant: Vec<_> = meant.map(|(id, _)| *id).collect();
    for id in meant {
        discard_mail(chat, id);
    }
}

/// Whether the user has had a mail about unread messages, and has not been back since.
pub fn is_awaited(chat: &ChatState, user: Index) -> bool {
    chat.outbox.people.get(&user).is_some_and(|it| it.awaited_since.is_some())
}

fn note_return(chat: &mut ChatState, user: Index, index: Index) {
    let Some(recipient) = chat.outbox.people.get_mut(&user) else { return };
    if let Some(entry) = recipient.awaited_since.take() {
        recipient.returned_at = index;
        crate::invitations::remove_mail(chat, MailId { entry, user });
    }
}

/// The mails so far may have gone to a stranger, or to nobody.
fn note_new_address(chat: &mut ChatState, user: Index, index: Index) {
    note_return(chat, user, index);
    if chat.outbox.people.get_mut(&user).and_then(|it| it.invited_at.take()).is_some() {
        discard_mails(chat, |recipient, _| recipient == user);
        crate::invitations::end_invitations_for(chat, user);
    }
    crate::invitations::end_mailed_invitations_for(chat, user);
}

/// Call it for every accepted entry.
pub(crate) fn note_in_mail(chat: &mut ChatState, entry: &Entry, context: ApplyContext) {
    let Some(operation) = entry.payload.operation() else { return };
    if let Operation::SetEmail(change) = operation {
        let user = change.user.as_ref().map_or(context.author, |user| user.id(context.index));
        note_new_address(chat, user, context.index);
    }
    if context.is_imported {
        return;
    }
    if let Operation::Login(login) = operation
        && let Some(grant) = login.grant.filter(|grant| !grant.is_named())
    {
        chat.outbox.recipient(context.author).registration = Some((grant.id, timekeeping::wall_time(chat)));
    }
    // An open page writes some things by itself, and so does a servidor. Neither shows that a person is there.
    let is_by_hand = operation.handler().conversation().is_some()
        || matches!(
            operation,
            Operation::MarkAsRead(_) | Operation::MarkAllRead(_) | Operation::MarkUnread(_)
        );
    if is_by_hand && !matches!(entry.request_id, Some(RequestId::Operator(_))) {
        note_return(chat, context.author, context.index);
    }
    while let Some((&id, oldest)) = chat.outbox.outgoing_mails.first_key_value()
        && oldest.time.plus(MAIL_LIFETIME) <= timekeeping::erasing_time(chat)
    {
        discard_mail(chat, id);
    }
    crate::invitations::expire_mailed_invitations(chat);
}

/// Call it when the clock was set back to `now`, so that mails from the future count against no limit.
pub(crate) fn forget_mails_after(chat: &mut ChatState, now: WallTime) {
    for person in chat.outbox.people.values_mut() {
        person.requests.retain(|time| *time <= now);
    }
}

/// The accounts that wait for their people, who have no mailed invitation that still works.
fn uninvited(chat: &ChatState, author: Index, now: WallTime) -> impl Iterator<Item = Index> {
    let is_invited = move |user: &Index| {
        if chat.cluster.rules().tracks_invitations() {
            return crate::invitations::is_invited_by_mail(chat, *user, now);
        }
        let invited_at = chat.outbox.people.get(user).and_then(|it| it.invited_at);
        invited_at.is_some_and(|time| now < time.plus(INVITATION_LIFETIME))
    };
    let waiting = chat
        .accounts
        .unclaimed()
        .into_iter()
        .filter(|user| chat.accounts.is_claimable(*user) && !chat.accounts.has_suspended_address(*user));
    waiting.filter(move |user| crate::invitations::may_offer(chat, author, *user) && !is_invited(user))
}

/// Whether the user decides their own address. Otherwise a provider or the company's directory does.
fn may_choose_address(chat: &ChatState, user: Index) -> bool {
    chat.accounts.password(user).is_some()
        && !chat.credentials.has_identity(user)
        && !chat.accounts.is_managed(user)
}

pub(crate) fn end_in_mail(chat: &mut ChatState, ending: Ending) {
    match ending {
        Ending::Credentials(user) => discard_mails(chat, |_, author| author == user),
        Ending::AccountDeleted(user) => {
            discard_mails(chat, |recipient, _| recipient == user);
            discard_alerts_of(chat, user);
            chat.outbox.people.remove(&user);
            crate::invitations::end_mailed_invitations_for(chat, user);
            crate::invitations::forget_accepted_mails(chat, user);
        }
        Ending::AccountDeactivated(user) => {
            crate::invitations::end_mailed_invitations_for(chat, user);
            discard_alerts_of(chat, user);
        }
        Ending::SessionKey => crate::invitations::end_signed_mails(chat),
        Ending::Sessions(..) | Ending::ChannelDeleted(_) => {}
    }
}
