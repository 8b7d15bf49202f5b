use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::DismissLogin;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, credentials};

impl Rule for DismissLogin {
    fn use_state(&mut self, chat: &ChatState) {
        let account = chat.credentials.refused_login(&self.identity).and_then(|refusal| refusal.account);
        self.user = account.map(|user| chat.accounts.account_name(user).into());
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(chat.accounts.administers(context.author))?;
        chat.credentials.require_refused_login(context, &self.identity)?;
        if self.admit {
            // A login that has an account is not a new person's.
            context.require(!chat.credentials.is_known_identity(&self.identity))?;
            chat.credentials
                .identities
                .admit(&self.identity, self.user.as_ref().map_or(0, |user| user.id(context.index)));
        }
        credentials::remove_refused_logins(chat, |refusal| refusal.identity == self.identity);
        Ok(())
    }
}

impl Consequences for DismissLogin {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        Some("a refused login was erased".to_owned())
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        self.admit.then(|| context.act(AuditAction::AdmitLogin))
    }
}
