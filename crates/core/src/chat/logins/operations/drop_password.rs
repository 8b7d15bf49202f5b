use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Ruling, Scene};
use crate::chat::ending::{EndedSessions, Ending};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal, SessionClaims, SessionKind};
use crate::log::{ErasableData, NameRef};

/// Erases the author's password and second factor, so that only single sign-on opens the account. The request also has the
/// `password`, unless that is turned off. A session from single sign-on goes on, and all others end.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct DropPassword {
    /// Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub session_id: u64,
}

impl OperationHandler for DropPassword {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: false,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn use_session(&mut self, session: &SessionClaims) {
        self.session_id = session.id();
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .revokes(Matter::Password.of_user(author))
            .also(Ruling::Revoke, Matter::SecondFactor.of_user(author))
    }
}

impl Rule for DropPassword {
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
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("{} dropped their password", scene.author()))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.own_act(AuditAction::DropPassword))
    }
}
