//! Setup links, which give a chat its first administrator.
//!
//! A setup link is signed like an [invitation](super::invitations), and lets one person register as an invitation does. The role comes
//! in a second step, `setup`, so that new and existing accounts take the same path, and an interrupted person can log in and go on.

use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::invitations::setup_links::ROLE;
use papo_protocol::log::{Index, Name, NameKind};
use papo_protocol::{InvitationGrant, Refusal, is_setup_link};

use crate::timekeeping::is_within_lifetime;
use crate::{ChatState, Invitation, channels};

/// How long a setup link is valid.
pub const SETUP_LINK_LIFETIME: Duration = Duration::from_hours(24);

/// The link names the number of appointments so far, so the next appointment ends it for good.
pub(super) fn sign_setup_link(chat: &ChatState, now: WallTime) -> Result<String, Refusal> {
    if chat.accounts.has_admin() {
        return Err(Refusal::SetupEnded);
    }
    let key = chat.accounts.session_key().ok_or(Refusal::Denied)?;
    let invitation = Invitation {
        // A read draws nothing. The signature is the secret, and the id only tells two links apart.
        id: now.as_nanos().cast_unsigned(),
        until: now.plus(SETUP_LINK_LIFETIME),
        is_admin: false,
        user: None,
    };
    Ok(key.sign_invitation_as(ROLE, &invitation, chat.accounts.appointments(), None))
}

/// Returns the content of a setup link that can still make an administrator.
///
/// # Errors
/// If it is not one of this chat, has expired, or somebody has become an administrator since it was made.
pub fn check_setup_link(chat: &ChatState, code: &str, now: WallTime) -> Result<Invitation, Refusal> {
    let signed = chat.accounts.session_key().and_then(|key| key.read_invitation(code));
    let (invitation, appointments, _) =
        signed.filter(|_| is_setup_link(code)).ok_or(Refusal::InvitationUsed)?;
    if chat.accounts.has_admin() {
        return Err(Refusal::SetupEnded);
    }
    if appointments != chat.accounts.appointments()
        || !is_within_lifetime(invitation.until, SETUP_LINK_LIFETIME, now)
    {
        return Err(Refusal::InvitationUsed);
    }
    Ok(invitation)
}

/// Lets the holder register a free name, or take an imported account that nobody has used. No password is ever replaced.
pub(super) fn setup_grant(
    chat: &ChatState,
    code: &str,
    user: &Name,
    now: WallTime,
) -> Option<InvitationGrant> {
    let Invitation { id, until, .. } = check_setup_link(chat, code, now).ok()?;
    if chat.invitations.spent.has(id) {
        return None;
    }
    let account = channels::id_of(chat, NameKind::User, user);
    let is_named = account.is_some_and(|it| chat.accounts.is_claimable(it) && !chat.accounts.is_removed(it));
    Some(InvitationGrant::single(id, until, is_named))
}

pub(crate) fn people_with_accounts(chat: &ChatState) -> impl Iterator<Item = Index> {
    chat.accounts.user_names().listed().filter(|user| chat.accounts.is_person(*user))
}
