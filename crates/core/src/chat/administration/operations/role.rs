use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::credentials::Role;
use crate::chat::accounts::roles::OPERATOR;
use crate::chat::consequences::{Act, AuditAction, AuditDetails, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Appoints or dismisses an administrator. The author is one, or an operator. A dismissal also revokes that person's invitation links.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetRole {
    /// The user, who may be the author.
    pub user: NameRef,
    /// Whether they are an administrator from now on.
    pub admin: bool,
}

impl OperationHandler for SetRole {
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
        if self.admin {
            Effects::new().with_appointment(&self.user).allowed_by(Matter::Role.of_user(author))
        } else {
            Effects::new().revokes(Matter::Role.of_user(&self.user))
        }
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { admin: Some(self.admin), ..AuditDetails::default() }
    }
}

impl Rule for SetRole {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let is_operator = context.author == OPERATOR;
        context.require(is_operator || chat.accounts.is_admin(context.author))?;
        chat.user_names().require(&self.user, Refusal::NoSuchUser)?;
        let user = self.user.id(context.index);
        let role = chat.accounts.role(user);
        match (self.admin, role) {
            _ if context.is_restored => {}
            (true, _) if !chat.accounts.is_protected(user) => return Err(Refusal::NoPassword),
            (true, _) if chat.is_removed(user) || !chat.is_person(user) || chat.is_guest(user) => {
                return Err(Refusal::Denied);
            }
            // Even the last administrator: an operator can appoint another.
            _ if is_operator => {}
            (false, Role::AdminByOperator) if user != context.author => return Err(Refusal::Denied),
            (false, _) if chat.is_last_admin(user) => return Err(Refusal::LastAdmin),
            _ => {}
        }
        if !self.admin {
            chat.tell_of_leaving_admin(context, user);
        }
        chat.set_admin(user, self.admin);
        if is_operator {
            chat.remove_shield(user);
        }
        if is_operator && self.admin {
            chat.accounts.set_role(user, Role::AdminByOperator);
        }
        Ok(())
    }
}

impl Consequences for SetRole {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        (!self.admin).then(|| format!("{} was dismissed as an administrator", scene.user(&self.user)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let action = if self.admin { AuditAction::Appoint } else { AuditAction::Dismiss };
        Some(scene.act(action))
    }
}
