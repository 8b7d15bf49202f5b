//! Refuses requests for mail and calls while the chat cannot offer them.

use papo_access::Received;
use papo_chat::{ChatState, Live};
use papo_protocol::wire::reply::Reason;
use papo_protocol::{Operation, Refusal};

/// Refuses to accept a mail that nobody would send.
pub(super) fn check_mail(chat: &ChatState, live: &Live, request: &Received) -> Result<(), Reason> {
    if !request.asks_for_mail() || live.mail.sends_mail(chat) { Ok(()) } else { Err(Refusal::MailOff.into()) }
}

/// Whether the request would start a call that nobody could join.
pub(super) fn starts_unavailable_call(chat: &ChatState, live: &Live, request: &Received) -> bool {
    request.extras.call
        && request.body.operation().and_then(Operation::text).is_some()
        && !live.calls.are_calls_available(chat)
}
