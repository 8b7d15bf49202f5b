//! The kinds of names that can follow an `@`. They share one table, so that no two of them look alike.

use papo_protocol::log::{Index, Name, Text};

use super::Accounts;
use super::bots::Bot;

/// Who or what has a name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Holder {
    /// A person, who may have no account yet.
    Person,
    /// A program with tokens.
    Bot,
    /// One or more hooks, which may all have ended.
    Hook,
    /// The members of a channel. A handle has no account, and never acts.
    Handle,
}

impl Accounts {
    pub(crate) fn holder(&self, name: Index) -> Holder {
        match self.bots.get(&name) {
            Some(Bot::Program { .. }) => Holder::Bot,
            Some(Bot::Hook) => Holder::Hook,
            None if self.handles.contains(&name) => Holder::Handle,
            None => Holder::Person,
        }
    }

    pub(crate) fn is_person(&self, name: Index) -> bool {
        self.holder(name) == Holder::Person
    }

    pub(crate) fn is_hook(&self, name: Index) -> bool {
        self.holder(name) == Holder::Hook
    }

    pub(crate) fn is_handle(&self, name: Index) -> bool {
        self.holder(name) == Holder::Handle
    }

    /// Whether an account or a handle has the name with this id.
    pub(crate) fn is_held(&self, name: Index) -> bool {
        match self.holder(name) {
            Holder::Person | Holder::Bot | Holder::Hook => self.has(name),
            Holder::Handle => true,
        }
    }

    /// Whether an account or a handle has this name, so that nobody can register it.
    pub fn is_taken(&self, name: &Name) -> bool {
        self.names.find(name).is_some_and(|name| self.is_held(name))
    }

    pub(crate) fn add_name_of_handle(&mut self, handle: Index, name: &Text) {
        self.names.introduce(handle, name);
        self.handles.insert(handle);
    }

    /// Frees the name at the entry `index`.
    pub(crate) fn free_name_of_handle(&mut self, handle: Index, index: Index) {
        self.handles.remove(&handle);
        self.names.release_name(handle);
        self.deleted_at = index;
    }
}
