use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{
    Act, AuditAction, AuditDetails, Consequences, Effects, Policy, Scene, Senders,
};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Ends all access of an account, until it is reactivated. The author is an administrator or an operator. Unlike `remove`, it also
/// works on administrators, except the last one.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Deactivate {
    /// The account.
    pub user: NameRef,
}

impl OperationHandler for Deactivate {
    fn since_version(&self) -> u32 {
        3
    }

    fn requester(&self) -> Requester {
        Requester::AuthenticatedOrOperator
    }

    fn author_key(&self) -> &'static str {
        "by"
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "user", &mut self.user)]
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = chat.require_managed(context, &self.user)?;
        chat.require_dispensable(context, user)?;
        chat.tell_of_leaving_admin(context, user);
        if chat.accounts.is_admin(user) {
            chat.keep_shield(user);
            chat.set_admin(user, false);
        }
        chat.deactivate(context, user);
        Ok(())
    }
}

impl Consequences for Deactivate {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: true, fast_path: false }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().with_deactivation(&self.user)
    }

    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("{} was deactivated", scene.user(&self.user)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::Deactivate))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::logged()
    }

    fn is_for_guests(&self) -> bool {
        false
    }
}
