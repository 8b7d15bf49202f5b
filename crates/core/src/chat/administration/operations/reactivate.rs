use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::credentials::AccountState;
use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Lets a deactivated account back in, with its memberships and its single sign-on. Its password, sessions, tokens and role stay
/// ended. The author is an administrator or an operator.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Reactivate {
    /// The account.
    pub user: NameRef,
}

impl OperationHandler for Reactivate {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "user", &mut self.user)]
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .grants(Matter::Activation.of_user(&self.user))
            .requires(Matter::Activation.of_user(&self.user))
            .allowed_by(Matter::Role.of_user(author))
    }
}

impl Rule for Reactivate {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = chat.require_managed(context, &self.user)?;
        if chat.is_removed(user) {
            chat.accounts.set_state(user, AccountState::Passwordless, context.index);
            chat.welcome_back(user, chat.wall_time_of(context));
            chat.note(Change::Person { user });
            chat.announce_app(user);
        }
        Ok(())
    }
}

impl Consequences for Reactivate {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        scene.chat.is_removed(scene.id(&self.user)).then(|| scene.act(AuditAction::Reactivate))
    }
}
