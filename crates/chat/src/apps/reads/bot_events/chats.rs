//! What the events of a chat with an assistant have besides those of other threads.

use papo_protocol::log::Index;
use papo_protocol::{ConversationId, Operation};

use super::find::{Event, Search};
use crate::apps::assistants::CHAT_STARTED;
use crate::{ChatState, apps};

impl Search {
    /// Slack's assistants answer only inside threads. So the message that starts a chat counts as a reply to itself.
    pub(super) fn add_chat_start(&self, event: &mut Event) {
        let extensions = event.entry.payload.operation().and_then(Operation::extensions);
        let is_question =
            extensions.is_some_and(|keys| keys.reply_to.is_none() && !keys.bot) && event.user != self.bot;
        if !self.has_chats || !is_question || !matches!(event.conversation, Some(ConversationId::User(_))) {
            return;
        }
        if event.entry.extras().chat.is_some_and(|start| start.empty) {
            event.subscriptions.retain(|name| *name == "im_created");
        }
        event.subscriptions.insert(0, CHAT_STARTED);
        event.root = Some(event.entry.clone());
    }
}

impl Event {
    /// The channel that the person means in a chat.
    pub(super) fn context(&self, chat: &ChatState, bot: Index) -> Option<Index> {
        let id = match self.entry.payload.operation()? {
            Operation::SetThreadContext(set) => set.context?,
            _ if self.subscriptions.contains(&CHAT_STARTED) => self.entry.extras().chat?.context?,
            _ => return None,
        };
        apps::shared_context(chat, self.user, bot, id)
    }
}
