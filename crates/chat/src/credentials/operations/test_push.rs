use papo_protocol::Refusal;
use papo_protocol::operation::TestPush;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, timekeeping};

/// The [notifier](crate::Notifier) finds its entry in the log.
impl Rule for TestPush {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        let now = timekeeping::wall_time(chat);
        let is_subscribed = chat.credentials.pushed_sessions(context.author).any(|(_, until)| now < until);
        if is_subscribed { Ok(()) } else { Err(Refusal::NoSubscription) }
    }
}

impl NoConsequences for TestPush {}
