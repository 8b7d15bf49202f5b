use papo_protocol::operation::{LevelChoice, SetNotifyLevel};
use papo_protocol::{ConversationId, NotifyLevel, Refusal};

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::preferences::levels::note_watching;
use crate::views::Change;
use crate::{ChatState, channels};

impl Rule for SetNotifyLevel {
    fn use_state(&mut self, _: &ChatState) {
        // The log must not hold a name that is never checked: a restore would list it.
        self.with.take_if(|_| self.channel.is_some());
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let conversation = match (&self.channel, &self.with) {
            (Some(channel), _) => {
                ConversationId::Channel(channels::require_participant(chat, context, channel)?)
            }
            (None, Some(with)) => {
                chat.accounts.user_names().require(with, Refusal::NoSuchUser)?;
                if !context.is_restored
                    && !chat.channels.may_look_back(context.author, with.id(context.index))
                {
                    return Err(Refusal::NoSuchUser);
                }
                ConversationId::User(with.id(context.index))
            }
            (None, None) => return Err(Refusal::NoSuchChannel),
        };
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
