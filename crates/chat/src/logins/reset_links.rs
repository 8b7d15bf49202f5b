//! The links with which people replace a forgotten password.
//!
//! A reset link is signed and used like an [invitation](super::invitations) for one name, so it needs the second factor as any login does.
//! Unlike an administrator's invitation, it neither reactivates an account nor disconnects its single sign-on.

use std::time::Duration;

use papo_protocol::InvitationGrant;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Index, Name};
use papo_protocol::logins::reset_links::{ENTRY_BITS, ROLE, TAG};

use crate::timekeeping::is_within_lifetime;
use crate::{ChatState, Invitation};

/// How long a reset link is valid.
pub const RESET_LINK_LIFETIME: Duration = Duration::from_hours(1);

impl ChatState {
    /// Whether the reset that the entry `asked` has asked for may replace the user's password.
    pub(crate) fn may_reset(&self, user: Index, asked: Index, now: WallTime) -> bool {
        // A deactivated account has no password.
        (self.accounts.password(user).is_some() || self.has_returned_without_password(user))
            && self.allows_password(None)
            && !self.has_identity(user)
            && !self.has_unconfirmed_address(user)
            && !self.has_guest_ended(user, now)
            && self.accounts.valid_from(user) < Some(asked)
            && self.email_set_at(user).is_some_and(|set| set < asked)
    }

    pub(crate) fn sign_reset_link(&self, user: Index, asked: Index, now: WallTime) -> Option<String> {
        let invitation = Invitation {
            id: TAG << ENTRY_BITS | asked,
            until: now.plus(RESET_LINK_LIFETIME),
            is_admin: false,
            user: Some(self.account_name(user).key),
        };
        let key = self.session_key().filter(|_| self.may_reset(user, asked, now))?;
        Some(key.sign_invitation_as(ROLE, &invitation, asked, None))
    }

    pub(super) fn reset_grant(&self, code: &str, name: &Name, now: WallTime) -> Option<InvitationGrant> {
        let (Invitation { id, until, user: named, .. }, asked, _) =
            self.session_key()?.read_invitation(code)?;
        let is_valid = named? == name.key
            && is_within_lifetime(until, RESET_LINK_LIFETIME, now)
            && self.may_reset(self.user_names().find(name)?, asked, now);
        is_valid.then_some(InvitationGrant::single(id, until, true))
    }

    /// Whether the grant is that of a reset which has ceased to be allowed while its login was on its way.
    pub(super) fn is_outdated_reset(&self, user: Index, grant: InvitationGrant) -> bool {
        let is_reset = self.rules().rechecks_resets() && grant.is_reset();
        is_reset && !self.may_reset(user, grant.id - (TAG << ENTRY_BITS), self.wall_time())
    }
}
