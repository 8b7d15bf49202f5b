use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{Index, NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Records that the author's reminder of a message is due. The coordinator writes this in their name.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Remind {
    /// The index of the message.
    pub target: Index,
    /// Its channel, if it is in one, so that a backup drops both together.
    pub channel: Option<NameRef>,
}

impl Remind {
    /// The name on the wire, which only backups use.
    pub const WIRE_NAME: &str = "remind";
}

impl OperationHandler for Remind {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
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

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.channel.iter_mut().map(|name| Field::ExistingName(NameKind::Channel, "channel", name)).collect()
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        vec![&mut self.target]
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .requires(ConflictKey::Saved.of_user(author).at(self.target))
            .yields_to(ConflictKey::Saved.of_user(author).at(self.target))
    }
}
