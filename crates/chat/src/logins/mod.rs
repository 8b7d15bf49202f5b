//! How people get in and out: registering, passwords, single sign-on, second factors, invitations and sessions.
//!
//! **Keeps** identities, refused logins, second factors, invitations, and the rules for passwords. A password is part of its account.
//!
//! **Uses** `accounts`, `channels`, `programs` and `attention`, because topics, tokens and push subscriptions end with a session.
//! Against the order, it asks `mail` about the invitations that were mailed.

pub(super) mod device_details;
pub(super) mod devices;
mod identities;
mod invitation_links;
pub(super) mod invitations;
mod issuers;
pub(super) mod link_holders;
mod named_invitations;
pub(super) mod operations;
pub(super) mod passwords;
pub(super) mod reads;
mod refusals;
pub(super) mod reset_links;
pub(super) mod second_factor;
mod sessions;
pub(super) mod setup_links;
pub(super) mod sign_on;
mod standing;
pub(super) mod token_pause;

use std::collections::BTreeMap;

use papo_protocol::log::Index;
use papo_protocol::logins::refusals::KEYS;
use serde::{Deserialize, Serialize};

use self::device_details::DeviceDetails;
use self::devices::UnknownSessions;
use self::identities::Identities;
use self::invitation_links::InvitationLinks;
use self::issuers::Cutoff;
use self::named_invitations::InvitationNotes;
use self::passwords::Passwords;
use self::refusals::Refusals;
use self::second_factor::SecondFactors;
use self::token_pause::SignOnTimes;
use super::ChatState;
use super::ending::Ending;
use super::snapshot::Texts;
use crate::timekeeping::spent_ids::SpentIds;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Logins {
    identities: Identities,
    sign_on_times: SignOnTimes,
    second_factors: SecondFactors,
    invitations: SpentIds,
    invitation_links: InvitationLinks,
    invitation_notes: InvitationNotes,
    /// By the issuers of invitations.
    cutoffs: BTreeMap<Index, Cutoff>,
    refusals: Refusals,
    passwords: Passwords,
    unknown_sessions: Option<UnknownSessions>,
    device_details: DeviceDetails,
}

impl Logins {
    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        for link in self.invitation_links.values_mut() {
            texts.fill(&mut link.secret, "secret")?;
        }
        self.invitation_notes.load(texts)?;
        for (text, key) in self.refusals.values_mut().flat_map(|it| it.texts.iter_mut().zip(KEYS)) {
            texts.fill(text, key)?;
        }
        self.device_details.load(texts)?;
        self.second_factors.load(texts)
    }
}

impl ChatState {
    fn forget_user_in_logins(&mut self, user: Index) {
        self.remove_second_factor(user);
        self.erase_device_details(user);
        self.end_invitations_by(user);
        self.logins.identities.remove_user(user);
        self.logins.sign_on_times.last.remove(&user);
        if !self.is_remembered(user) {
            self.logins.identities.forget_former(user);
        }
        self.end_invitations_for(user);
        self.remove_refused_logins(|refusal| refusal.account == Some(user));
        self.logins.passwords.exempt.remove(&user);
    }

    pub(super) fn end_invitations_for(&mut self, user: Index) {
        for id in self.logins.invitation_notes.of_user(user).collect::<Vec<_>>() {
            self.erase_invitation_note(id);
        }
    }

    /// Erases the names of people who were invited or refused long ago.
    pub(super) fn expire_in_logins(&mut self) {
        self.expire_invitation_notes();
        self.expire_refused_logins();
    }

    pub(super) fn end_in_logins(&mut self, ending: Ending) {
        match ending {
            Ending::SessionKey => {
                self.end_named_invitations();
                self.logins.unknown_sessions = None;
            }
            Ending::Credentials(user) => {
                self.end_invitations_by(user);
                // This ending erases notes before cluster version 5 too.
                self.erase_invitation_notes(|note| note.author == user);
            }
            Ending::AccountDeactivated(user) => self.remove_second_factor(user),
            Ending::AccountDeleted(user) => self.forget_user_in_logins(user),
            Ending::Sessions(user, _) => self.erase_details_without_rows(user),
            Ending::ChannelDeleted(_) => {}
        }
    }
}
