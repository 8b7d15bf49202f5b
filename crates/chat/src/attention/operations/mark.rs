//! What the operations have in common by which people mark a message for themselves.
//!
//! They name its conversation, so that a backup drops them with it. But they are private, so no conversation shows them.

use papo_protocol::attention::operations::mark::Marked;
use papo_protocol::{ConversationId, Refusal};

use crate::operation::ApplyContext;
use crate::views::{Change, Mark};
use crate::{ChatState, channels};

/// The method that the rules of all such operations share.
macro_rules! mark_rule {
    () => {
        fn authorize(
            &mut self,
            chat: &ChatState,
            author: &papo_protocol::log::Name,
            entry: &papo_protocol::Record,
        ) -> Result<(), Refusal> {
            (self.channel, self.dst) = crate::messages::operations::target::locate(chat, author, entry)?;
            self.thread = entry.thread();
            Ok(())
        }
    };
}
pub(crate) use mark_rule;

/// Its conversation, if the author may read that.
pub(super) fn require_readable_mark(
    marked: &Marked<'_>,
    chat: &ChatState,
    context: ApplyContext,
) -> Result<ConversationId, Refusal> {
    let are_earlier =
        [marked.message].iter().chain(&marked.thread).all(|index| (1..context.index).contains(index));
    let conversation = marked.conversation.map(|conversation| conversation.id(0));
    let may_read = |of: &ConversationId| context.is_restored || channels::may_open(chat, context.author, *of);
    conversation.filter(|of| are_earlier && may_read(of)).ok_or(Refusal::NoSuchMessage)
}

pub(super) fn apply_mark(
    marked: &Marked<'_>,
    chat: &mut ChatState,
    context: ApplyContext,
    mark: Mark,
) -> Result<(), Refusal> {
    let (user, conversation) = (context.author, require_readable_mark(marked, chat, context)?);
    // Nothing is counted for somebody who has not joined, so these would silently do nothing.
    if let (Mark::Unread | Mark::Following(true), ConversationId::Channel(channel)) = (mark, conversation)
        && !context.is_restored
        && !chat.channels.is_member(user, channel)
    {
        return Err(Refusal::NotAMember);
    }
    chat.note(Change::Marked { user, conversation, message: marked.message, thread: marked.thread, mark });
    Ok(())
}
