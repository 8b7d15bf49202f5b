use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::credentials::Role;
use crate::chat::consequences::{
    Act, AuditAction, AuditDetails, AuditSource, Consequences, Effects, Matter, Scene,
};
use crate::chat::logins::identities::check_identity;
use crate::chat::operation::{ApplyContext, Field, InvalidKey, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Operation, Refusal};
use crate::log::{Index, NameRef};

/// Tells that the provider does not count somebody among the administrators, when no `sso_login` follows to say so.
///
/// It is logged only if it takes a role away. Its author is then the account that the identity opens.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SsoDismiss {
    /// See [`SingleSignOn::identity`].
    pub identity: String,
}

impl SsoDismiss {
    /// The request.
    pub const fn new(identity: String) -> Self {
        Self { identity }
    }

    /// The administrator whom this dismisses, if any, and the write that does it.
    pub fn dismissal(&self, chat: &ChatState) -> Option<(Index, Operation)> {
        let user = *chat.logins.identities.get(&self.identity)?;
        may_dismiss(chat, user).then(|| (user, self.clone().into()))
    }
}

/// As at a login, the provider decides about every administrator whom no operator has appointed.
fn may_dismiss(chat: &ChatState, user: Index) -> bool {
    chat.accounts.role(user) == Role::Admin
}

impl OperationHandler for SsoDismiss {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Gateway,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: false,
        }
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        check_identity(&self.identity)
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        Vec::new()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().revokes(Matter::Role.of_user(author))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { admin: Some(false), source: Some(AuditSource::Provider), ..AuditDetails::default() }
    }
}

impl Rule for SsoDismiss {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if may_dismiss(chat, context.author) {
            chat.tell_of_leaving_admin(context, context.author);
            chat.set_admin(context.author, false);
        }
        Ok(())
    }
}

impl Consequences for SsoDismiss {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        may_dismiss(scene.chat, scene.context.author)
            .then(|| format!("{} was dismissed as an administrator", scene.author()))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        may_dismiss(scene.chat, scene.context.author).then(|| scene.own_act(AuditAction::Dismiss))
    }
}
