use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::Effects;
use crate::chat::consequences::NoConsequences;
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef};

/// Erases a status whose end has come. The coordinator writes this.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct EndStatus {
    /// The id of the person who has it.
    pub person: Index,
    /// The entry that has set it.
    pub target: Index,
}

impl EndStatus {}

impl OperationHandler for EndStatus {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: false,
            is_logged: false,
        }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}

impl Rule for EndStatus {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        // The person may have set another one meanwhile.
        if chat.stored_status(self.person).is_some_and(|(text, _)| text.set == self.target) {
            chat.replace_status(self.person, None);
        }
        Ok(())
    }
}

impl NoConsequences for EndStatus {}
