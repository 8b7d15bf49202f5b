use papo_protocol::operation::{LevelChoice, SetNotifyLevel};
use papo_protocol::{ConversationId, NotifyLevel, Refusal};

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::preferences::levels::{note_watching, require_own_conversation};
use crate::views::Change;

impl Rule for SetNotifyLevel {
    fn use_state(&mut self, _: &ChatState) {
        // The log must not hold a name that is never checked: a restore would list it.
        self.with.take_if(|_| self.channel.is_some());
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let conversation =
            require_own_conversation(chat, context, self.channel.as_ref(), self.with.as_ref())?;
        let levels = &mut chat.preferences.notifications.entry(context.author).or_default().levels;
        match self.level {
            LevelChoice::All => levels.insert(conversation, NotifyLevel::All),
            LevelChoice::Mentions => levels.insert(conversation, NotifyLevel::Mentions),
            LevelChoice::None => levels.insert(conversation, NotifyLevel::None),
            LevelChoice::Default => levels.remove(&conversation),
        };
        if let ConversationId::Channel(channel) = conversation {
            chat.preferences.watchers.remove(&(channel, context.author));
            chat.preferences
                .watchers
                .extend((self.level == LevelChoice::All).then_some((channel, context.author)));
            note_watching(chat, context.author, channel);
        }
        chat.note(Change::Preferences { user: context.author });
        Ok(())
    }
}

impl NoConsequences for SetNotifyLevel {}
