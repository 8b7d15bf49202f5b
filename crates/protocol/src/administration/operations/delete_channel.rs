use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Deletes a channel. Its names are erased at once, and are free again. Its texts are erased in the steps that follow.
// Those are entries with `Payload::Purge`, because only the views know where the texts are.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct DeleteChannel {
    /// The channel, which the author moderates. Administrators also delete private ones in which no active person is left.
    pub channel: NameRef,
}

impl OperationHandler for DeleteChannel {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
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
        vec![Field::ExistingName(NameKind::Channel, "channel", &mut self.channel)]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().ends(ConflictKey::Existence.of_channel(&self.channel))
    }
}
