//! Invitations, each of which lets one user register once.
//!
//! An invitation is signed like a session, so the log holds no secret of it. The login that uses it carries its
//! [`InvitationGrant`] into the log, where a second use is refused.

use papo_protocol::clock::WallTime;
use papo_protocol::invitations::issuers::GrantOrigin;
use papo_protocol::log::{Index, Name};
use papo_protocol::{InvitationGrant, Refusal, is_reset_link, is_setup_link};

use super::Invitations;
use crate::accounts::holders::Holder;
use crate::{ChatState, Invitation, credentials, invitations, timekeeping};

/// Keeps of the origin only that a place of a link was mailed, because such a person does not hold the link.
pub(crate) fn grant_for_backup(grant: InvitationGrant, chat: &ChatState) -> InvitationGrant {
    InvitationGrant {
        origin: (grant.is_mailed() && chat.invitations.is_of_link(grant)).then_some(GrantOrigin::SOME_MAIL),
        ..grant
    }
}

/// Uses an invitation for one person. Returns false if it was used before or has expired.
pub(super) fn use_single_invitation(chat: &mut ChatState, grant: InvitationGrant) -> bool {
    chat.invitations.spent.expire(timekeeping::erasing_time(chat));
    grant.until > timekeeping::wall_time(chat) && chat.invitations.spend_invitation(grant.id, grant.until)
}

impl Invitations {
    /// Returns false if it was spent before.
    pub(super) fn spend_invitation(&mut self, id: u64, until: WallTime) -> bool {
        self.spent.insert(id, until)
    }
}

/// Signs an invitation; `None` before the cluster is founded.
pub fn sign_invitation(chat: &ChatState, invitation: &Invitation) -> Option<String> {
    sign_invitation_by(chat, None, invitation)
}

/// Signs the invitation of an administrator, or of an operator for `None`. It ends with that person's role.
pub fn sign_invitation_by(
    chat: &ChatState,
    issuer: Option<Index>,
    invitation: &Invitation,
) -> Option<String> {
    let version = match &invitation.user {
        Some(key) => account_version(chat, key),
        None => issuer.map_or(0, |issuer| chat.invitations.issuer_version(issuer)),
    };
    Some(chat.accounts.session_key()?.sign_invitation(invitation, version, issuer))
}

/// The entry that last replaced the account of the name with that key; 0 for no account. So a new owner, a new password and an
/// expulsion end all earlier invitations for the name.
pub(super) fn account_version(chat: &ChatState, key: &str) -> Index {
    let name = Name { display: key.to_owned(), key: key.to_owned() };
    let Some(name) = chat.accounts.user_names().find(&name) else { return 0 };
    match chat.accounts.holder(name) {
        Holder::Person | Holder::Bot | Holder::Hook => chat.accounts.valid_from(name).unwrap_or(0),
        // The id of a handle is the entry that has taken the name.
        Holder::Handle => name,
    }
}

/// Refuses a name that no invitation opens, because a bot, a hook or a handle has it. Hooks that have ended have no account.
pub fn require_invitable(chat: &ChatState, name: &Name) -> Result<(), Refusal> {
    let held = chat.accounts.user_names().find(name).filter(|name| chat.accounts.is_held(*name));
    if held.is_none_or(|name| chat.accounts.is_person(name)) { Ok(()) } else { Err(Refusal::NotAPerson) }
}

/// Whether the invitation was signed for this name, and has not expired. It may have ended in another way.
pub fn is_invitation_for(chat: &ChatState, invitation: &str, name: &Name, now: WallTime) -> bool {
    let read = chat.accounts.session_key().and_then(|key| key.read_invitation(invitation));
    read.is_some_and(|(signed, ..)| signed.until > now && signed.user.as_ref() == Some(&name.key))
}

/// Whether an operator has signed that invitation.
pub fn is_operators_invitation(chat: &ChatState, invitation: &str) -> bool {
    matches!(chat.accounts.session_key().and_then(|key| key.read_invitation(invitation)), Some((_, _, None)))
}

/// Returns what a link allows somebody who was not mailed, if it is open and has a place for them.
pub fn free_place_of_link(chat: &ChatState, invitation: &str, now: WallTime) -> Option<InvitationGrant> {
    let grant = chat.invitations.invitation_link_grant(invitation, now);
    grant.filter(|grant| invitations::has_free_place(chat, grant.id, None, now))
}

/// Returns what this invitation or link allows, if somebody could still use it. `account` is the one that waits for its reader.
pub(crate) fn open_invitation(
    chat: &ChatState,
    invitation: &str,
    account: Option<Index>,
    now: WallTime,
) -> Option<InvitationGrant> {
    let Some((signed, ..)) = chat.accounts.session_key().and_then(|key| key.read_invitation(invitation))
    else {
        return free_place_of_link(chat, invitation, now);
    };
    let key = signed.user.unwrap_or_default();
    let name =
        account.map_or_else(|| Name { display: key.clone(), key }, |user| chat.accounts.account_name(user));
    invitation_grant(chat, invitation, &name, now)
}

/// Returns what the invitation allows that user, if it is valid for the name and unused.
pub fn invitation_grant(
    chat: &ChatState,
    invitation: &str,
    user: &Name,
    now: WallTime,
) -> Option<InvitationGrant> {
    if is_setup_link(invitation) {
        return invitations::setup_grant(chat, invitation, user, now);
    }
    if is_reset_link(invitation) {
        return credentials::reset_grant(chat, invitation, user, now);
    }
    if let Some(entry) = invitations::mail_of_code(chat, invitation) {
        return invitations::mail_grant(chat, entry, user, now).ok();
    }
    let (signed, version, issuer) = chat.accounts.session_key()?.read_invitation(invitation)?;
    if issuer.is_some_and(|issuer| chat.invitations.is_cut_off(issuer, &signed, version)) {
        return None;
    }
    let Invitation { id, until, is_admin, user: named } = signed;
    let is_for = |named: &String| {
        *named == user.key
            && version == account_version(chat, named)
            && !invitations::has_invitation_ended(chat, id, user, now)
    };
    let is_for_user = named.as_ref().is_none_or(is_for);
    let is_unused = until > now && !chat.invitations.spent.remembers(id);
    // Roles may have changed since it was made.
    let other_admin = chat
        .accounts
        .user_names()
        .find(user)
        .filter(|user| named.is_some() && chat.accounts.is_safe_from_admins(*user));
    let is_allowed = issuer
        .is_none_or(|issuer| chat.accounts.is_admin(issuer) && other_admin.is_none_or(|it| it == issuer));
    let grant = InvitationGrant { is_admin, ..InvitationGrant::single(id, until, named.is_some()) };
    (is_for_user && is_unused && is_allowed)
        .then(|| issuer.map_or(grant, |issuer| chat.invitations.with_origin(grant, issuer, None)))
}

/// Why an invitation for one person lets nobody in under that name.
pub fn refusal_of_invitation(chat: &ChatState, invitation: &str, user: &Name, now: WallTime) -> Refusal {
    let grant = match invitations::mail_of_code(chat, invitation) {
        Some(entry) => invitations::mail_grant(chat, entry, user, now),
        None => invitation_grant(chat, invitation, user, now).ok_or(Refusal::InvitationUsed),
    };
    match grant {
        Ok(_) if chat.accounts.is_taken(user) => Refusal::UserExists,
        Ok(_) => Refusal::InvitationUsed,
        Err(refusal) => refusal,
    }
}
