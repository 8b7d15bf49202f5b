//! How programs get in: bots, hooks and tokens.
//!
//! **Keeps** the tokens. A bot itself is an account.

mod bots;
pub(super) mod operations;
pub(super) mod reads;
pub(super) mod tokens;

use serde::{Deserialize, Serialize};

use self::tokens::{Purpose, Token, Tokens};
use crate::ChatState;
use crate::ending::{EndedSessions, Ending};
use crate::erasable_text::Texts;

pub(crate) use self::bots::*;
pub use self::tokens::*;

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Programs {
    pub(crate) tokens: Tokens,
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
            revoke_tokens(chat, |token| token.purpose == Purpose::Hook(channel));
        }
        Ending::Sessions(_, EndedSessions::AllBut(_) | EndedSessions::All) | Ending::SessionKey => {}
    }
}
