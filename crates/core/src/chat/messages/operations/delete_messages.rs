use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::roles::OPERATOR;
use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Ruling, Scene};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Deletes all messages that somebody has written so far, in every conversation. They go one by one, after the reply. The author is an
/// administrator or an operator. Send it before `forget`, because a deleted account cannot be named.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct DeleteMessages {
    /// Their author, who is no administrator.
    pub user: NameRef,
}

impl OperationHandler for DeleteMessages {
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

    fn effects(&self, _: &NameRef) -> Effects {
        // A spammer's name need not be that of an account.
        Effects::new().also(Ruling::Revoke, Matter::BulkDeletion.of_user(&self.user)).with_loose_names()
    }
}

impl Rule for DeleteMessages {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(chat.administers(context.author))?;
        // A backup has each deletion.
        if context.is_restored {
            return Ok(());
        }
        // Hooks and clients of the old system write under names that are not listed.
        let user = Some(self.user.id(context.index))
            .filter(|user| chat.user_names().has(*user) && !chat.is_handle(*user))
            .ok_or(Refusal::NoSuchUser)?;
        context.require(context.author == OPERATOR || !chat.is_safe_from_admins(user))?;
        chat.messages.bulk_deletions.insert(user, context.index);
        chat.forget_user_in_schedule(user);
        Ok(())
    }
}

impl Consequences for DeleteMessages {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("all messages of {} were deleted", scene.user(&self.user)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::DeleteMessages))
    }
}
