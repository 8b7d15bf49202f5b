use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::clock::WallTime;
use crate::consequences::{ConflictKey, Effects};
use crate::log::{Index, NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Gives a repeating message or reminder of the author its next time. The coordinator writes this in their name, because releases may
/// know different rules for a time zone.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetNextTime {
    /// The entry of the `schedule`, or the saved message.
    pub target: Index,
    /// The time.
    #[schemars(with = "u64")]
    pub at: WallTime,
    /// Its channel, if it is in one, so that a backup drops both together.
    pub channel: Option<NameRef>,
}

impl OperationHandler for SetNextTime {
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
            .yields_to(ConflictKey::Recurrence.of_user(author).at(self.target))
            .yields_to(ConflictKey::Saved.of_user(author).at(self.target))
    }
}
