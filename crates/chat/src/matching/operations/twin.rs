use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::{Deactivate, SetTwin};

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, matching};

/// What to write first if the directory has ended one of the accounts already, because it will not say so again.
pub fn missed_deactivation(request: &SetTwin, chat: &ChatState) -> Option<Deactivate> {
    let (user, other) =
        (chat.accounts.named_user(&request.user).ok()?, chat.accounts.named_user(&request.other).ok()?);
    let has_left = |user| chat.accounts.is_removed(user) && chat.accounts.is_suspended_by_directory(user);
    let is_missed = |user| {
        request.same
            && !chat.accounts.is_removed(user)
            && !chat.accounts.is_managed(user)
            && chat.accounts.is_person(user)
    };
    let (_, twin) =
        [(user, other), (other, user)].into_iter().find(|(one, twin)| has_left(*one) && is_missed(*twin))?;
    Some(Deactivate { user: chat.accounts.account_name(twin).into() })
}

impl Rule for SetTwin {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = chat.accounts.require_managed_person(context, &self.user)?;
        let other = chat.accounts.require_managed_person(context, &self.other)?;
        context.require(user != other)?;
        matching::decide_duplicates(chat, user, other, self.same);
        Ok(())
    }
}

impl Consequences for SetTwin {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(if self.same { AuditAction::ConfirmTwin } else { AuditAction::DenyTwin }))
    }
}
