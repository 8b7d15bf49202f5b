use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::operation::TestMail;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::outbox::{MailKind, OutgoingMail};
use crate::{ChatState, timekeeping};

impl Rule for TestMail {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        let lacks_address = self.email.is_none()
            && (chat.accounts.email(author).is_none() || chat.accounts.has_suspended_address(author));
        if lacks_address && chat.accounts.administers(author) { Err(Refusal::NoAddress) } else { Ok(()) }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        context.require(chat.accounts.administers(context.author))?;
        chat.outbox.require_room()?;
        let outgoing = OutgoingMail::new(
            MailKind::Test,
            context,
            timekeeping::wall_time(chat),
            self.language,
            self.email.as_ref(),
        );
        chat.outbox.add(context.index, context.author, outgoing);
        Ok(())
    }
}

impl NoConsequences for TestMail {}
