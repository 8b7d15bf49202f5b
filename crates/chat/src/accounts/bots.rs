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

    /// The bots that the user owns, the oldest first.
    pub(crate) fn bots_of(&self, owner: Index) -> impl Iterator<Item = Index> {
        self.indexes.bots_by_owner.of(owner)
    }

    /// `None` makes the account no bot's. The caller reindexes it.
    pub(super) fn set_bot(&mut self, user: Index, bot: Option<Bot>) {
        if let Some(Bot::Program { owner }) = self.bots.remove(&user) {
            self.indexes.bots_by_owner.remove(owner, user);
        }
        if let Some(Bot::Program { owner }) = bot {
            self.indexes.bots_by_owner.insert(owner, user);
        }
        self.bots.extend(bot.map(|bot| (user, bot)));
    }

    pub(crate) fn turn_hook_into_person(&mut self, user: Index) {
        self.set_bot(user, None);
        self.named_by_hooks.insert(user);
        self.reindex(user);
    }

    /// Whether a person has taken this account's name from a hook, even if they are deleted now.
    pub(crate) fn was_hook(&self, user: Index) -> bool {
        self.named_by_hooks.contains(&user)
    }
}
