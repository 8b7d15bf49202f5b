use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, AuditDetails, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::NameRef;

/// Lets people with a password do nothing until they have a second factor. The author is an administrator or an operator.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct RequireSecondFactor {
    /// Whether it is optional again.
    #[serde(default)]
    pub remove: bool,
}

impl OperationHandler for RequireSecondFactor {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().switches(Matter::SecondFactorRule.of_chat(), !self.remove)
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { remove: Some(self.remove), ..AuditDetails::default() }
    }
}

impl Rule for RequireSecondFactor {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(chat.administers(context.author))?;
        if !self.remove && !context.is_restored && chat.has_password_only(context.author) {
            return Err(Refusal::SecondFactorRequired);
        }
        chat.logins.second_factors.is_required = !self.remove;
        for user in chat.user_names().listed().collect::<Vec<_>>() {
            chat.bar_without_second_factor(user, context.index);
        }
        Ok(())
    }
}

impl Consequences for RequireSecondFactor {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        (!self.remove).then(|| "a second factor became required".to_owned())
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let action =
            if self.remove { AuditAction::WaiveSecondFactor } else { AuditAction::RequireSecondFactor };
        Some(scene.act(action))
    }
}
