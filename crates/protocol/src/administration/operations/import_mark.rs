use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::{NameKind, NameRef};
use crate::operation::invalid::require;
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Tells later imports what has become of something from another chat. Only `papo import` writes it.
///
/// Without a name it says that the thing was imported. Backups keep that even after they have dropped a deleted channel.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct ImportMark {
    /// A hash of its id in the other chat.
    pub source: String,
    /// The existing account that stands for it.
    pub user: Option<NameRef>,
    /// The existing channel that stands for it.
    pub channel: Option<NameRef>,
}

impl ImportMark {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "import_mark";
}

impl OperationHandler for ImportMark {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        require(self.source.len() <= 64, "source", "até 64 bytes", "at most 64 bytes")
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let user = self.user.iter_mut().map(|it| Field::ExistingName(NameKind::User, "user", it));
        user.chain(self.channel.iter_mut().map(|it| Field::ExistingName(NameKind::Channel, "channel", it)))
            .collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
