use papo_protocol::operation::PastCalls;
use papo_protocol::{Refusal, Timeline};

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;

impl Rule for PastCalls {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(false)?;
        let conversation = papo_protocol::messages::operations::target::conversation(
            self.channel.as_ref(),
            self.dst.as_ref(),
        );
        let conversation = conversation.ok_or(Refusal::NoSuchMessage)?.id(context.index);
        let users = self.users.iter().map(|user| user.id(context.index));
        let users = users.filter(|user| chat.accounts.user_names().is_listed(*user)).collect();
        chat.note(Change::Recalled {
            timeline: Timeline::between(context.author, conversation),
            message: self.target,
            thread: self.thread,
            called_at: self.called_at,
            users,
        });
        Ok(())
    }
}

impl NoConsequences for PastCalls {}
