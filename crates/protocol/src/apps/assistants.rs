//! Chats with assistants. A chat is a thread in a person's private conversation with a bot.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::LastingId;
use crate::log::Text;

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
