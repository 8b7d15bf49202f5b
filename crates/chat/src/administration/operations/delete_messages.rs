use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::DeleteMessages;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, schedule};

impl Rule for DeleteMessages {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(chat.accounts.administers(context.author))?;
        // A backup has each deletion.
        if context.is_restored {
            return Ok(());
        }
        // Hooks and clients of the old system write under names that are not listed.
        let user = Some(self.user.id(context.index))
            .filter(|user| chat.accounts.user_names().has(*user) && !chat.accounts.is_handle(*user))
            .ok_or(Refusal::NoSuchUser)?;
        context.require(context.author == OPERATOR || !chat.accounts.is_safe_from_admins(user))?;
        chat.messages.bulk_deletions.insert(user, context.index);
        schedule::forget_user_in_schedule(chat, user);
        Ok(())
    }
}

impl Consequences for DeleteMessages {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!("all messages of {} were deleted", context.user(&self.user)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::DeleteMessages))
    }
}
