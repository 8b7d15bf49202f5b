//! Who gets into the chat without an invitation or a key.
//!
//! A new chat is open, so that the course project's clients need no setup. It closes by itself when it gets a team.

use papo_protocol::RegistrationRule;
use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use crate::ChatState;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Admission {
    pub(crate) registration: RegistrationRule,
    /// Whether clients without a key are let in, once somebody has decided that.
    pub(crate) keyless: Option<bool>,
    /// The last entry that let such clients in, or shut them out.
    pub(crate) changed_at: Index,
    /// Whether people were imported from another product.
    has_imported_people: bool,
    /// Whether a team has used this chat, apart from what a backup has brought.
    is_in_use: bool,
}

impl ChatState {
    /// Whether the chat has ever had an administrator, or people from another product.
    fn has_team(&self) -> bool {
        let has_team = self.accounts.appointments() > 0 || self.admission().has_imported_people;
        has_team && self.rules().closes_for_team()
    }

    /// The rule in force, where the servidores have that flag.
    pub fn registration_rule(&self, flag: RegistrationRule) -> RegistrationRule {
        if flag == RegistrationRule::Auto { self.admission().registration } else { flag }
    }

    /// Whether anybody may register, where the servidores have that flag.
    pub fn is_open_to_newcomers(&self, flag: RegistrationRule) -> bool {
        match self.registration_rule(flag) {
            RegistrationRule::Auto => !self.has_team(),
            RegistrationRule::Open => true,
            RegistrationRule::Invite | RegistrationRule::Closed => false,
        }
    }

    /// Whether clients with neither a key nor an account may read and talk, where the servidores have that flag.
    pub fn admits_keyless(&self, flag: RegistrationRule) -> bool {
        let is_new = !self.has_team() && self.is_open_to_newcomers(flag);
        !self.rules().closes_for_team() || self.admission().keyless.unwrap_or(is_new)
    }

    pub(crate) const fn admission(&self) -> &Admission {
        &self.accounts.admission
    }

    pub(crate) const fn admission_mut(&mut self) -> &mut Admission {
        &mut self.accounts.admission
    }

    pub(crate) const fn note_imported_people(&mut self) {
        self.admission_mut().has_imported_people = true;
    }

    /// Call it after somebody has been appointed here, or has written a message here.
    pub(crate) const fn note_use(&mut self) {
        self.accounts.admission.is_in_use |= self.accounts.appointments() > 0;
    }

    /// Whether a backup that arrives now is merged into a team's chat, instead of bringing its own back.
    pub(crate) const fn is_in_use(&self) -> bool {
        self.admission().is_in_use
    }
}
