use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::target;
use crate::FileId;
use crate::consequences::Effects;
use crate::log::{Index, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Gives an imported message a file whose bytes were missing at first. Only `papo import` writes it, in the name of the message's
/// author. Like an upload it is not exported, because a backup takes a file with its message.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct AttachFile {
    /// The index of the message.
    pub target: Index,
    /// A complete upload of the author.
    pub file: FileId,
    /// The channel of the message, if it is in one.
    pub channel: Option<NameRef>,
    /// Its recipient otherwise.
    pub dst: Option<NameRef>,
}

impl AttachFile {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "attach";
}

impl OperationHandler for AttachFile {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: false,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        target::fields(&mut self.channel, &mut self.dst)
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
