use papo_protocol::Refusal;
use papo_protocol::log::{Index, Text};
use papo_protocol::operation::RequestEmail;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::outbox::{MailKind, OutgoingMail};
use crate::{ChatState, mail, timekeeping};

impl Rule for RequestEmail {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        chat.accounts.require_unsuspended_address(author, self.email.as_ref().and_then(Text::as_str))
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        context.require(mail::may_choose_address(chat, context.author))?;
        if !chat.outbox.may_request(context.author, timekeeping::wall_time_of(chat, context)) {
            return Err(Refusal::TooManyMails);
        }
        let outgoing = OutgoingMail::new(
            MailKind::Confirmation,
            context,
            timekeeping::wall_time(chat),
            self.language,
            self.email.as_ref(),
        );
        chat.outbox.add(context.index, context.author, outgoing);
        Ok(())
    }
}

impl NoConsequences for RequestEmail {}
