use papo_protocol::Refusal;
use papo_protocol::clock::timestamp;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::{Deactivate, KeepAccount, SetGuest};

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, credentials, matching};

/// What to write first, so that a guest does not become a member.
pub fn limits_to_carry_over(request: &KeepAccount, chat: &ChatState) -> Option<SetGuest> {
    let (user, other) =
        (chat.accounts.named_user(&request.user).ok()?, chat.accounts.named_user(&request.other).ok()?);
    let until = chat.channels.guest_until(other).map(timestamp::format);
    (chat.channels.is_guest(other) && !chat.channels.is_guest(user) && !chat.accounts.is_removed(user))
        .then(|| SetGuest { user: request.user.clone(), until, remove: false })
}

impl Rule for KeepAccount {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = credentials::require_connectable(chat, context, &self.user)?;
        let other = chat.accounts.require_managed_person(context, &self.other)?;
        context.require(user != other && chat.accounts.may_give_away(context.author, other))?;
        Deactivate { user: self.other.clone() }.apply(chat, context)?;
        if let Some(identity) = chat.credentials.identity_of(other) {
            credentials::hand_over_login(chat, context, user, &identity);
        }
        matching::set_successor(chat, other, user);
        Ok(())
    }
}

impl Consequences for KeepAccount {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!("{} was deactivated", context.user(&self.other)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::KeepAccount))
    }
}
