//! How programs get in: bots, hooks and tokens.
//!
//! **Keeps** the tokens. A bot itself is an account.
//!
//! **Uses** `accounts` and `channels`.

mod bots;
pub(super) mod operations;
pub(super) mod reads;
pub(super) mod tokens;

use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use self::tokens::{Purpose, Token, Tokens};
use super::ChatState;
use super::ending::{EndedSessions, Ending};
use super::snapshot::Texts;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Programs {
    tokens: Tokens,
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

impl ChatState {
    pub(super) fn token(&self, id: u64) -> Option<&Token> {
        self.programs.tokens.by_id.get(&id)
    }

    /// The valid tokens of both kinds.
    pub(super) fn tokens(&self) -> impl Iterator<Item = &Token> {
        self.programs.tokens.by_id.values()
    }

    /// Whether a hook of this account posts to the channel.
    pub(super) fn has_hook(&self, channel: Index, user: Index) -> bool {
        self.programs.tokens.has_hook(channel, user)
    }

    pub(super) fn end_in_programs(&mut self, ending: Ending) {
        match ending {
            Ending::Sessions(user, EndedSessions::One(session)) => {
                self.revoke_token_of_session(user, session);
            }
            Ending::Credentials(user) | Ending::AccountDeactivated(user) | Ending::AccountDeleted(user) => {
                self.revoke_tokens_of(user);
            }
            Ending::ChannelDeleted(channel) => {
                self.revoke_tokens(|token| token.purpose == Purpose::Hook(channel));
            }
            Ending::Sessions(_, EndedSessions::AllBut(_) | EndedSessions::All) | Ending::SessionKey => {}
        }
    }
}
