use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::Name;
use papo_protocol::operation::{EnableSecondFactor, OperationReply};

use crate::consequences::{Act, Consequences, Context};
use crate::ending::{EndedSessions, Ending};
use crate::erasable_text::ErasableText;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, credentials};

impl Rule for EnableSecondFactor {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        context
            .require(chat.accounts.password(user).is_some() && !chat.credentials.has_second_factor(user))?;
        // A backup lacks a secret that was turned off later.
        let secret = ErasableText::new(context.index, self.secret.as_ref().unwrap_or(&"".into()));
        credentials::add_second_factor(chat, user, secret, self.step);
        chat.accounts.end_others(context, self.session_id);
        chat.end(Ending::Sessions(user, EndedSessions::AllBut(self.session_id)));
        credentials::recheck_sessions(chat, user, context.index);
        Ok(())
    }

    fn answer(&self, _: &ChatState, _: &Name) -> OperationReply {
        let recovery_codes = self.totp().map(|totp| totp.recovery_codes().collect()).unwrap_or_default();
        OperationReply { recovery_codes, ..OperationReply::default() }
    }
}

impl Consequences for EnableSecondFactor {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!("{} turned on a second factor", context.author()))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.own_act(AuditAction::EnableSecondFactor))
    }
}
