//! Who may use the invitation that was mailed to a newcomer, and what they get with it.

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Index, Name, Text};
use papo_protocol::operation::RevokeInvitation;
use papo_protocol::{Doubt, InvitationGrant, Refusal};
use serde::{Deserialize, Serialize};

use super::MailedInvitation;
use crate::invitations::{self, Invitations};
use crate::outbox::MailId;
use crate::{ChatState, Claims, Identification, Invitation, accounts, matching, timekeeping};

/// What the code in such a mail has where other invitations have `user` or `admin`.
const ROLE: &str = "mail";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Acceptance {
    user: Index,
    /// The entry of the mail that they have used.
    used: Index,
    /// For that mail: the entry that holds the invited address, for as long as the account has that.
    address: Index,
}

/// The code for a newcomer's mail, and when it expires.
pub(crate) fn sign_mail(chat: &ChatState, id: MailId, now: WallTime) -> Option<(String, WallTime)> {
    let mail = chat.invitations.mailed.get(id)?;
    let until = chat.invitations.end_of_mail(mail, now);
    let invitation = Invitation { id: id.entry, until, is_admin: false, user: None };
    // A link stays an administrator's invitation when an operator mails it.
    let issuer = (mail.author != OPERATOR)
        .then_some(mail.author)
        .or_else(|| chat.invitations.issuer_of_link(mail.link?));
    Some((chat.accounts.session_key()?.sign_invitation_as(ROLE, &invitation, id.entry, issuer), until))
}

/// The entry that has mailed this code to a newcomer, if it is such a code. The invitation may have ended.
pub(crate) fn mail_of_code(chat: &ChatState, code: &str) -> Option<Index> {
    let (signed, ..) = chat.accounts.session_key()?.read_invitation(code)?;
    let mail = chat.invitations.mailed.get(MailId::of_newcomer(signed.id));
    // Mails of 0.4.0 hold a plain invitation.
    let is_earlier = signed.user.is_none() && mail.is_some_and(|mail| mail.until == signed.until);
    (is_earlier || code.split('.').nth(3) == Some(ROLE)).then_some(signed.id)
}

fn open_mail(chat: &ChatState, entry: Index, now: WallTime) -> Result<&MailedInvitation, Refusal> {
    let id = MailId::of_newcomer(entry);
    chat.invitations
        .mailed
        .get(id)
        .filter(|_| invitations::is_open_mail(chat, id, now))
        .ok_or(Refusal::InvitationUsed)
}

/// Who reads a mail. That may have changed since it was sent.
fn addressee(chat: &ChatState, entry: Index, mail: &MailedInvitation) -> Identification {
    match (chat.invitations.mailed.accepted.get(&entry), &mail.address) {
        (Some(acceptance), _) => Identification::Known(acceptance.user),
        (None, Some(address)) => matching::identify_account(chat, &Claims::invited(&address.text, entry)),
        (None, None) => Identification::Stranger,
    }
}

/// The account that an import or a directory has made for the reader since; `None` if they may make a new one.
fn account_for_mail(
    chat: &ChatState,
    entry: Index,
    mail: &MailedInvitation,
) -> Result<Option<Index>, Refusal> {
    let may_take = |user| {
        mail.link.is_none()
            && !chat.accounts.is_safe_from_admins(user)
            && !chat.accounts.has_unconfirmed_address(user)
    };
    match addressee(chat, entry, mail) {
        Identification::Stranger => Ok(None),
        Identification::Proven(user) if may_take(user) => Ok(Some(user)),
        Identification::Doubtful(_, Doubt::Deactivated | Doubt::Deleted) => Err(Refusal::InvitationUsed),
        Identification::Known(_) | Identification::Proven(_) | Identification::Doubtful(..) => {
            Err(Refusal::AddressTaken)
        }
    }
}

/// The guest who reads a mail, and can add its channels to their account.
fn guest_for_mail(chat: &ChatState, entry: Index, mail: &MailedInvitation) -> Option<Index> {
    match addressee(chat, entry, mail) {
        Identification::Known(user) | Identification::Doubtful(user, Doubt::InUse) => {
            (mail.link.is_some() && chat.channels.is_guest(user)).then_some(user)
        }
        Identification::Proven(_) | Identification::Doubtful(..) | Identification::Stranger => None,
    }
}

/// Whether the reader of a mail has any use for it.
pub(in crate::invitations) fn awaits_addressee(
    chat: &ChatState,
    id: MailId,
    mail: &MailedInvitation,
) -> bool {
    account_for_mail(chat, id.entry, mail).is_ok() || guest_for_mail(chat, id.entry, mail).is_some()
}

/// The only account that the invitation of this entry opens, if it makes no new one.
pub(crate) fn invited_account(
    chat: &ChatState,
    entry: Index,
    now: WallTime,
) -> Result<Option<Index>, Refusal> {
    account_for_mail(chat, entry, open_mail(chat, entry, now)?)
}

/// What the invitation of this entry allows a login under that name.
pub(in crate::invitations) fn mail_grant(
    chat: &ChatState,
    entry: Index,
    name: &Name,
    now: WallTime,
) -> Result<InvitationGrant, Refusal> {
    let mail = open_mail(chat, entry, now)?;
    let account = account_for_mail(chat, entry, mail)?;
    let namesake = chat.accounts.user_names().find(name);
    if account.is_some() && account != namesake {
        return Err(Refusal::AddressTaken);
    }
    // An imported name can be free to register although its address says that it is somebody else's.
    if account.is_none() && namesake.is_some_and(|user| chat.accounts.email(user).is_some()) {
        return Err(Refusal::UserExists);
    }
    let grant = match mail.link {
        Some(link) => chat.invitations.link_grant(link, now).ok_or(Refusal::InvitationUsed)?,
        None => InvitationGrant::single(entry, mail.until, account.is_some()),
    };
    Ok(chat.invitations.with_origin(grant, mail.author, Some(entry)))
}

/// The link for guests and the entry of a mail whose channels this user may add to their account.
pub fn mailed_guest_link(chat: &ChatState, code: &str, user: Index, now: WallTime) -> Option<(u64, Index)> {
    let entry = mail_of_code(chat, code)?;
    let mail = open_mail(chat, entry, now).ok()?;
    let link = chat.invitations.link_grant(mail.link?, now)?.guest_link()?;
    let is_theirs = addressee(chat, entry, mail) == Identification::Stranger
        || guest_for_mail(chat, entry, mail) == Some(user);
    is_theirs.then_some((link, entry))
}

/// Whether the user has used this mailed invitation, or another one to the same address.
pub fn has_accepted_mail(chat: &ChatState, code: &str, user: Index) -> bool {
    let acceptance = mail_of_code(chat, code).and_then(|entry| chat.invitations.mailed.accepted.get(&entry));
    acceptance.is_some_and(|acceptance| acceptance.user == user)
}

/// Whether nothing has ended a newcomer's invitation while the user's request was on its way.
pub(in crate::invitations) fn may_accept_mail(chat: &ChatState, entry: Index, user: Index) -> bool {
    let acceptance = chat.invitations.mailed.accepted.get(&entry);
    open_mail(chat, entry, timekeeping::wall_time(chat)).is_ok()
        && acceptance.is_none_or(|earlier| earlier.user == user)
}

/// Uses up a newcomer's invitations.
pub(crate) fn accept_mail(chat: &mut ChatState, entry: Index, user: Index, gets_address: bool) {
    let used = MailId::of_newcomer(entry);
    let Some(mail) = chat.invitations.mailed.get(used).cloned() else { return };
    if !chat.cluster.rules().tracks_invitations() {
        return invitations::end_mailed_invitation(chat, used);
    }
    if let Some(address) = mail.address.filter(|_| gets_address) {
        // The text now belongs to the account, and must not be erased with the mail or the invitation.
        invitations::remove_mail(chat, used);
        chat.invitations.mailed.by_mail.entry(used).and_modify(|mail| mail.address = None);
        accounts::set_confirmed_email(chat, user, entry, Some(&Text::from(&*address.text)));
    }
    let all: Vec<_> =
        chat.invitations.mailed.of_invitee(mail.invitee).map(|(id, mail)| (id, mail.link)).collect();
    for (id, link) in all {
        chat.invitations.mailed.accepted.insert(id.entry, Acceptance { user, used: entry, address: entry });
        chat.invitations.mailed.accepted_by_user.insert(user, id.entry);
        // A guest can still add the channels of another link.
        if !chat.channels.is_guest(user) || link.is_none() || link == mail.link {
            invitations::end_mailed_invitation(chat, id);
        }
    }
}

/// The entry of the invitation that holds the user's address. Backups lack that entry.
pub(crate) fn invitation_with_address_of(chat: &ChatState, user: Index) -> Option<Index> {
    chat.accounts.email_set_at(user).filter(|entry| chat.invitations.mailed.accepted.contains_key(entry))
}

impl Invitations {
    /// Notes that the entry `to` now holds the address of the invitation `from`.
    pub(crate) fn move_invited_address(&mut self, from: Index, to: Index) {
        self.mailed.accepted.entry(from).and_modify(|acceptance| acceptance.address = to);
    }
}

/// What must precede the deletion of somebody who was mailed, but came in another way. Nothing would recognise them afterwards.
pub fn invitation_to_revoke(chat: &ChatState, author: Index, user: Index) -> Option<RevokeInvitation> {
    if author != user && !chat.accounts.may_give_away(author, user) {
        return None;
    }
    let all = &chat.invitations.mailed;
    let entries = all.by_address.find_like(&chat.accounts.indexes.shortlist, user);
    let mut mails =
        entries.into_iter().filter_map(|entry| all.by_mail.get_key_value(&MailId::of_newcomer(entry)));
    let (id, _) = mails.find(|(id, mail)| match addressee(chat, id.entry, mail) {
        Identification::Proven(account) | Identification::Doubtful(account, _) => account == user,
        Identification::Known(_) | Identification::Stranger => false,
    })?;
    Some(RevokeInvitation { id: id.entry })
}

pub(crate) fn forget_accepted_mails(chat: &mut ChatState, user: Index) {
    for entry in chat.invitations.mailed.accepted_by_user.take(user) {
        if chat.invitations.mailed.accepted.get(&entry).is_some_and(|acceptance| acceptance.user == user) {
            chat.invitations.mailed.accepted.remove(&entry);
            invitations::end_mailed_invitation(chat, MailId::of_newcomer(entry));
        }
    }
}

/// The address that an event of the audit trail has invited, until it is erased. `user` is whom the event concerns, or 0.
pub(crate) fn invited_address(chat: &ChatState, event: Index, user: Index) -> Option<&str> {
    let all = chat.cluster.rules().tracks_invitations().then_some(&chat.invitations.mailed)?;
    if let Some(mail) = all.get(MailId::of_newcomer(event)) {
        Some(&mail.address.as_ref()?.text)
    } else if let Some(&Acceptance { user, used, .. }) = all.accepted.get(&event) {
        let address = all.accepted.get(&used)?.address;
        chat.accounts.email(user).filter(|_| chat.accounts.email_set_at(user) == Some(address))
    } else {
        chat.accounts.email(user).filter(|_| all.of_invitee(user).any(|(_, mail)| mail.note == Some(event)))
    }
}
