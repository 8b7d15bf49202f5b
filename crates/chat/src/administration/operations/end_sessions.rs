use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::EndSessions;

use crate::accounts::notices::NoticeKind;
use crate::consequences::{Act, Consequences, Context};
use crate::ending::Ending;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, credentials, recovery};

impl Rule for EndSessions {
    fn use_state(&mut self, _: &ChatState) {
        self.suspends = true;
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = chat.accounts.require_managed(context, &self.user)?;
        if !context.is_restored {
            chat.accounts.require_protected(user)?;
        }
        credentials::end_sessions_of(chat, user, context.index);
        chat.end(Ending::Credentials(user));
        if self.suspends {
            recovery::suspend_access_grants(chat, context, user);
        }
        accounts::tell_owner(chat, context, user, NoticeKind::SessionsEnded);
        Ok(())
    }
}

impl Consequences for EndSessions {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!("all sessions and tokens of {} were ended", context.user(&self.user)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::EndUserSessions))
    }
}
