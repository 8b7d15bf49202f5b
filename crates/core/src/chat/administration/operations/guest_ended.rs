use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Deactivates a guest whose end date has come. The coordinator writes this.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct EndGuest {
    /// The account.
    pub user: NameRef,
}

impl EndGuest {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "guest_ended";
}

impl OperationHandler for EndGuest {
    fn since_version(&self) -> u32 {
        3
    }

    fn requester(&self) -> Requester {
        Requester::Servidor
    }

    fn author_key(&self) -> &'static str {
        "by"
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "user", &mut self.user)]
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.user_names().require(&self.user, Refusal::NoSuchUser)?;
        let user = self.user.id(context.index);
        // The date may have been moved meanwhile.
        context.require(chat.has_guest_ended(user, chat.time()) && !chat.is_removed(user))?;
        chat.deactivate(user, context.index);
        Ok(())
    }
}
