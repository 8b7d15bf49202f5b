//! How people get in and out: registering, passwords, single sign-on, second factors, invitations and sessions.
//!
//! **Keeps** identities, second factors, invitation links, and the invitations that were used. A password is part of its account.
//!
//! **Uses** `accounts`, `channels`, `programs` and `attention`, because topics, tokens and push subscriptions end with a session.

mod identities;
mod invitation_links;
pub(super) mod invitations;
pub(super) mod operations;
pub(super) mod reads;
pub(super) mod second_factor;
mod sessions;
mod standing;
pub(super) mod totp;

use serde::{Deserialize, Serialize};

use self::identities::Identities;
use self::invitation_links::InvitationLinks;
use self::invitations::UsedInvitations;
use self::second_factor::SecondFactors;
use super::ChatState;
use super::snapshot::Texts;
use crate::log::Index;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Logins {
    identities: Identities,
    second_factors: SecondFactors,
    invitations: UsedInvitations,
    invitation_links: InvitationLinks,
}

impl Logins {
    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        for link in self.invitation_links.values_mut() {
            texts.fill(&mut link.secret, "secret")?;
        }
        self.second_factors.load(texts)
    }
}

impl ChatState {
    pub(super) fn forget_user_in_logins(&mut self, user: Index) {
        self.remove_second_factor(user);
        self.revoke_invitation_links(|_, link| link.author == user);
        self.logins.identities.remove_user(user);
    }
}
