use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, AuditDetails, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::NameRef;

/// Ends a token or a hook. The author manages it, or is an administrator.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct RevokeToken {
    /// Its id.
    pub id: u64,
}

impl OperationHandler for RevokeToken {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().ends(Matter::Token.of_key(&self.id))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { revoked: Some(self.id), ..AuditDetails::default() }
    }
}

impl Rule for RevokeToken {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        let may_revoke_any = context.is_restored || chat.accounts.is_admin(context.author);
        let token = chat.programs.tokens.by_id.get(&self.id);
        if !token.is_some_and(|token| may_revoke_any || chat.may_manage_token(context.author, token)) {
            // A backup lacks the tokens that had ended.
            return if context.is_restored { Ok(()) } else { Err(Refusal::NoSuchToken) };
        }
        chat.revoke_tokens(|token| token.digest.id() == self.id);
        chat.note_person(context.author);
        Ok(())
    }
}

impl Consequences for RevokeToken {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let token = scene.chat.token(self.id)?;
        let kind = if token.channel().is_some() { "hook" } else { "token" };
        Some(format!("the {kind} {} of {} was revoked", self.id, scene.user(&NameRef::ById(token.user()))))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let token = scene.chat.token(self.id)?;
        let act = Act { user: token.user(), ..scene.act(AuditAction::RevokeToken) };
        let Some(channel) = token.channel() else { return scene.unless_personal(act) };
        let is_private = !scene.chat.may_read(None, channel);
        Some(Act { action: AuditAction::RevokeHook.into(), channel, is_private, ..act })
    }
}
