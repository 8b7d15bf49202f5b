use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SsoClaims;

use crate::consequences::{Act, Consequences, Scene};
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
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let is_new = !scene.chat.credentials.is_known_identity(&self.0.identity);
        is_new.then(|| format!("{} claimed their account by single sign-on", scene.author()))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        (!scene.chat.credentials.is_known_identity(&self.0.identity))
            .then(|| scene.own_act(AuditAction::Claim))
    }
}
