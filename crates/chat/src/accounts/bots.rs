//! Which accounts are those of programs, and who owns them.

use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use super::Accounts;

/// The kind of an account that is not a person's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Bot {
    /// A program with tokens, which takes part like a person.
    Program { owner: Index },
    /// The name under which hooks post. It is not listed, because nobody would read what is sent to it.
    Hook,
}

impl Accounts {
    /// Whether that account is a bot's or a hook's.
    pub fn is_bot(&self, user: Index) -> bool {
        self.bots.contains_key(&user)
    }

    /// The accounts of all bots and hooks.
    pub(crate) fn bots(&self) -> impl Iterator<Item = Index> {
        self.bots.keys().copied()
    }

    /// `None` for a person, and for a hook.
    pub(crate) fn owner_of_bot(&self, user: Index) -> Option<Index> {
        match self.bots.get(&user)? {
            Bot::Program { owner } => Some(*owner),
            Bot::Hook => None,
        }
    }

    pub(crate) fn turn_hook_into_person(&mut self, user: Index) {
        self.bots.remove(&user);
        self.named_by_hooks.insert(user);
    }

    /// Whether a person has taken this account's name from a hook, even if they are deleted now.
    pub(crate) fn was_hook(&self, user: Index) -> bool {
        self.named_by_hooks.contains(&user)
    }
}
