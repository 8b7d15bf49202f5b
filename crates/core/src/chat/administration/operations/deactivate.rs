use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Scene};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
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
        Effects::new().with_deactivation(&self.user)
    }
}

impl Rule for Deactivate {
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
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("{} was deactivated", scene.user(&self.user)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::Deactivate))
    }
}
