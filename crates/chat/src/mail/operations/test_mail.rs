use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::operation::TestMail;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::mail::{Letter, LetterKind};
use crate::operation::{ApplyContext, Rule};

impl Rule for TestMail {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        let lacks_address =
            self.email.is_none() && (chat.email(author).is_none() || chat.has_suspended_address(author));
        if lacks_address && chat.administers(author) { Err(Refusal::NoAddress) } else { Ok(()) }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        context.require(chat.administers(context.author))?;
        chat.mails.require_room()?;
        let letter =
            Letter::new(LetterKind::Test, context, chat.wall_time(), self.language, self.email.as_ref());
        chat.mails.add(context.index, context.author, letter);
        Ok(())
    }
}

impl NoConsequences for TestMail {}
