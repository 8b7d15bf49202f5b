//! Chats with assistants. A chat is a thread in a person's private conversation with a bot.

use papo_protocol::log::{ErasableData, Index, Name, NameKind, NameRef};
use papo_protocol::{ConversationId, LastingId, Record, Refusal};

use super::Apps;
use crate::messages::operations::target;
use crate::{ChatState, channels};

/// The subscription for the start of a chat.
pub(super) const CHAT_STARTED: &str = "assistant_thread_started";

/// Returns the other one in the private conversation in which `root` begins a thread.
pub(super) fn partner_in_chat(chat: &ChatState, author: &Name, root: &Record) -> Result<NameRef, Refusal> {
    let (_, partner) = target::locate(chat, author, root)?;
    partner.filter(|_| root.thread().is_none()).ok_or(Refusal::NoSuchMessage)
}

impl Apps {
    /// Whether each message that a person writes to the bot outside threads starts a chat. Apps with Slack's `agent_view` do not
    /// subscribe to that event, and expect plain messages.
    pub(super) fn has_chats(&self, bot: Index) -> bool {
        self.bot_settings(bot).is_some_and(|settings| settings.assistant)
            && self.is_subscribed(bot, CHAT_STARTED)
    }

    /// The entry that holds the title of the thread with this root.
    pub(super) fn thread_title(&self, root: Index) -> Option<Index> {
        self.titles.get(root).flatten()
    }
}

/// Returns the channel if both may read it. Otherwise the bot would learn of it, or would summarise it for an outsider.
pub(super) fn shared_context(chat: &ChatState, user: Index, bot: Index, id: LastingId) -> Option<Index> {
    let channel = chat.apps.holder_of_id(NameKind::Channel, id)?;
    [user, bot]
        .iter()
        .all(|reader| channels::may_open(chat, *reader, ConversationId::Channel(channel)))
        .then_some(channel)
}

pub(crate) fn remove_thread_title(chat: &mut ChatState, root: Index) {
    chat.erasures.extend(chat.apps.thread_title(root).map(ErasableData::Text));
    chat.apps.titles.remove(root);
}
