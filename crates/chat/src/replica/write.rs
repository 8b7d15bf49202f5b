use papo_protocol::RequestKey;
use papo_protocol::log::{NameKind, WriteRequest};

use crate::{ChatState, RecordedOutcome, channels};

/// Returns the outcome of this request, if it already has one.
pub(crate) fn recorded_outcome(write: &WriteRequest, chat: &ChatState) -> Option<RecordedOutcome> {
    let author = match (write.authenticated_user, &write.author) {
        (Some(user), _) => user,
        (None, Some(name)) => channels::id_of(chat, NameKind::User, name)?,
        (None, None) => 0,
    };
    chat.recall_attempt(RequestKey::of_user(author, &write.request_id), write.payload.is_imported())
}
