//! Ends the tokens in a person's own name when they log out everywhere or get a new password. A session is enough to make a token, so a
//! thief would otherwise stay in.

use super::LONGEST_WAY;
use crate::chat::operation::ApplyContext;
use crate::chat::{ChatState, Operation};
use crate::log::Index;

impl Operation {
    /// Whether it ends its author's own tokens, unless its request has `keep_tokens`.
    pub fn ends_tokens(&self) -> bool {
        match self {
            Self::Logout(logout) => logout.all,
            Self::SetPassword(_) => true,
            Self::Login(login) => login.grant.is_some_and(|grant| grant.is_named()),
            _ => false,
        }
    }
}

impl ChatState {
    /// Call it before the operation is applied. An account that it makes or protects has no tokens yet.
    pub(in crate::chat) fn will_end_tokens(&self, operation: &Operation, context: ApplyContext) -> bool {
        operation.ends_tokens()
            && self.ends_own_tokens(context)
            && self.accounts.is_protected(context.author)
            && self.is_person(context.author)
    }

    pub(in crate::chat) fn end_tokens_with_sessions(&mut self, user: Index) {
        self.revoke_own_tokens(user);
        self.recovery.tokens_ended_at.insert(user, self.erasing_time());
    }

    /// Whether the operation makes a token with a session that has just ended. Until the next login, the account has no device.
    pub(super) fn is_late_token(&self, user: Index, operation: &Operation) -> bool {
        let ended_at = self.recovery.tokens_ended_at.get(&user);
        matches!(operation, Operation::CreateToken(_) | Operation::CreateReadToken(_))
            && ended_at.is_some_and(|time| self.erasing_time() < time.plus(LONGEST_WAY))
            && !self.has_devices(user)
    }
}
