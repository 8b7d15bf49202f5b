use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameRef, Text};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Keeps the hashes by which the author is still recognised. A servidor writes this before they erase their address or their account.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct KeepTraces {
    /// The hashes.
    pub traces: Option<Text>,
}

impl KeepTraces {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "keep_traces";
}

impl OperationHandler for KeepTraces {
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
        self.traces.iter_mut().map(|traces| Field::Text("traces", traces)).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .sets(ConflictKey::Traces.of_user(author))
            .to(self.traces.as_ref().and_then(Text::as_str).unwrap_or_default())
            .yields_to(ConflictKey::Email.of_user(author))
    }
}
