//! Who gets into the chat without an invitation or a key.
//!
//! A new chat is open, so that the course project's clients need no setup. It closes by itself when it gets a team.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr, VariantNames};

use crate::chat::ChatState;
use crate::log::Index;

/// Who may register a new name, as an administrator or an operator has chosen.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    Hash,
    Serialize,
    Deserialize,
    JsonSchema,
    EnumString,
    IntoStaticStr,
    VariantNames,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum RegistrationRule {
    /// Anybody, until the chat has a team. Then people with an invitation, and clients that have a key or were let in.
    #[default]
    Auto,
    /// Anybody who reaches the chat.
    Open,
    /// Only people with an invitation from an administrator or an operator.
    Invite,
    /// Only people with an invitation from an operator.
    Closed,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::chat) struct Admission {
    pub(in crate::chat) registration: RegistrationRule,
    /// Whether clients without a key are let in, once somebody has decided that.
    pub(in crate::chat) keyless: Option<bool>,
    /// The last entry that let such clients in, or shut them out.
    pub(in crate::chat) changed_at: Index,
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

    pub(in crate::chat) const fn admission(&self) -> &Admission {
        &self.accounts.admission
    }

    pub(in crate::chat) const fn admission_mut(&mut self) -> &mut Admission {
        &mut self.accounts.admission
    }

    pub(in crate::chat) const fn note_imported_people(&mut self) {
        self.admission_mut().has_imported_people = true;
    }

    /// Call it after somebody has been appointed here, or has written a message here.
    pub(in crate::chat) const fn note_use(&mut self) {
        self.accounts.admission.is_in_use |= self.accounts.appointments() > 0;
    }

    /// Whether a backup that arrives now is merged into a team's chat, instead of bringing its own back.
    pub(in crate::chat) const fn is_in_use(&self) -> bool {
        self.admission().is_in_use
    }
}
