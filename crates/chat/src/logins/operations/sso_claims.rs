use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SsoClaims;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, logins};

impl Rule for SsoClaims {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        logins::claim_by_sign_on(chat, context, &self.0.identity)?;
        accounts::set_claimed_traces(chat, context.author, context.index, self.0.traces.as_ref());
        Ok(())
    }
}

impl Consequences for SsoClaims {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let is_new = !context.chat.credentials.is_known_identity(&self.0.identity);
        is_new.then(|| format!("{} claimed their account by single sign-on", context.author()))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        (!context.chat.credentials.is_known_identity(&self.0.identity))
            .then(|| context.own_act(AuditAction::Claim))
    }
}
