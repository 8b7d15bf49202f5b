use papo_protocol::Refusal;
use papo_protocol::operation::Unsubscribe;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, credentials};

impl Rule for Unsubscribe {
    fn use_state(&mut self, _: &ChatState) {
        self.endpoint = None;
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if chat
            .credentials
            .subscriptions
            .by_id
            .get(&self.id)
            .is_some_and(|stored| stored.user == context.author)
        {
            credentials::end_subscription(chat, self.id);
        }
        Ok(())
    }
}

impl Consequences for Unsubscribe {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!("{} turned off push notifications in a browser", context.author()))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
