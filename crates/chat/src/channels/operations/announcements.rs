use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SetAnnouncements;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels};

impl Rule for SetAnnouncements {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        let channel = channels::require_moderator(chat, context, &self.channel)?;
        if !context.is_restored {
            self.users
                .iter()
                .try_for_each(|user| chat.accounts.user_names().require(user, Refusal::NoSuchUser))?;
        }
        let posters = self.users.iter().map(|user| user.id(context.index));
        chat.channels.access.entry(channel).or_default().posters = (!self.remove).then(|| posters.collect());
        Ok(())
    }
}

impl Consequences for SetAnnouncements {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        (!self.remove).then(|| format!("posting in #{} was restricted", context.channel(&self.channel)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let action = if self.remove { AuditAction::OpenPosting } else { AuditAction::RestrictPosting };
        Some(Act { user: 0, ..context.act(action) })
    }
}
