use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects, Origin};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Creates a channel. It has no members yet, except the owner of a private one. One that an operator creates has no owner.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct CreateChannel {
    /// The name of the new channel.
    pub channel: NameRef,
    /// Whether only members see it: the author, and users who are invited.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub private: bool,
}

impl OperationHandler for CreateChannel {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Anybody,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn adjust(&self, facts: &mut OperationFacts) {
        facts.requester = if self.private { Requester::AuthenticatedOrOperator } else { Requester::Anybody };
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::NewName(NameKind::Channel, "channel", &mut self.channel)]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        let origin = if self.private { Origin::PrivateChannel } else { Origin::PublicChannel };
        // Restoring a public channel gives a namesake in the chat the backup's owner.
        Effects::new()
            .introduces(origin, &self.channel)
            .yields_to(ConflictKey::Owner.of_channel(&self.channel))
    }
}
