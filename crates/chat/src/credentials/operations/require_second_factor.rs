use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::RequireSecondFactor;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, credentials};

impl Rule for RequireSecondFactor {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(chat.accounts.administers(context.author))?;
        if !self.remove && !context.is_restored && credentials::has_password_only(chat, context.author) {
            return Err(Refusal::SecondFactorRequired);
        }
        chat.credentials.second_factors.is_required = !self.remove;
        if self.remove {
            return Ok(());
        }
        for user in credentials::users_with_password(chat) {
            credentials::bar_without_second_factor(chat, user, context.index);
        }
        Ok(())
    }
}

impl Consequences for RequireSecondFactor {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        (!self.remove).then(|| "a second factor became required".to_owned())
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let action =
            if self.remove { AuditAction::WaiveSecondFactor } else { AuditAction::RequireSecondFactor };
        Some(context.act(action))
    }
}
