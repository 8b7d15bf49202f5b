use super::mark::{mark_handler, mark_operation, mark_rule};
use crate::chat::consequences::NoConsequences;
use crate::chat::consequences::{Effects, Matter};
use crate::chat::messages::operations::target;
use crate::chat::operation::invalid::{InvalidKey, normalize_time};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, Refusal};
use crate::clock::timestamp;
use crate::log::NameRef;

mark_operation! {
    /// Keeps a message for later, in the author's own list of up to 1000.
    SaveMessage {
        /// Whether it is taken out of the list.
        remove: bool,
        /// When it appears in `activity`, and is pushed (RFC 3339). Saving it again replaces or removes this reminder.
        remind_at: Option<String>,
    }
}

impl OperationHandler for SaveMessage {
    mark_handler!();

    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        normalize_time("remind_at", &mut self.remind_at)
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().switches(Matter::Saved.of_user(author).at(self.target), !self.remove)
    }
}

impl Rule for SaveMessage {
    mark_rule!();

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let (user, conversation) = (context.author, self.marked().require_readable(chat, context)?);
        if self.remove {
            chat.unsave(user, self.target);
        } else {
            target::require_present(chat, self.target)?;
            chat.save(context, self.target, conversation)?;
            chat.set_reminder(context, self.target, self.remind_at.as_deref().and_then(timestamp::parse));
        }
        chat.note(Change::Saved { user });
        Ok(())
    }
}

impl NoConsequences for SaveMessage {}
