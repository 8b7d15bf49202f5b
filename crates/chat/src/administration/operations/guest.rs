use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SetGuest;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;

impl Rule for SetGuest {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = chat.require_managed_person(context, &self.user)?;
        if self.remove {
            chat.make_member(user);
            return Ok(());
        }
        context.require(!chat.accounts.is_admin(user))?;
        let until = chat.end_date(context, self.until.as_deref())?;
        if !context.is_restored {
            chat.require_protected(user)?;
        }
        // A backup may bring this for somebody who administers here.
        if chat.accounts.is_admin(user) {
            chat.set_admin(user, false);
        }
        chat.make_guest(user, until, context.index);
        // Their bots read more than they may.
        chat.revoke_bot_tokens_of(user);
        chat.end_links_held_by(context, user);
        chat.pass_on_all();
        chat.note(Change::Person { user });
        Ok(())
    }
}

impl Consequences for SetGuest {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        (!self.remove)
            .then(|| format!("{} was made a guest, or got another end date", scene.user(&self.user)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let action = if self.remove { AuditAction::MakeMember } else { AuditAction::MakeGuest };
        Some(scene.act(action))
    }
}
