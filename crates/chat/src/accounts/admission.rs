//! Who gets into the chat without an invitation or a key.
//!
//! A new chat is open, so that the course project's clients need no setup. It closes by itself when it gets a team.

use papo_protocol::RegistrationRule;
use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use super::Accounts;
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

/// Whether the chat has ever had an administrator, or people from another product.
fn has_team(chat: &ChatState) -> bool {
    let has_team = chat.accounts.appointments() > 0 || chat.accounts.admission().has_imported_people;
    has_team && chat.cluster.rules().closes_for_team()
}

impl Accounts {
    /// The rule in force, where the servidores have that flag.
    pub fn registration_rule(&self, flag: RegistrationRule) -> RegistrationRule {
        if flag == RegistrationRule::Auto { self.admission().registration } else { flag }
    }

    pub(crate) const fn admission(&self) -> &Admission {
        &self.admission
    }

    pub(crate) const fn admission_mut(&mut self) -> &mut Admission {
        &mut self.admission
    }

    pub(crate) const fn note_imported_people(&mut self) {
        self.admission_mut().has_imported_people = true;
    }

    /// Call it after somebody has been appointed here, or has written a message here.
    pub(crate) const fn note_use(&mut self) {
        self.admission.is_in_use |= self.appointments() > 0;
    }

    /// Whether a backup that arrives now is merged into a team's chat, instead of bringing its own back.
    pub(crate) const fn is_in_use(&self) -> bool {
        self.admission().is_in_use
    }
}

/// Whether anybody may register, where the servidores have that flag.
pub fn is_open_to_newcomers(chat: &ChatState, flag: RegistrationRule) -> bool {
    match chat.accounts.registration_rule(flag) {
        RegistrationRule::Auto => !has_team(chat),
        RegistrationRule::Open => true,
        RegistrationRule::Invite | RegistrationRule::Closed => false,
    }
}

/// Whether clients with neither a key nor an account may read and talk, where the servidores have that flag.
pub fn admits_keyless(chat: &ChatState, flag: RegistrationRule) -> bool {
    let is_new = !has_team(chat) && is_open_to_newcomers(chat, flag);
    !chat.cluster.rules().closes_for_team() || chat.accounts.admission().keyless.unwrap_or(is_new)
}
