use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::ConfirmEmail;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, mail};

impl Rule for ConfirmEmail {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(mail::may_choose_address(chat, context.author))?;
        accounts::set_confirmed_email(chat, context.author, context.index, self.email.as_ref());
        Ok(())
    }
}

impl Consequences for ConfirmEmail {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        self.as_change().withdrawal(context)
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        context.own_change(AuditAction::ChangeAddress)
    }
}
