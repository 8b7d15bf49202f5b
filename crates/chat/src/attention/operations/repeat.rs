use papo_protocol::log::Index;
use papo_protocol::operation::Repeat;
use papo_protocol::{ConversationId, Refusal};

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, attention, schedule};

/// The conversation of the author's scheduled message, or of the message of their reminder.
fn conversation_of(chat: &ChatState, author: Index, target: Index) -> Option<ConversationId> {
    let of_reminder =
        || chat.attention.reminders.get(author, target).and(attention::saved_in(chat, author, target));
    chat.schedule.conversation_of(author, target).or_else(of_reminder)
}

impl Rule for Repeat {
    fn use_author(&mut self, chat: &ChatState, author: Index) {
        self.channel = match conversation_of(chat, author, self.target) {
            Some(ConversationId::Channel(channel)) => {
                Some(chat.channels.channel_names().name(channel).into())
            }
            Some(ConversationId::User(_)) | None => None,
        };
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        let target @ (user, message) = (context.author, self.target);
        // A restore has no scheduled message that was replaced later, but must pass its rule on.
        if !context.is_restored {
            conversation_of(chat, user, message).ok_or(Refusal::NotScheduled)?;
            if self.rule.is_some() && !chat.schedule.can_repeat(user, message) {
                return Err(Refusal::CannotRepeat);
            }
        }
        match &self.rule {
            Some(rule) => schedule::set_repetition(chat, target, rule, context.index),
            // It has just been sent, and was only kept for its next time.
            None if chat.schedule.repetitions.lacks_time(target) => {
                schedule::end_scheduled(chat, user, message, &[]);
            }
            None => schedule::end_repetition(chat, target),
        }
        if let Some(last) = chat.attention.reminders.passed_time(user, message) {
            chat.schedule.repetitions.finish(target, last);
        }
        let is_reminder = chat.attention.reminders.get(user, message).is_some();
        chat.note(if is_reminder { Change::Saved { user } } else { Change::Scheduled { user } });
        Ok(())
    }
}

impl Consequences for Repeat {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let repeated = context.chat.schedule.repetitions.repeats((context.entry.author, self.target));
        repeated.then(|| format!("a repetition of {} was changed or stopped", context.author()))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
