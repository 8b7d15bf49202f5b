use std::hash::{Hash, Hasher};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::notices::NoticeKind;
use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Ruling, Scene};
use crate::chat::ending::Ending;
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Ends all sessions, tokens and pushes of a person, who keeps their account and their password. The author is an administrator
/// or an operator. Their invitations end too, because a thief may have made them. For the same reason, their scheduled messages are
/// returned to them, and the addresses and logins that they have set in the last 30 days are suspended. `review` lists those.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct EndSessions {
    /// The account.
    pub user: NameRef,
    /// Releases up to 0.4.0 suspended nothing, so their backups must not either. Set by the servidor; a client's value is ignored.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schemars(skip)]
    suspends: bool,
}

/// Leaves out what may differ between the attempts of one request.
impl Hash for EndSessions {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.user.hash(state);
    }
}

impl EndSessions {
    /// The request.
    pub const fn new(user: NameRef) -> Self {
        Self { user, suspends: false }
    }
}

impl OperationHandler for EndSessions {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "user", &mut self.user)]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
            .revokes(Matter::Devices.of_user(&self.user))
            .also(Ruling::Revoke, Matter::Sessions.of_user(&self.user))
    }
}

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
