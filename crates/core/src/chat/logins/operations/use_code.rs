use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};

/// Uses up a code of the author's second factor, or counts a wrong one if it names none. A servidor writes this in their name, before
/// it goes on with their request.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct UseCode {
    /// The time step of a code from their app.
    pub step: Option<u64>,
    /// The number of a recovery code.
    pub recovery: Option<u8>,
}

impl UseCode {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "use_code";
}

impl OperationHandler for UseCode {
    fn since_version(&self) -> u32 {
        3
    }

    fn requester(&self) -> Requester {
        Requester::Servidor
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        chat.use_code(context, self)
            .or_else(|refusal| if context.is_restored { Ok(()) } else { Err(refusal) })
    }
}
