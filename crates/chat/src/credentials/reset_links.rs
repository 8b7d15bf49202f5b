//! The links with which people replace a forgotten password.
//!
//! A reset link is signed and used like an [invitation](super::invitations) for one name, so it needs the second factor as any login does.
//! Unlike an administrator's invitation, it neither reactivates an account nor disconnects its single sign-on.

use std::time::Duration;

use papo_protocol::InvitationGrant;
use papo_protocol::clock::WallTime;
use papo_protocol::credentials::reset_links::{ENTRY_BITS, ROLE, TAG};
use papo_protocol::log::{Index, Name};

use crate::timekeeping::{self, is_within_lifetime};
use crate::{ChatState, Invitation, accounts};

/// How long a reset link is valid.
pub const RESET_LINK_LIFETIME: Duration = Duration::from_hours(1);

/// Whether the reset that the entry `asked` has asked for may replace the user's password.
pub(crate) fn may_reset(chat: &ChatState, user: Index, asked: Index, now: WallTime) -> bool {
    // A deactivated account has no password.
    (chat.accounts.password(user).is_some() || accounts::has_returned_without_password(chat, user))
        && chat.credentials.allows_password(None)
        && !chat.credentials.has_identity(user)
        && !chat.accounts.has_unconfirmed_address(user)
        && !chat.channels.has_guest_ended(user, now)
        && chat.accounts.valid_from(user) < Some(asked)
        && chat.accounts.email_set_at(user).is_some_and(|set| set < asked)
}

pub(crate) fn sign_reset_link(chat: &ChatState, user: Index, asked: Index, now: WallTime) -> Option<String> {
    let invitation = Invitation {
        id: TAG << ENTRY_BITS | asked,
        until: now.plus(RESET_LINK_LIFETIME),
        is_admin: false,
        user: Some(chat.accounts.account_name(user).key),
    };
    let key = chat.accounts.session_key().filter(|_| may_reset(chat, user, asked, now))?;
    Some(key.sign_invitation_as(ROLE, &invitation, asked, None))
}

pub(crate) fn reset_grant(
    chat: &ChatState,
    code: &str,
    name: &Name,
    now: WallTime,
) -> Option<InvitationGrant> {
    let (Invitation { id, until, user: named, .. }, asked, _) =
        chat.accounts.session_key()?.read_invitation(code)?;
    let is_valid = named? == name.key
        && is_within_lifetime(until, RESET_LINK_LIFETIME, now)
        && may_reset(chat, chat.accounts.user_names().find(name)?, asked, now);
    is_valid.then_some(InvitationGrant::single(id, until, true))
}

/// Whether the grant is that of a reset which has ceased to be allowed while its login was on its way.
pub(crate) fn is_outdated_reset(chat: &ChatState, user: Index, grant: InvitationGrant) -> bool {
    let is_reset = chat.cluster.rules().rechecks_resets() && grant.is_reset();
    is_reset && !may_reset(chat, user, grant.id - (TAG << ENTRY_BITS), timekeeping::wall_time(chat))
}
