//! The links with which people replace a forgotten password.
//!
//! A reset link is signed and used like an [invitation](super::invitations) for one name, so it needs the second factor as any login does.
//! Unlike an administrator's invitation, it neither reactivates an account nor disconnects its single sign-on.

use std::time::Duration;

use super::invitations::InvitationGrant;
use crate::chat::timekeeping::is_within_lifetime;
use crate::chat::{ChatState, Invitation};
use crate::clock::WallTime;
use crate::log::{Index, Name};

/// How long a reset link is valid.
pub const RESET_LINK_LIFETIME: Duration = Duration::from_hours(1);

/// What a reset link has where an invitation has `user` or `admin`.
const ROLE: &str = "reset";

/// A grant has no field to spare. So the id of a reset is this tag, followed by the entry that asked for it.
const TAG: u64 = 0x7e_5e7e;
const ENTRY_BITS: u32 = 40;

/// Whether a code has the form of a reset link. That says nothing about its signature.
pub fn is_reset_link(code: &str) -> bool {
    code.split('.').nth(3) == Some(ROLE)
}

impl InvitationGrant {
    /// Whether it is that of a reset link.
    pub(in crate::chat) const fn is_reset(self) -> bool {
        self.is_named && self.id >> ENTRY_BITS == TAG
    }
}

impl ChatState {
    /// Whether the reset that the entry `asked` has asked for may replace the user's password.
    pub(in crate::chat) fn may_reset(&self, user: Index, asked: Index, now: WallTime) -> bool {
        // A deactivated account has no password.
        (self.accounts.password(user).is_some() || self.has_returned_without_password(user))
            && self.allows_password(None)
            && !self.has_identity(user)
            && !self.has_unconfirmed_address(user)
            && !self.has_guest_ended(user, now)
            && self.accounts.valid_from(user) < Some(asked)
            && self.email_set_at(user).is_some_and(|set| set < asked)
    }

    pub(in crate::chat) fn sign_reset_link(
        &self,
        user: Index,
        asked: Index,
        now: WallTime,
    ) -> Option<String> {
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
