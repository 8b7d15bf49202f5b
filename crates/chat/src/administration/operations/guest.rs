use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SetGuest;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, channels, invitations, logins, programs};

impl Rule for SetGuest {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = chat.accounts.require_managed_person(context, &self.user)?;
        if self.remove {
            channels::make_member(chat, user);
            return Ok(());
        }
        context.require(!chat.accounts.is_admin(user))?;
        let until = channels::end_date(chat, context, self.until.as_deref())?;
        if !context.is_restored {
            chat.accounts.require_protected(user)?;
        }
        // A backup may bring this for somebody who administers here.
        if chat.accounts.is_admin(user) {
            logins::set_admin(chat, user, false);
        }
        channels::make_guest(chat, user, until, context.index);
        // Their bots read more than they may.
        programs::revoke_bot_tokens_of(chat, user);
        invitations::end_links_held_by(chat, context, user);
        channels::pass_on_all(chat);
        chat.note(Change::Person { user });
        Ok(())
    }
}

impl Consequences for SetGuest {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        (!self.remove)
            .then(|| format!("{} was made a guest, or got another end date", context.user(&self.user)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let action = if self.remove { AuditAction::MakeMember } else { AuditAction::MakeGuest };
        Some(context.act(action))
    }
}
