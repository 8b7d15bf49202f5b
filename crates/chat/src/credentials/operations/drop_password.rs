use papo_protocol::consequences::AuditAction;
use papo_protocol::log::ErasableData;
use papo_protocol::operation::DropPassword;
use papo_protocol::{Refusal, SessionKind};

use crate::consequences::{Act, Consequences, Context};
use crate::ending::{EndedSessions, Ending};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, credentials};

impl Rule for DropPassword {
    fn erases(&self, chat: &ChatState, context: ApplyContext) -> Vec<ErasableData> {
        chat.accounts.password_data_to_erase(context.author)
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        context.require(!chat.accounts.is_removed(user))?;
        if !context.is_restored && !chat.credentials.has_identity(user) {
            return Err(Refusal::NoSignOn);
        }
        chat.accounts.remove_password(user);
        credentials::remove_second_factor(chat, user);
        if SessionKind::of(self.session_id) == SessionKind::SignOn {
            chat.accounts.end_others(context, self.session_id);
            chat.end(Ending::Sessions(user, EndedSessions::AllBut(self.session_id)));
            credentials::recheck_sessions(chat, user, context.index);
        } else {
            credentials::end_sessions_of(chat, user, context.index);
        }
        accounts::note_person(chat, user);
        Ok(())
    }
}

impl Consequences for DropPassword {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!("{} dropped their password", context.author()))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.own_act(AuditAction::DropPassword))
    }
}
