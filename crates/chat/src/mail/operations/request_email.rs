use papo_protocol::Refusal;
use papo_protocol::log::{Index, Text};
use papo_protocol::operation::RequestEmail;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::mail::{Letter, LetterKind};
use crate::operation::{ApplyContext, Rule};

impl Rule for RequestEmail {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        chat.require_unsuspended_address(author, self.email.as_ref().and_then(Text::as_str))
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        context.require(chat.may_choose_address(context.author))?;
        if !chat.mails.may_request(context.author, chat.wall_time_of(context)) {
            return Err(Refusal::TooManyMails);
        }
        let letter = Letter::new(
            LetterKind::Confirmation,
            context,
            chat.wall_time(),
            self.language,
            self.email.as_ref(),
        );
        chat.mails.add(context.index, context.author, letter);
        Ok(())
    }
}

impl NoConsequences for RequestEmail {}
