use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::invalid::require;
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Lets a conversation notify the author during a pause and outside their working hours. Its level still says of which messages.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct SetAnyHour {
    /// The channel.
    pub channel: Option<NameRef>,
    /// The other person of a private conversation, if there is no channel.
    pub with: Option<NameRef>,
    /// Whether it is silenced like the others again.
    pub remove: bool,
}

impl OperationHandler for SetAnyHour {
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

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let channel =
            self.channel.as_mut().map(|name| Field::ExistingName(NameKind::Channel, "channel", name));
        let with = self.with.as_mut().map(|name| Field::ExistingName(NameKind::User, "with", name));
        channel.into_iter().chain(with).collect()
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        require(
            self.channel.is_some() != self.with.is_some(),
            "channel",
            "informado, ou então `with`",
            "given, or else `with`",
        )
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let choice = ConflictKey::AnyHour.of_user(author);
        Effects::new()
            .switches(choice.in_conversation(self.channel.as_ref(), self.with.as_ref()), !self.remove)
    }
}
