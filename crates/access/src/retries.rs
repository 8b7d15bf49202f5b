//! Recognises a write that the log has already, by its request id.

use papo_chat::ChatState;
use papo_chat::replica::Answer as Verdict;
use papo_protocol::RequestKey;
use papo_protocol::log::{Index, RequestId};
use papo_protocol::wire::request::Body;

use crate::Received;

impl Received {
    pub(crate) fn id(&self, fallback: &RequestId) -> RequestId {
        self.request_id.clone().map_or_else(|| fallback.clone(), RequestId::Client)
    }

    /// The answer that an earlier attempt of this write got. Its target may have been deleted since, or its author removed.
    pub fn earlier_verdict(&self, chat: &ChatState, fallback: &RequestId) -> Option<Verdict> {
        self.earlier_verdict_of(chat, self.authenticated_user?, fallback)
    }

    /// The same for an author who need not be authenticated, as in a restore.
    pub fn earlier_verdict_of(
        &self,
        chat: &ChatState,
        author: Index,
        fallback: &RequestId,
    ) -> Option<Verdict> {
        let is_import = matches!(self.body, Body::Import { .. } | Body::Restore(_));
        let earlier = chat.recall_attempt(RequestKey::of_user(author, &self.id(fallback)), is_import)?;
        Some(Verdict::Written { outcome: earlier.outcome, index: earlier.index })
    }

    /// Whether the log has an earlier attempt of this write, by that author.
    pub(crate) fn is_retry(&self, chat: &ChatState, author: Option<Index>) -> bool {
        let id = self.request_id.clone().map(RequestId::Client);
        id.zip(author).is_some_and(|(id, author)| self.earlier_verdict_of(chat, author, &id).is_some())
    }
}
