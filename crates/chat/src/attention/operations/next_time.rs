use papo_protocol::Refusal;
use papo_protocol::operation::SetNextTime;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, schedule};

impl Rule for SetNextTime {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        let (user, Self { target, at, .. }) = (context.author, self);
        let is_awaited = chat.schedule.repetitions.resume_at((user, *target), *at);
        if chat.attention.reminders.get(user, *target).is_none() {
            // A backup does not say which messages were sent for a schedule.
            if is_awaited || context.is_restored {
                schedule::reschedule(chat, user, *target, *at);
            }
        } else if is_awaited {
            chat.attention.reminders.reschedule(user, *target, *at, context.index);
            chat.note(Change::Saved { user });
        }
        Ok(())
    }
}

impl NoConsequences for SetNextTime {}
