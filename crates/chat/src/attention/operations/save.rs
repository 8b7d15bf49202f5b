use papo_protocol::Refusal;
use papo_protocol::clock::timestamp;
use papo_protocol::operation::SaveMessage;

use super::mark::{mark_rule, require_readable_mark};
use crate::consequences::NoConsequences;
use crate::messages::operations::target;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, attention};

impl Rule for SaveMessage {
    mark_rule!();

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let (user, conversation) = (context.author, require_readable_mark(&self.marked(), chat, context)?);
        if self.remove {
            attention::unsave(chat, user, self.target);
        } else {
            target::require_present(chat, self.target)?;
            attention::save(chat, context, self.target, conversation)?;
            attention::set_reminder(
                chat,
                context,
                self.target,
                self.remind_at.as_deref().and_then(timestamp::parse),
            );
        }
        chat.note(Change::Saved { user });
        Ok(())
    }
}

impl NoConsequences for SaveMessage {}
