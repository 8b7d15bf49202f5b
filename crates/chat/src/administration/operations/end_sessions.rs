use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::EndSessions;

use crate::ChatState;
use crate::accounts::notices::NoticeKind;
use crate::consequences::{Act, Consequences, Scene};
use crate::ending::Ending;
use crate::operation::{ApplyContext, Rule};

impl Rule for EndSessions {
    fn use_state(&mut self, _: &ChatState) {
        self.suspends = true;
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = chat.require_managed(context, &self.user)?;
        if !context.is_restored {
            chat.require_protected(user)?;
        }
        chat.end_sessions_of(user, context.index);
        chat.end(Ending::Credentials(user));
        if self.suspends {
            chat.suspend_openings(context, user);
        }
        chat.tell_owner(context, user, NoticeKind::SessionsEnded);
        Ok(())
    }
}

impl Consequences for EndSessions {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("all sessions and tokens of {} were ended", scene.user(&self.user)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::EndUserSessions))
    }
}
