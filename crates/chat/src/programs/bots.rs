//! Who manages bots, hooks and tokens, and what becomes of the names of hooks.
//!
//! In the rules here, the author 0 is an operator: nobody else can request these operations without a name.

use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::log::{Index, NameRef};

use super::tokens::{Purpose, Token};
use crate::ChatState;
use crate::accounts::bots::Bot;
use crate::operation::ApplyContext;

impl ChatState {
    /// Without an administrator, only an operator could make one, so then everybody with a password may.
    pub(super) fn may_create_bot(&self, user: Index) -> bool {
        let is_person = self.is_person(user) && !self.is_guest(user) && self.accounts.is_protected(user);
        user == OPERATOR || self.accounts.is_admin(user) || is_person && !self.accounts.has_admin()
    }

    pub(crate) fn may_manage_bot(&self, user: Index, bot: Index) -> bool {
        let Some(owner) = self.owner_of_bot(bot) else { return false };
        user == OPERATOR || user == owner && !self.is_guest(user) || self.accounts.is_admin(user)
    }

    pub(super) fn may_manage_hooks(&self, user: Index, channel: Index) -> bool {
        if user == OPERATOR { self.may_read(None, channel) } else { self.may_moderate(user, channel) }
    }

    /// Whether the token is listed for the user.
    pub(super) fn may_manage_token(&self, user: Index, token: &Token) -> bool {
        user == OPERATOR
            || match token.purpose {
                Purpose::Account(_) => token.user == user || self.may_manage_bot(user, token.user),
                Purpose::Hook(channel) => self.may_manage_hooks(user, channel),
            }
    }

    /// Gives a bot the name that the entry introduces, or one that nobody has registered. Returns its id.
    pub(super) fn add_bot(
        &mut self,
        context: ApplyContext,
        name: &NameRef,
        bot: Bot,
    ) -> Result<Index, Refusal> {
        let user = name.id(context.index);
        // Hooks may share an account.
        if bot == Bot::Hook && self.is_hook(user) && self.accounts.has(user) {
            return Ok(user);
        }
        self.add_account(context, name, Some(bot))?;
        self.replace_topics_of(user, context.index);
        Ok(user)
    }

    /// Whether hooks had this name, and all of them have ended.
    fn is_former_hook(&self, user: Index) -> bool {
        self.rules().has_inheritance() && self.is_hook(user) && !self.programs.tokens.is_used_by(user)
    }

    /// Lets anybody register a name whose hooks have ended. Their messages keep it.
    pub(super) fn free_name_of_hooks(&mut self, user: Index) {
        if self.is_former_hook(user) {
            self.accounts.remove(user);
        }
    }

    /// Gives such a name to the person who registers it.
    pub(crate) fn take_name_of_hooks(&mut self, user: Index) {
        if self.is_former_hook(user) {
            self.turn_hook_into_person(user);
            // Clients of the old system know only the public topic of a name.
            self.make_inbox_public(user);
        }
    }

    pub(crate) fn free_names_of_all_hooks(&mut self) {
        for user in self.bots().collect::<Vec<_>>() {
            self.free_name_of_hooks(user);
        }
    }
}
