//! The accounts of programs, and who manages them and their tokens.
//!
//! In the rules here, the author 0 is an operator: nobody else can request these operations without a name.

use serde::{Deserialize, Serialize};

use super::credentials::AccountState;
use crate::chat::channels::tips::ConversationId;
use crate::chat::operation::ApplyContext;
use crate::chat::outcome::Refusal;
use crate::chat::programs::tokens::{Purpose, Token};
use crate::chat::state::ChatState;
use crate::log::{Index, NameRef};

/// The id that stands for an operator.
pub(in crate::chat) const OPERATOR: Index = 0;

/// The kind of an account that is not a person's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::chat) enum Bot {
    /// A program with tokens, which takes part like a person.
    Program { owner: Index },
    /// The name under which hooks post. It is not listed, because nobody would read what is sent to it.
    Hook,
}

impl ChatState {
    /// Whether that account is a bot's or a hook's.
    pub fn is_bot(&self, user: Index) -> bool {
        self.bots.contains_key(&user)
    }

    /// Without an administrator, only an operator could make one, so then everybody with a password may.
    pub(in crate::chat) fn may_create_bot(&self, user: Index) -> bool {
        let is_person = !self.is_bot(user) && !self.is_guest(user) && self.accounts.is_protected(user);
        user == OPERATOR || self.accounts.is_admin(user) || is_person && !self.accounts.has_admin()
    }

    pub(in crate::chat) fn may_manage_bot(&self, user: Index, bot: Index) -> bool {
        let Some(&Bot::Program { owner }) = self.bots.get(&bot) else { return false };
        user == OPERATOR || user == owner && !self.is_guest(user) || self.accounts.is_admin(user)
    }

    pub(in crate::chat) fn may_manage_hooks(&self, user: Index, channel: Index) -> bool {
        if user == OPERATOR { self.may_read(None, channel) } else { self.may_moderate(user, channel) }
    }

    /// Whether the token is listed for the user.
    pub(in crate::chat) fn may_manage_token(&self, user: Index, token: &Token) -> bool {
        user == OPERATOR
            || match token.purpose {
                Purpose::Account(_) => token.user == user || self.may_manage_bot(user, token.user),
                Purpose::Hook(channel) => self.may_manage_hooks(user, channel),
            }
    }

    /// Gives a bot the name that the entry introduces, or one that nobody has registered. Returns its id.
    pub(in crate::chat) fn add_bot(
        &mut self,
        context: ApplyContext,
        name: &NameRef,
        bot: Bot,
    ) -> Result<Index, Refusal> {
        let user = self.add_account(context, name, bot == Bot::Hook)?;
        self.bots.insert(user, bot);
        Ok(user)
    }

    /// The same for any account without a password that somebody else makes.
    pub(in crate::chat) fn add_account(
        &mut self,
        context: ApplyContext,
        name: &NameRef,
        is_hook: bool,
    ) -> Result<Index, Refusal> {
        let user = name.id(context.index);
        match name {
            NameRef::New(name) => self.users.introduce(user, name),
            _ if user == 0 || self.users.is_deleted(user) => return Err(Refusal::UserExists),
            _ if is_hook && self.is_hook(user) && self.accounts.has(user) => return Ok(user),
            // A restore has reserved the name.
            _ if context.is_restored => {}
            _ if self.accounts.has(user) || self.users.is_listed(user) => return Err(Refusal::UserExists),
            // Nothing would tell its messages from those of the hooks that had the name.
            _ if !is_hook && self.is_hook(user) => return Err(Refusal::UserExists),
            _ => {}
        }
        self.accounts.set_state(user, AccountState::Passwordless, context.index);
        self.replace_topics_of(user, context.index);
        Ok(user)
    }

    pub(in crate::chat) fn is_hook(&self, user: Index) -> bool {
        self.bots.get(&user) == Some(&Bot::Hook)
    }

    /// Whether hooks had this name, and all of them have ended.
    fn is_former_hook(&self, user: Index) -> bool {
        self.has_inheritance() && self.is_hook(user) && !self.tokens.is_used_by(user)
    }

    /// Lets anybody register a name whose hooks have ended. Their messages keep it.
    pub(in crate::chat) fn free_name_of_hooks(&mut self, user: Index) {
        if self.is_former_hook(user) {
            self.accounts.remove(user);
        }
    }

    /// Gives such a name to the person who registers it.
    pub(in crate::chat) fn take_name_of_hooks(&mut self, user: Index) {
        if self.is_former_hook(user) {
            self.bots.remove(&user);
            self.named_by_hooks.insert(user);
            // Clients of the old system know only the public topic of a name.
            self.private_topics.make_public(ConversationId::User(user));
        }
    }
}

impl ApplyContext {
    /// Refuses what is not allowed, unless it was in a backup. An import from another system must grant no access.
    pub(in crate::chat) fn require(self, is_allowed: bool) -> Result<(), Refusal> {
        if self.is_restored || is_allowed && !self.is_imported { Ok(()) } else { Err(Refusal::Denied) }
    }
}
