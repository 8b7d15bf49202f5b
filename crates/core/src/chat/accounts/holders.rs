//! The kinds of names that can follow an `@`. They share one table, so that no two of them look alike.

use super::bots::Bot;
use crate::chat::ChatState;
use crate::log::{Index, Name, Text};

/// Who or what has a name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::chat) enum Holder {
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
    pub(in crate::chat) fn holder(&self, name: Index) -> Holder {
        match self.accounts.bots.get(&name) {
            Some(Bot::Program { .. }) => Holder::Bot,
            Some(Bot::Hook) => Holder::Hook,
            None if self.accounts.handles.contains(&name) => Holder::Handle,
            None => Holder::Person,
        }
    }

    pub(in crate::chat) fn is_person(&self, name: Index) -> bool {
        self.holder(name) == Holder::Person
    }

    pub(in crate::chat) fn is_hook(&self, name: Index) -> bool {
        self.holder(name) == Holder::Hook
    }

    pub(in crate::chat) fn is_handle(&self, name: Index) -> bool {
        self.holder(name) == Holder::Handle
    }

    /// Whether an account or a handle has the name with this id.
    pub(in crate::chat) fn is_held(&self, name: Index) -> bool {
        match self.holder(name) {
            Holder::Person | Holder::Bot | Holder::Hook => self.accounts.has(name),
            Holder::Handle => true,
        }
    }

    /// Whether an account or a handle has this name, so that nobody can register it.
    pub fn is_taken(&self, name: &Name) -> bool {
        self.accounts.names.find(name).is_some_and(|name| self.is_held(name))
    }

    pub(in crate::chat) fn add_name_of_handle(&mut self, handle: Index, name: &Text) {
        self.accounts.names.introduce(handle, name);
        self.accounts.handles.insert(handle);
    }

    /// Frees the name at the entry `index`.
    pub(in crate::chat) fn free_name_of_handle(&mut self, handle: Index, index: Index) {
        self.accounts.handles.remove(&handle);
        self.accounts.names.release_name(handle);
        self.accounts.deleted_at = index;
    }
}
