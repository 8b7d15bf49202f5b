use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{
    Act, AuditDetails, Consequences, Effects, LaterAction, Matter, Policy, Ruling, Scene, Senders,
};
use crate::chat::ending::{EndedSessions, Ending};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal, SessionClaims, SessionKind};
use crate::log::{ErasableData, NameRef};

/// Erases the author's password and second factor, so that only single sign-on opens the account. The request also has the
/// `password`, unless that is turned off. A session from single sign-on goes on, and all others end.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
#[non_exhaustive]
pub struct DropPassword {
    /// Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub session_id: u64,
}

impl OperationHandler for DropPassword {
    fn since_version(&self) -> u32 {
        4
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn use_session(&mut self, session: &SessionClaims) {
        self.session_id = session.id();
    }

    fn erases(&self, chat: &ChatState, context: ApplyContext) -> Vec<ErasableData> {
        chat.accounts.password_data_to_erase(context.author)
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        context.require(!chat.is_removed(user))?;
        if !context.is_restored && !chat.has_identity(user) {
            return Err(Refusal::NoSignOn);
        }
        chat.accounts.remove_password(user);
        chat.remove_second_factor(user);
        if SessionKind::of(self.session_id) == SessionKind::SignOn {
            chat.accounts.end_others(context, self.session_id);
            chat.end(Ending::Sessions(user, EndedSessions::AllBut(self.session_id)));
            chat.recheck_sessions(user, context.index);
        } else {
            chat.end_sessions_of(user, context.index);
        }
        chat.note_person(user);
        Ok(())
    }
}

impl Consequences for DropPassword {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: false, fast_path: false }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .revokes(Matter::Password.of_user(author))
            .also(Ruling::Revoke, Matter::SecondFactor.of_user(author))
    }

    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("{} dropped their password", scene.author()))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.own_act(LaterAction::DropPassword))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::logged()
    }

    fn is_for_guests(&self) -> bool {
        true
    }
}
