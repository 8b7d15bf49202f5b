use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::{Index, NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Ends a call that is empty or missed. The coordinator writes this. It is in no conversation, so released clients never meet it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct EndCall {
    /// The index of the call's message.
    pub target: Index,
    /// Its channel, if it is in one, so that a backup drops both together.
    pub channel: Option<NameRef>,
    /// How long the call took.
    pub seconds: u32,
    /// The people for whom it rang, and who never joined.
    #[serde(default)]
    pub missed: Vec<NameRef>,
}

impl OperationHandler for EndCall {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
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

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let channel =
            self.channel.iter_mut().map(|name| Field::ExistingName(NameKind::Channel, "channel", name));
        let missed = self.missed.iter_mut().map(|name| Field::ExistingName(NameKind::User, "missed", name));
        channel.chain(missed).collect()
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        vec![&mut self.target]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
