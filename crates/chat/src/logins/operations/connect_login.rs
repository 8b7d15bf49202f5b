use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::ConnectLogin;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, credentials};

impl Rule for ConnectLogin {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = credentials::require_connectable(chat, context, &self.user)?;
        chat.credentials.require_refused_login(context, &self.identity)?;
        credentials::require_unsuspended_login(chat, context, user, &self.identity)?;
        credentials::hand_over_login(chat, context, user, &self.identity);
        Ok(())
    }
}

impl Consequences for ConnectLogin {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!("a single sign-on was connected to {}", context.user(&self.user)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::ConnectLogin))
    }
}
