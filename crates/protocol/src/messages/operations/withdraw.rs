use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Uses up its `request_id`, so that a write with that id which is still on its way is refused. `receipt` then says which of the
/// two came first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Withdraw {}

impl OperationHandler for Withdraw {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
