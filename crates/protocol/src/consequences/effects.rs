//! What an operation decides, in terms that an importer can compare without knowing the operation.

use super::thing::{ConflictKey, Thing};
use crate::log::{Index, NameKind, NameRef};

/// What is decided about a thing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MergeRule {
    /// The thing begins to exist.
    Create,
    /// The thing is given or turned on.
    Grant,
    /// The thing is taken away or turned off, until it is granted again.
    Revoke,
    /// The thing gets another value.
    Set,
    /// The thing is gone for good, and nothing more can be decided about it.
    End,
}

/// One decision of an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    /// What it is about.
    pub thing: Thing,
    /// What is decided.
    pub merge_rule: MergeRule,
    /// The new value, where importers need it.
    pub value: Option<String>,
    /// See [`Effects::also`].
    pub is_side_effect: bool,
}

/// How an account or a channel gets a name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// A person chooses a free name.
    Login,
    /// A person uses an invitation for this name.
    Invitation,
    /// A provider of single sign-on vouches for a person, who may have the account already.
    SignOn,
    /// An account is made for a person who has not come yet.
    Provision,
    /// A program gets an account.
    Bot,
    /// A hook gets a name, which other hooks may have.
    Hook,
    /// A public channel is made.
    PublicChannel,
    /// A private channel is made.
    PrivateChannel,
    /// A private conversation of several people is begun.
    Group,
    /// A channel gets a further name.
    Alias,
    /// The members of a channel get a name by which they are called.
    Handle,
}

impl Origin {
    /// Whether the name is an account's or a channel's.
    pub const fn kind(self) -> NameKind {
        match self {
            Self::Login
            | Self::Invitation
            | Self::SignOn
            | Self::Provision
            | Self::Bot
            | Self::Hook
            | Self::Handle => NameKind::User,
            Self::PublicChannel | Self::PrivateChannel | Self::Group | Self::Alias => NameKind::Channel,
        }
    }

    /// Whether a person logs in.
    pub const fn is_login(self) -> bool {
        matches!(self, Self::Login | Self::Invitation | Self::SignOn)
    }
}

/// What an operation decides, and what it relies on.
///
/// An import leaves the operation out if the chat has a newer decision about the thing of its first decision, or a newer one that
/// contradicts a further decision. It does the same if the chat has ended one of these things, or its account or its entry.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Effects {
    /// The decisions, the main one first.
    pub decisions: Vec<Decision>,
    /// See [`Effects::requires`].
    pub required: Vec<Thing>,
    /// See [`Effects::allowed_by`].
    pub authority: Vec<Thing>,
    /// See [`Effects::yields_to`].
    pub outdated_by: Vec<Thing>,
    /// See [`Effects::introduces`].
    pub introduced: Option<(Origin, Index)>,
    /// See [`Effects::or_if_private`].
    pub in_private_channel: Option<Box<Self>>,
    /// Whether the operation leaves its people something that a stranger must not get with their names.
    pub is_confidential: bool,
    /// Whether the operation holds a password that is not erased.
    pub has_password: bool,
    /// See [`Effects::with_loose_names`].
    pub has_loose_names: bool,
    /// See [`Effects::obsolete`].
    pub is_obsolete: bool,
}

impl Effects {
    /// Decides nothing so far.
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds a decision.
    pub fn decides(mut self, merge_rule: MergeRule, thing: Thing) -> Self {
        self.is_confidential |= thing.conflict_key.is_confidential();
        self.decisions.push(Decision { thing, merge_rule, value: None, is_side_effect: false });
        self
    }

    /// Adds a [`MergeRule::Grant`].
    pub fn grants(self, thing: Thing) -> Self {
        self.decides(MergeRule::Grant, thing)
    }

    /// Adds a [`MergeRule::Revoke`].
    pub fn revokes(self, thing: Thing) -> Self {
        self.decides(MergeRule::Revoke, thing)
    }

    /// Grants the thing if `is_on`, and revokes it otherwise.
    pub fn switches(self, thing: Thing, is_on: bool) -> Self {
        if is_on { self.grants(thing) } else { self.revokes(thing) }
    }

    /// Adds a [`MergeRule::Set`].
    pub fn sets(self, thing: Thing) -> Self {
        self.decides(MergeRule::Set, thing)
    }

    /// Adds a [`MergeRule::End`].
    pub fn ends(self, thing: Thing) -> Self {
        self.decides(MergeRule::End, thing)
    }

    /// Gives the last decision its value.
    pub fn to(mut self, value: impl Into<String>) -> Self {
        if let Some(decision) = self.decisions.last_mut() {
            decision.value = Some(value.into());
        }
        self
    }

    /// Adds a side effect. It overrules older decisions, but a newer one does not hold this operation back.
    pub fn also(mut self, merge_rule: MergeRule, thing: Thing) -> Self {
        self.decisions.push(Decision { thing, merge_rule, value: None, is_side_effect: true });
        self
    }

    /// The operation needs a right. An import leaves it out if the chat has revoked that right unknown to the backup, even earlier.
    pub fn requires(mut self, right: Thing) -> Self {
        self.required.push(right);
        self
    }

    /// The author gives access by this right. An import leaves the operation out if the chat had revoked the right by then.
    pub fn allowed_by(mut self, right: Thing) -> Self {
        self.authority.push(right);
        self
    }

    /// The same for an author who opens a channel to somebody. Call it last.
    pub fn allowed_in(self, channel: &NameRef, author: &NameRef) -> Self {
        let effects = self
            .allowed_by(ConflictKey::Activation.of_user(author))
            .allowed_by(ConflictKey::Admission.of_user(author).in_channel(channel));
        effects
            .clone()
            .or_if_private(effects.allowed_by(ConflictKey::Membership.of_user(author).in_channel(channel)))
    }

    /// An import leaves the operation out if the chat has a newer decision about a thing that the operation does not decide.
    pub fn yields_to(mut self, thing: Thing) -> Self {
        self.outdated_by.push(thing);
        self
    }

    /// The operation makes an account or a channel, or gives one a name.
    pub fn introduces(mut self, origin: Origin, name: &NameRef) -> Self {
        self.introduced = Some((origin, name.id(0)));
        self
    }

    /// Adds what every way of deactivating an account decides.
    pub fn with_deactivation(self, user: &NameRef) -> Self {
        self.revokes(ConflictKey::Activation.of_user(user))
            .revokes(ConflictKey::Password.of_user(user))
            .revokes(ConflictKey::Role.of_user(user))
            .also(MergeRule::Revoke, ConflictKey::SecondFactor.of_user(user))
    }

    /// Adds what appointing an administrator decides and needs.
    pub fn with_appointment(self, user: &NameRef) -> Self {
        self.grants(ConflictKey::Role.of_user(user))
            .grants(ConflictKey::FullMembership.of_user(user))
            .requires(ConflictKey::Activation.of_user(user))
            .requires(ConflictKey::FullMembership.of_user(user))
    }

    /// In a private channel, the operation has these other effects instead.
    pub fn or_if_private(mut self, other: Self) -> Self {
        self.in_private_channel = Some(Box::new(other));
        self
    }

    /// Sets [`Effects::is_confidential`], where no [matter](ConflictKey::is_confidential) does.
    pub const fn confidential(mut self) -> Self {
        self.is_confidential = true;
        self
    }

    /// The operation belongs to none of the channels that it names, and gives its users nothing.
    pub const fn with_loose_names(mut self) -> Self {
        self.has_loose_names = true;
        self
    }

    /// No restore repeats the operation, because other records of its backup have the result.
    pub const fn obsolete(mut self) -> Self {
        self.is_obsolete = true;
        self
    }
}
