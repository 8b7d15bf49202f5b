use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{
    Act, AuditDetails, Consequences, Effects, LaterAction, Matter, Policy, Ruling, Scene, Senders,
};
use crate::chat::logins::identities::check_identity;
use crate::chat::operation::{ApplyContext, Field, InvalidKey, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Lets a refused single sign-on into an account, in place of the one that it has. The author has the right to invite that name.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct ConnectLogin {
    /// As `refused_logins` names it.
    pub identity: String,
    /// The account.
    pub user: NameRef,
}

impl ConnectLogin {
    /// The request.
    pub const fn new(identity: String, user: NameRef) -> Self {
        Self { identity, user }
    }
}

impl OperationHandler for ConnectLogin {
    fn since_version(&self) -> u32 {
        4
    }

    fn requester(&self) -> Requester {
        Requester::AuthenticatedOrOperator
    }

    fn author_key(&self) -> &'static str {
        "by"
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        check_identity(&self.identity)
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "user", &mut self.user)]
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = chat.require_connectable(context, &self.user)?;
        chat.require_refused_login(context, &self.identity)?;
        chat.require_unsuspended_login(context, user, &self.identity)?;
        chat.hand_over_login(context, user, &self.identity);
        Ok(())
    }
}

impl Consequences for ConnectLogin {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: true, fast_path: false }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .grants(Matter::Identity.of_user(&self.user))
            .also(Ruling::Revoke, Matter::RefusedLogin.of_key(&self.identity))
            .allowed_by(Matter::Role.of_user(author))
    }

    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("a single sign-on was connected to {}", scene.user(&self.user)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(LaterAction::ConnectLogin))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::logged()
    }

    fn is_for_guests(&self) -> bool {
        false
    }
}
