use papo_protocol::Refusal;
use papo_protocol::files::operations::add_emoji::is_standard;
use papo_protocol::log::Index;
use papo_protocol::operation::AddEmoji;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, files};

impl Rule for AddEmoji {
    fn check_texts(&self, chat: &ChatState, _: Index) -> Result<(), Refusal> {
        let name = self.name.as_str().unwrap_or_default();
        let namesakes = chat.files.emoji_named(name);
        // A retry finds its own emoji.
        let is_free = namesakes.is_empty() || namesakes.contains(&self.file);
        if is_free && !is_standard(name) { Ok(()) } else { Err(Refusal::EmojiExists) }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        files::add_emoji(chat, context, self)?;
        // An import would signal thousands to everybody.
        if !context.is_restored {
            chat.note(Change::Emoji { removed: None });
        }
        Ok(())
    }
}

impl NoConsequences for AddEmoji {}
