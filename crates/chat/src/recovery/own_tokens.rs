//! Ends the tokens in a person's own name when they log out everywhere or get a new password. A session is enough to make a token, so a
//! thief would otherwise stay in.

use papo_protocol::Operation;
use papo_protocol::log::Index;

use super::LONGEST_WAY;
use crate::operation::ApplyContext;
use crate::{ChatState, credentials, programs, timekeeping};

/// Call it before the operation is applied. An account that it makes or protects has no tokens yet.
pub(crate) fn will_end_tokens(chat: &ChatState, operation: &Operation, context: ApplyContext) -> bool {
    operation.ends_tokens()
        && programs::ends_own_tokens(chat, context)
        && chat.accounts.is_protected(context.author)
        && chat.accounts.is_person(context.author)
}

pub(crate) fn end_tokens_with_sessions(chat: &mut ChatState, user: Index) {
    programs::revoke_own_tokens(chat, user);
    chat.recovery.tokens_ended_at.insert(user, timekeeping::erasing_time(chat));
}

/// Whether the operation makes a token with a session that has just ended. Until the next login, the account has no device.
pub(super) fn is_late_token(chat: &ChatState, user: Index, operation: &Operation) -> bool {
    let ended_at = chat.recovery.tokens_ended_at.get(&user);
    matches!(operation, Operation::CreateToken(_) | Operation::CreateReadToken(_))
        && ended_at.is_some_and(|time| timekeeping::erasing_time(chat) < time.plus(LONGEST_WAY))
        && !credentials::has_devices(chat, user)
}
