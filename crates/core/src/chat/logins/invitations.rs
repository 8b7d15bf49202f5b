//! Invitations, each of which lets one user register once.
//!
//! An invitation is signed like a session, so the log holds no secret of it. The login that uses it carries its
//! [`InvitationGrant`] into the log, where a second use is refused.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::reset_links::is_reset_link;
use super::setup_links::is_setup_link;
use crate::chat::accounts::holders::Holder;
use crate::chat::state::ChatState;
use crate::chat::{Invitation, Refusal};
use crate::clock::WallTime;
use crate::log::{Index, Name};

/// How long an invitation is valid.
pub const INVITATION_LIFETIME: Duration = Duration::from_secs(7 * 24 * 3600);

/// What an invitation allows. The login that uses the invitation carries this into the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct InvitationGrant {
    pub(in crate::chat) id: u64,
    pub(super) until: WallTime,
    pub(super) is_admin: bool,
    /// Whether the invitation is for one name only.
    pub(super) is_named: bool,
    /// Its link says so too, but a guest must stay one even if a restore lacks the link.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) is_guest: bool,
}

impl InvitationGrant {
    /// Makes a guest who is in no channel. A restore uses it for an account whose login it leaves out.
    pub const GUEST: Self =
        Self { id: 0, until: WallTime::NEVER, is_admin: false, is_named: false, is_guest: true };

    /// Whether it makes its user an administrator.
    pub const fn is_admin(&self) -> bool {
        self.is_admin
    }

    /// The id of its link, if that is for guests.
    pub const fn guest_link(&self) -> Option<u64> {
        if self.is_guest { Some(self.id) } else { None }
    }

    /// Whether the invitation is for one name only.
    pub fn is_named(&self) -> bool {
        self.is_named
    }
}

impl ChatState {
    /// Uses an invitation for one person. Returns false if it was used before or has expired.
    pub(super) fn use_single_invitation(&mut self, grant: InvitationGrant) -> bool {
        self.logins.invitations.expire(self.erasing_time());
        grant.until > self.wall_time() && self.logins.invitations.insert(grant.id, grant.until)
    }

    /// Signs an invitation; `None` before the cluster is founded.
    pub fn sign_invitation(&self, invitation: &Invitation) -> Option<String> {
        self.sign_invitation_by(None, invitation)
    }

    /// Signs the invitation of an administrator, or of an operator for `None`. It ends with that person's role.
    pub fn sign_invitation_by(&self, issuer: Option<Index>, invitation: &Invitation) -> Option<String> {
        let version = self.account_version(invitation.user.as_deref().unwrap_or_default());
        Some(self.session_key()?.sign_invitation(invitation, version, issuer))
    }

    /// The entry that last replaced the account of the name with that key; 0 for no account. So a new owner, a new password and an
    /// expulsion end all earlier invitations for the name.
    pub(super) fn account_version(&self, key: &str) -> Index {
        let name = Name { display: key.to_owned(), key: key.to_owned() };
        let Some(name) = self.user_names().find(&name) else { return 0 };
        match self.holder(name) {
            Holder::Person | Holder::Bot | Holder::Hook => self.accounts.valid_from(name).unwrap_or(0),
            // The id of a handle is the entry that has taken the name.
            Holder::Handle => name,
        }
    }

    /// Refuses a name that no invitation opens, because a bot, a hook or a handle has it. Hooks that have ended have no account.
    pub fn require_invitable(&self, name: &Name) -> Result<(), Refusal> {
        let held = self.user_names().find(name).filter(|name| self.is_held(*name));
        if held.is_none_or(|name| self.is_person(name)) { Ok(()) } else { Err(Refusal::NotAPerson) }
    }

    /// Whether the invitation was signed for this name, and has not expired. It may have ended in another way.
    pub fn is_invitation_for(&self, invitation: &str, name: &Name, now: WallTime) -> bool {
        let read = self.session_key().and_then(|key| key.read_invitation(invitation));
        read.is_some_and(|(signed, ..)| signed.until > now && signed.user.as_ref() == Some(&name.key))
    }

    /// Whether an operator has signed that invitation.
    pub fn is_operators_invitation(&self, invitation: &str) -> bool {
        matches!(self.session_key().and_then(|key| key.read_invitation(invitation)), Some((_, _, None)))
    }

    /// Whether somebody could still register with this invitation or link.
    pub(in crate::chat) fn is_open_invitation(&self, invitation: &str, now: WallTime) -> bool {
        let Some((signed, ..)) = self.session_key().and_then(|key| key.read_invitation(invitation)) else {
            return self.invitation_link_grant(invitation, now).is_some();
        };
        let key = signed.user.unwrap_or_default();
        self.invitation_grant(invitation, &Name { display: key.clone(), key }, now).is_some()
    }

    /// Returns what the invitation allows that user, if it is valid for the name and unused.
    pub fn invitation_grant(&self, invitation: &str, user: &Name, now: WallTime) -> Option<InvitationGrant> {
        if is_setup_link(invitation) {
            return self.setup_grant(invitation, user, now);
        }
        if is_reset_link(invitation) {
            return self.reset_grant(invitation, user, now);
        }
        let (Invitation { id, until, is_admin, user: named }, version, issuer) =
            self.session_key()?.read_invitation(invitation)?;
        let is_for = |named: &String| {
            *named == user.key
                && version == self.account_version(named)
                && !self.has_invitation_ended(id, user)
        };
        let is_for_user = named.as_ref().is_none_or(is_for);
        let is_unused = until > now && !self.logins.invitations.remembers(id);
        // Roles may have changed since it was made.
        let other_admin =
            self.user_names().find(user).filter(|user| named.is_some() && self.is_safe_from_admins(*user));
        let is_allowed = issuer
            .is_none_or(|issuer| self.accounts.is_admin(issuer) && other_admin.is_none_or(|it| it == issuer));
        (is_for_user && is_unused && is_allowed).then_some(InvitationGrant {
            id,
            until,
            is_admin,
            is_named: named.is_some(),
            is_guest: false,
        })
    }
}
