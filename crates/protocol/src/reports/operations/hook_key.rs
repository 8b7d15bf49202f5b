use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::ReportedState;
use crate::consequences::Effects;
use crate::log::{Index, NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Gives a restored message of a hook its key and a state, so that later reports go on changing it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct HookKey {
    /// The id of the hook.
    pub hook: u64,
    /// The index of the message.
    pub target: Index,
    /// Its channel, so that a backup drops both together.
    pub channel: Option<NameRef>,
    /// The state.
    pub state: Box<ReportedState>,
}

impl HookKey {
    /// The `hook` of a key that has ended since it was restored. No token has this id.
    pub const ENDED: u64 = 0;
}

impl OperationHandler for HookKey {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            // Each backup makes these records anew, for the keys that have not ended.
            in_backups: false,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.channel.iter_mut().map(|name| Field::ExistingName(NameKind::Channel, "channel", name)).collect()
    }

    fn target_entry(&self) -> Option<Index> {
        Some(self.target)
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        vec![&mut self.target]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
