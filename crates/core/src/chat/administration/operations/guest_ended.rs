use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{
    Act, AuditAction, AuditDetails, AuditSource, Consequences, Effects, Matter, Scene,
};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Deactivates a guest whose end date has come. The coordinator writes this.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct EndGuest {
    /// The account.
    pub user: NameRef,
}

impl EndGuest {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "guest_ended";
}

impl OperationHandler for EndGuest {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "user", &mut self.user)]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().with_deactivation(&self.user).requires(Matter::GuestDate.of_user(&self.user))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { source: Some(AuditSource::Chat), ..AuditDetails::default() }
    }
}

impl Rule for EndGuest {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.user_names().require(&self.user, Refusal::NoSuchUser)?;
        let user = self.user.id(context.index);
        // The date may have been moved meanwhile.
        context.require(chat.has_guest_ended(user, chat.wall_time()) && !chat.is_removed(user))?;
        chat.deactivate(context, user);
        Ok(())
    }
}

impl Consequences for EndGuest {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("the guest {} was deactivated on their end date", scene.user(&self.user)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::Deactivate))
    }
}
