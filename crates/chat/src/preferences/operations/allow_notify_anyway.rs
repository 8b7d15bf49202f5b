use papo_protocol::Refusal;
use papo_protocol::operation::AllowNotifyAnyway;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;

impl Rule for AllowNotifyAnyway {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.preferences.notifications.entry(context.author).or_default().forbids_notify_anyway =
            !self.allowed;
        chat.note(Change::Preferences { user: context.author });
        Ok(())
    }
}

impl NoConsequences for AllowNotifyAnyway {}
