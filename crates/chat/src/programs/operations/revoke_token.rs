use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::NameRef;
use papo_protocol::operation::RevokeToken;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, programs};

impl Rule for RevokeToken {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        let may_revoke_any = context.is_restored || chat.accounts.is_admin(context.author);
        let token = chat.programs.tokens.by_id.get(&self.id);
        if !token
            .is_some_and(|token| may_revoke_any || programs::may_manage_token(chat, context.author, token))
        {
            // A backup lacks the tokens that had ended.
            if !context.is_restored {
                return Err(Refusal::NoSuchToken);
            }
            programs::note_ended_token(chat, self.id);
            return Ok(());
        }
        programs::revoke_tokens(chat, [self.id].into());
        accounts::note_person(chat, context.author);
        Ok(())
    }
}

impl Consequences for RevokeToken {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let token = context.chat.programs.token(self.id)?;
        let kind = if token.channel().is_some() { "hook" } else { "token" };
        Some(format!("the {kind} {} of {} was revoked", self.id, context.user(&NameRef::ById(token.user()))))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let token = context.chat.programs.token(self.id)?;
        let act = Act { user: token.user(), ..context.act(AuditAction::RevokeToken) };
        let Some(channel) = token.channel() else { return context.unless_personal(act) };
        let is_private = !context.chat.channels.may_read(None, channel);
        Some(Act { action: AuditAction::RevokeHook, channel, is_private, ..act })
    }
}
