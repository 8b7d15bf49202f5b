//! Chats with assistants. A chat is a thread in a person's private conversation with a bot.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::messages::operations::target;
use crate::chat::{ChatState, ConversationId, LastingId, Record, Refusal};
use crate::log::{ErasableData, Index, Name, NameKind, NameRef, Text};

/// The subscription for the start of a chat.
pub(super) const CHAT_STARTED: &str = "assistant_thread_started";

/// What a person says about a new chat with an assistant, beside its first message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
pub struct ChatStart {
    /// The channel that the person was looking at, by its id from `ids`. It is left out unless both may read it.
    #[schemars(with = "Option<String>")]
    pub context: Option<LastingId>,
    /// Whether the message only opens the chat, so that the assistant does not get it as a question.
    pub empty: bool,
}

/// A question that an assistant suggests.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Prompt {
    /// The label of its button.
    pub title: Text,
    /// What that button sends.
    pub message: Text,
}

impl Prompt {
    /// The most prompts that are shown together.
    pub const MAX: usize = 4;
    /// The most characters of a title.
    pub const TITLE_CHARS: usize = 300;
    /// The most bytes of a message, as for any other.
    pub const MESSAGE_BYTES: usize = 8192;

    /// A prompt with these texts.
    pub fn new(title: &str, message: &str) -> Self {
        Self { title: title.into(), message: message.into() }
    }

    /// Whether it has both texts, and they are within their limits.
    pub fn is_valid(&self) -> bool {
        has_length(&self.title, Self::TITLE_CHARS)
            && has_length(&self.message, Self::MESSAGE_BYTES)
            && self.message.len() <= Self::MESSAGE_BYTES
    }

    pub(super) fn are_valid(prompts: &[Self]) -> bool {
        prompts.len() <= Self::MAX && prompts.iter().all(Self::is_valid)
    }
}

/// Whether a text is not blank, and has at most that many characters.
pub(super) fn has_length(text: &Text, most: usize) -> bool {
    text.as_str().is_some_and(|text| !text.trim().is_empty() && text.chars().count() <= most)
}

/// Returns the other one in the private conversation in which `root` begins a thread.
pub(super) fn partner_in_chat(chat: &ChatState, author: &Name, root: &Record) -> Result<NameRef, Refusal> {
    let (_, partner) = target::locate(chat, author, root)?;
    partner.filter(|_| root.thread().is_none()).ok_or(Refusal::NoSuchMessage)
}

impl ChatState {
    /// Whether each message that a person writes to the bot outside threads starts a chat. Apps with Slack's `agent_view` do not
    /// subscribe to that event, and expect plain messages.
    pub(super) fn has_chats(&self, bot: Index) -> bool {
        self.bot_settings(bot).is_some_and(|settings| settings.assistant)
            && self.is_subscribed(bot, CHAT_STARTED)
    }

    /// Returns the channel if both may read it. Otherwise the bot would learn of it, or would summarise it for an outsider.
    pub(super) fn shared_context(&self, user: Index, bot: Index, id: LastingId) -> Option<Index> {
        let channel = self.holder_of_id(NameKind::Channel, id)?;
        [user, bot]
            .iter()
            .all(|reader| self.may_open(*reader, ConversationId::Channel(channel)))
            .then_some(channel)
    }

    /// The entry that holds the title of the thread with this root.
    pub(super) fn thread_title(&self, root: Index) -> Option<Index> {
        self.apps.titles.get(root).flatten()
    }

    pub(in crate::chat) fn remove_thread_title(&mut self, root: Index) {
        self.erasures.extend(self.thread_title(root).map(ErasableData::Text));
        self.apps.titles.remove(root);
    }
}
