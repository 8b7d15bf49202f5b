use papo_protocol::consequences::AuditAction;
use papo_protocol::log::Index;
use papo_protocol::operation::SsoDismiss;
use papo_protocol::{Operation, Refusal};

use crate::accounts::credentials::Role;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, logins};

/// The administrator whom this dismisses, if any, and the write that does it.
pub fn provider_dismissal(request: &SsoDismiss, chat: &ChatState) -> Option<(Index, Operation)> {
    let user = *chat.credentials.identities.get(&request.identity)?;
    may_dismiss(chat, user).then(|| (user, request.clone().into()))
}

/// As at a login, the provider decides about every administrator whom no operator has appointed.
fn may_dismiss(chat: &ChatState, user: Index) -> bool {
    chat.accounts.role(user) == Role::Admin
}

impl Rule for SsoDismiss {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if may_dismiss(chat, context.author) {
            accounts::tell_of_leaving_admin(chat, context, context.author);
            logins::set_admin(chat, context.author, false);
        }
        Ok(())
    }
}

impl Consequences for SsoDismiss {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        may_dismiss(context.chat, context.entry.author)
            .then(|| format!("{} was dismissed as an administrator", context.author()))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        may_dismiss(context.chat, context.entry.author).then(|| context.own_act(AuditAction::Dismiss))
    }
}
