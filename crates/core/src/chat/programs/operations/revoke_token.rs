use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};

/// Ends a token or a hook. The author manages it, or is an administrator.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct RevokeToken {
    /// Its id.
    pub id: u64,
}

impl OperationHandler for RevokeToken {
    fn since_version(&self) -> u32 {
        2
    }

    fn requester(&self) -> Requester {
        Requester::AuthenticatedOrOperator
    }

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
