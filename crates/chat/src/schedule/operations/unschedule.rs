use papo_protocol::Refusal;
use papo_protocol::operation::Unschedule;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, schedule};

impl Rule for Unschedule {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if !context.is_restored && !chat.schedule.all.contains_key(&(context.author, self.target)) {
            return Err(Refusal::NotScheduled);
        }
        let later = chat.schedule.later_parts(context.author, self.target).map(|(entry, _)| entry);
        for entry in later.chain([self.target]).collect::<Vec<_>>() {
            schedule::end_scheduled(chat, context.author, entry, &[]);
        }
        Ok(())
    }
}

impl Consequences for Unschedule {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!("a scheduled message of {} was withdrawn", context.author()))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
