//! The accounts of the chat.

use std::collections::BTreeSet;

use papo_import_formats::Person;
use papo_protocol::accounts::address;
use papo_protocol::consequences::{ConflictKey, Decision, MergeRule, Origin};
use papo_protocol::log::{Index, Name, NameKind};
use papo_protocol::wire::names;

use super::{Here, Logged};
use crate::named::Named;

#[derive(Clone, Default)]
pub(crate) struct User {
    pub(crate) id: Index,
    pub(crate) name: String,
    /// Whether not everybody can speak under its name.
    pub(crate) is_protected: bool,
    pub(crate) is_claimed: bool,
    pub(crate) is_bot: bool,
    pub(crate) is_restored_bot: bool,
    pub(crate) is_handle: bool,
    /// The entry with which a person has first come under this name.
    pub(crate) arrived_at: Option<Index>,
    pub(crate) has_been_admin: bool,
    /// These are `None` as long as nobody has decided them.
    pub(crate) is_guest: Option<bool>,
    pub(crate) is_deactivated: Option<bool>,
    pub(crate) email: Option<String>,
    pub(crate) picture_set_at: Option<Index>,
    pub(crate) has_had_display_name: bool,
    pub(crate) has_had_time_zone: bool,
    /// The names of the fields of their profile that were ever set or removed.
    pub(crate) decided_fields: BTreeSet<String>,
    /// See [`papo_chat::Candidate::with_traces`].
    pub(crate) erased_traces: String,
    pub(crate) claimed_traces: String,
}

/// A record that gives an account its name.
pub(crate) struct Login {
    pub(crate) user: Named,
    /// Whether an operator or administrator chose who logs in.
    pub(crate) is_invited: bool,
}

impl User {
    pub(super) fn new(id: Index, name: &str) -> Self {
        Self { id, name: name.to_owned(), ..Self::default() }
    }

    pub(crate) const fn waits_for_its_person(&self) -> bool {
        !self.is_bot && !self.is_claimed && self.arrived_at.is_none()
    }

    pub(crate) fn has_other_address(&self, person: &Person) -> bool {
        let both = person.email.as_ref().zip(self.email.as_ref());
        both.is_some_and(|(there, here)| !here.is_empty() && !there.eq_ignore_ascii_case(here))
    }

    fn introduce(&mut self, origin: Origin, logged: &Logged) {
        if origin.is_login() {
            self.is_claimed = true;
            self.arrived_at.get_or_insert(logged.record.index);
        }
        self.is_protected |= matches!(origin, Origin::SignOn | Origin::Provision | Origin::Bot);
        self.is_bot |= origin == Origin::Bot;
        self.is_handle |= origin == Origin::Handle && !is_deleted(&self.name);
        self.is_restored_bot |= origin == Origin::Bot && logged.provenance.restored;
    }

    fn add(&mut self, decision: &Decision, index: Index) {
        let is_granted = decision.merge_rule == MergeRule::Grant;
        match decision.thing.conflict_key {
            ConflictKey::Password if decision.merge_rule == MergeRule::Set => self.is_protected = true,
            ConflictKey::Identity if is_granted => _ = self.arrived_at.get_or_insert(index),
            // Somebody has put the bot to work, or vouches for the person.
            ConflictKey::Token | ConflictKey::Role if is_granted => {
                self.is_claimed = true;
                self.has_been_admin |= decision.thing.conflict_key == ConflictKey::Role;
            }
            ConflictKey::FullMembership => self.is_guest = Some(!is_granted),
            ConflictKey::Activation => self.is_deactivated = Some(!is_granted),
            ConflictKey::Email => {
                self.email = decision.value.as_deref().map(|it| address::repair(it).to_ascii_lowercase());
            }
            ConflictKey::Traces => self.erased_traces = decision.value.clone().unwrap_or_default(),
            ConflictKey::Claims => self.claimed_traces = decision.value.clone().unwrap_or_default(),
            ConflictKey::DisplayName => self.has_had_display_name = true,
            ConflictKey::TimeZone => self.has_had_time_zone = true,
            ConflictKey::ProfileField => self.decided_fields.extend(decision.thing.key.clone()),
            ConflictKey::Picture => self.picture_set_at = Some(index),
            // Only `Decisions` needs the other matters.
            _ => {}
        }
    }
}

impl Here {
    pub(crate) fn user(&self, name: &str) -> Option<&User> {
        self.users.get(&names::key(name))
    }

    pub(super) fn add_to_people(&mut self, logged: &Logged) {
        let Logged { record, meaning, .. } = logged;
        for decision in meaning.effects.decisions.iter().filter(|_| !meaning.effects.has_loose_names) {
            let Some(named) = decision.thing.user.and_then(|id| meaning.find(NameKind::User, id)) else {
                continue;
            };
            let user = self.users.entry(names::key(&named.name)).or_default();
            user.add(decision, record.index);
            self.has_demoted_member |=
                decision.thing.conflict_key == ConflictKey::GuestDate && user.is_claimed;
        }
        let introduced = meaning.effects.introduced.filter(|(origin, _)| origin.kind() == NameKind::User);
        let Some((origin, id)) = introduced else { return };
        let Some(named) = meaning.find(NameKind::User, id) else { return };
        self.users.entry(names::key(&named.name)).or_default().introduce(origin, logged);
        if origin != Origin::SignOn || self.signed_on.insert(id) {
            self.logins
                .insert(record.index, Login { user: named.clone(), is_invited: origin != Origin::Login });
        }
    }
}

pub(crate) fn is_deleted(user: &str) -> bool {
    user == Name::DELETED_USER || Name::id_in_handle(user).is_some()
}
