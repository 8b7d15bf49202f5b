use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, AuditDetails, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, Deactivate, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Says whether two accounts belong to one person. If so, deactivating one deactivates both. The author is an administrator or an
/// operator.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetTwin {
    /// One account.
    pub user: NameRef,
    /// The other one.
    pub other: NameRef,
    /// Whether they are one person's.
    pub same: bool,
}

impl SetTwin {
    /// What to write first if the directory has ended one of the accounts already, because it will not say so again.
    pub fn missed_deactivation(&self, chat: &ChatState) -> Option<Deactivate> {
        let (user, other) = (chat.named_user(&self.user).ok()?, chat.named_user(&self.other).ok()?);
        let has_left = |user| chat.is_removed(user) && chat.is_suspended_by_directory(user);
        let is_missed =
            |user| self.same && !chat.is_removed(user) && !chat.is_managed(user) && chat.is_person(user);
        let (_, twin) = [(user, other), (other, user)]
            .into_iter()
            .find(|(one, twin)| has_left(*one) && is_missed(*twin))?;
        Some(Deactivate { user: chat.account_name(twin).into() })
    }

    /// The request.
    pub const fn new(user: NameRef, other: NameRef, same: bool) -> Self {
        Self { user, other, same }
    }
}

impl OperationHandler for SetTwin {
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
        vec![
            Field::ExistingName(NameKind::User, "user", &mut self.user),
            Field::ExistingName(NameKind::User, "other", &mut self.other),
        ]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        let pair = |one, other| Matter::Twin.of_user(one).in_conversation(None, Some(other));
        Effects::new()
            .switches(pair(&self.user, &self.other), self.same)
            .switches(pair(&self.other, &self.user), self.same)
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { other: Some(self.other.id(0)), ..AuditDetails::default() }
    }
}

impl Rule for SetTwin {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = chat.require_managed_person(context, &self.user)?;
        let other = chat.require_managed_person(context, &self.other)?;
        context.require(user != other)?;
        chat.decide_twins(user, other, self.same);
        Ok(())
    }
}

impl Consequences for SetTwin {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(if self.same { AuditAction::ConfirmTwin } else { AuditAction::DenyTwin }))
    }
}
