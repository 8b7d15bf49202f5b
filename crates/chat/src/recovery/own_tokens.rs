//! Ends the tokens in a person's own name when they log out everywhere or get a new password. A session is enough to make a token, so a
//! thief would otherwise stay in.

use papo_protocol::Operation;
use papo_protocol::log::Index;

use super::LONGEST_WAY;
use crate::ChatState;
use crate::operation::ApplyContext;

impl ChatState {
    /// Call it before the operation is applied. An account that it makes or protects has no tokens yet.
    pub(crate) fn will_end_tokens(&self, operation: &Operation, context: ApplyContext) -> bool {
        operation.ends_tokens()
            && self.ends_own_tokens(context)
            && self.accounts.is_protected(context.author)
            && self.is_person(context.author)
    }

    pub(crate) fn end_tokens_with_sessions(&mut self, user: Index) {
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
