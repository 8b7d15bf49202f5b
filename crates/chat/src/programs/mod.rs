//! How programs get in: bots, hooks and tokens.
//!
//! **Keeps** the tokens, and the settings and keys of hooks. A bot itself is an account.

mod bots;
pub(super) mod hooks;
pub(super) mod operations;
pub(super) mod tokens;

use std::collections::BTreeSet;

use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use self::hooks::Hooks;
use self::tokens::{Purpose, Token, Tokens};
use crate::ChatState;
use crate::ending::{EndedSessions, Ending};
use crate::erasable_text::Texts;

pub(crate) use self::bots::*;
pub use self::hooks::MAX_HOOK_KEYS;
pub use self::tokens::*;

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Programs {
    pub(crate) tokens: Tokens,
    pub(crate) hooks: Hooks,
}

impl Programs {
    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        for token in self.tokens.by_id.values_mut() {
            if let Purpose::Account(label) = &mut token.purpose {
                texts.fill(label, "name")?;
            }
        }
        Some(())
    }
}

impl Programs {
    pub(crate) fn token(&self, id: u64) -> Option<&Token> {
        self.tokens.by_id.get(&id)
    }

    /// The valid tokens of both kinds.
    pub(crate) fn tokens(&self) -> impl Iterator<Item = &Token> {
        self.tokens.by_id.values()
    }

    /// The ids of the tokens that the user has, or has made.
    pub(crate) fn token_ids_of(&self, user: Index) -> impl Iterator<Item = u64> {
        self.tokens.by_account.of(user)
    }

    /// The tokens of an account, of both kinds.
    pub(crate) fn tokens_of(&self, user: Index) -> impl Iterator<Item = &Token> {
        self.token_ids_of(user).filter_map(|id| self.token(id)).filter(move |token| token.user == user)
    }

    /// The tokens with these ids, each once and in the order of their ids.
    pub(crate) fn tokens_among(&self, ids: impl IntoIterator<Item = u64>) -> Vec<&Token> {
        BTreeSet::from_iter(ids).into_iter().filter_map(|id| self.token(id)).collect()
    }
}

pub(crate) fn end_in_programs(chat: &mut ChatState, ending: Ending) {
    match ending {
        Ending::Sessions(user, EndedSessions::One(session)) => {
            revoke_token_of_session(chat, user, session);
        }
        Ending::Credentials(user) | Ending::AccountDeactivated(user) | Ending::AccountDeleted(user) => {
            revoke_tokens_of(chat, user);
        }
        Ending::ChannelDeleted(channel) => {
            let ids = hooks_of(chat, channel).iter().map(|token| token.digest.id()).collect();
            revoke_tokens(chat, ids);
        }
        Ending::Sessions(_, EndedSessions::AllBut(_) | EndedSessions::All) | Ending::SessionKey => {}
    }
}
