use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, AuditDetails, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, Deactivate, Field, OperationHandler, Requester, SetGuest};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::clock::timestamp;
use crate::log::{NameKind, NameRef};

/// Leaves a person one of their two accounts. Messages stay where they are. The author has the right to invite both names.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct KeepAccount {
    /// The account that stays. It gets the single sign-on of the other one.
    pub user: NameRef,
    /// The account that is deactivated.
    pub other: NameRef,
}

impl KeepAccount {
    /// What to write first, so that a guest does not become a member.
    pub fn limits_to_carry_over(&self, chat: &ChatState) -> Option<SetGuest> {
        let (user, other) = (chat.named_user(&self.user).ok()?, chat.named_user(&self.other).ok()?);
        let until = chat.guest_until(other).map(timestamp::format);
        (chat.is_guest(other) && !chat.is_guest(user) && !chat.is_removed(user)).then(|| SetGuest {
            user: self.user.clone(),
            until,
            remove: false,
        })
    }

    /// The request.
    pub const fn new(user: NameRef, other: NameRef) -> Self {
        Self { user, other }
    }
}

impl OperationHandler for KeepAccount {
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

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .with_deactivation(&self.other)
            .revokes(Matter::Identity.of_user(&self.other))
            .grants(Matter::Identity.of_user(&self.user))
            .allowed_by(Matter::Role.of_user(author))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { other: Some(self.other.id(0)), ..AuditDetails::default() }
    }
}

impl Rule for KeepAccount {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = chat.require_connectable(context, &self.user)?;
        let other = chat.require_managed_person(context, &self.other)?;
        context.require(user != other && chat.may_give_away(context.author, other))?;
        Deactivate { user: self.other.clone() }.apply(chat, context)?;
        if let Some(identity) = chat.identity_of(other) {
            chat.hand_over_login(context, user, &identity);
        }
        chat.set_successor(other, user);
        Ok(())
    }
}

impl Consequences for KeepAccount {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("{} was deactivated", scene.user(&self.other)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::KeepAccount))
    }
}
