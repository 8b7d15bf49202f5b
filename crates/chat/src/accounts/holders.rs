//! The kinds of names that can follow an `@`. They share one table, so that no two of them look alike.

use papo_protocol::log::{Index, Name, Text};

use super::bots::Bot;
use crate::ChatState;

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

impl ChatState {
    pub(crate) fn holder(&self, name: Index) -> Holder {
        match self.accounts.bots.get(&name) {
            Some(Bot::Program { .. }) => Holder::Bot,
            Some(Bot::Hook) => Holder::Hook,
            None if self.accounts.handles.contains(&name) => Holder::Handle,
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
            Holder::Person | Holder::Bot | Holder::Hook => self.accounts.has(name),
            Holder::Handle => true,
        }
    }

    /// Whether an account or a handle has this name, so that nobody can register it.
    pub fn is_taken(&self, name: &Name) -> bool {
        self.accounts.names.find(name).is_some_and(|name| self.is_held(name))
    }

    pub(crate) fn add_name_of_handle(&mut self, handle: Index, name: &Text) {
        self.accounts.names.introduce(handle, name);
        self.accounts.handles.insert(handle);
    }

    /// Frees the name at the entry `index`.
    pub(crate) fn free_name_of_handle(&mut self, handle: Index, index: Index) {
        self.accounts.handles.remove(&handle);
        self.accounts.names.release_name(handle);
        self.accounts.deleted_at = index;
    }
}
