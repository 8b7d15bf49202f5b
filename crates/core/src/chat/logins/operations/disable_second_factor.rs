use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::notices::NoticeKind;
use crate::chat::accounts::roles::OPERATOR;
use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Turns off the author's second factor, and erases its secret. The request also has a `code`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct DisableSecondFactor {
    /// The account, if somebody resets it who has the right to invite that name.
    pub user: Option<NameRef>,
}

impl OperationHandler for DisableSecondFactor {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "by",
            gives_a_session: false,
            for_guests: true,
            for_tokens: false,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.user.iter_mut().map(|user| Field::ExistingName(NameKind::User, "user", user)).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let user = self.user.as_ref().unwrap_or(author);
        Effects::new().revokes(Matter::SecondFactor.of_user(user))
    }
}

impl Rule for DisableSecondFactor {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = self.user.as_ref().map_or(context.author, |user| user.id(context.index));
        let may_reset = context.author == OPERATOR
            || chat.rules().lets_admins_reset_second_factors() && chat.may_give_away(context.author, user);
        context.require(context.author == user || may_reset)?;
        chat.user_names().require(&NameRef::ById(user), Refusal::NoSuchUser)?;
        if chat.has_second_factor(user) {
            chat.tell_owner(context, user, NoticeKind::SecondFactorReset);
        }
        chat.remove_second_factor(user);
        chat.bar_without_second_factor(user, context.index);
        Ok(())
    }
}

impl Consequences for DisableSecondFactor {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("the second factor of {} was ended", scene.user_or_author(self.user.as_ref())))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.own_act(AuditAction::DisableSecondFactor))
    }
}
