//! Setup links, which give a chat its first administrator.
//!
//! A setup link is signed like an [invitation](super::invitations), and lets one person register as an invitation does. The role comes
//! in a second step, `setup`, so that new and existing accounts take the same path, and an interrupted person can log in and go on.

use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::log::{Index, Name, NameKind};
use papo_protocol::logins::setup_links::ROLE;
use papo_protocol::{InvitationGrant, Refusal, is_setup_link};

use crate::timekeeping::is_within_lifetime;
use crate::{ChatState, Invitation};

/// How long a setup link is valid.
pub const SETUP_LINK_LIFETIME: Duration = Duration::from_hours(24);

impl ChatState {
    /// The link names the number of appointments so far, so the next appointment ends it for good.
    pub(super) fn sign_setup_link(&self, now: WallTime) -> Result<String, Refusal> {
        if self.has_admin() {
            return Err(Refusal::SetupEnded);
        }
        let key = self.session_key().ok_or(Refusal::Denied)?;
        let invitation = Invitation {
            // A read draws nothing. The signature is the secret, and the id only tells two links apart.
            id: now.as_nanos().cast_unsigned(),
            until: now.plus(SETUP_LINK_LIFETIME),
            is_admin: false,
            user: None,
        };
        Ok(key.sign_invitation_as(ROLE, &invitation, self.accounts.appointments(), None))
    }

    /// Returns the content of a setup link that can still make an administrator.
    ///
    /// # Errors
    /// If it is not one of this chat, has expired, or somebody has become an administrator since it was made.
    pub fn check_setup_link(&self, code: &str, now: WallTime) -> Result<Invitation, Refusal> {
        let signed = self.session_key().and_then(|key| key.read_invitation(code));
        let (invitation, appointments, _) =
            signed.filter(|_| is_setup_link(code)).ok_or(Refusal::InvitationUsed)?;
        if self.has_admin() {
            return Err(Refusal::SetupEnded);
        }
        if appointments != self.accounts.appointments()
            || !is_within_lifetime(invitation.until, SETUP_LINK_LIFETIME, now)
        {
            return Err(Refusal::InvitationUsed);
        }
        Ok(invitation)
    }

    /// Lets the holder register a free name, or take an imported account that nobody has used. No password is ever replaced.
    pub(super) fn setup_grant(&self, code: &str, user: &Name, now: WallTime) -> Option<InvitationGrant> {
        let Invitation { id, until, .. } = self.check_setup_link(code, now).ok()?;
        if self.logins.invitations.has(id) {
            return None;
        }
        let account = self.id_of(NameKind::User, user);
        let is_named = account.is_some_and(|it| self.is_claimable(it) && !self.is_removed(it));
        Some(InvitationGrant::single(id, until, is_named))
    }

    pub(crate) fn people_with_accounts(&self) -> impl Iterator<Item = Index> {
        self.user_names().listed().filter(|user| self.is_person(*user))
    }
}
