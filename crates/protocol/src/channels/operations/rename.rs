use std::hash::{Hash, Hasher};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects, Origin};
use crate::log::{NameKind, NameRef, Text};
use crate::operation::{ConversationRef, Field, OperationFacts, OperationHandler, Requester};

/// Gives a channel another name, its title.
///
/// Its first name stays in records and topics, because clients know by it what they have shown. Every name that it has had
/// keeps leading to it, until the channel is deleted.
///
/// A channel can have 20 names in all. Show people its `title`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct RenameChannel {
    /// The channel, which the author moderates.
    pub channel: NameRef,
    /// The new name, as people see it.
    pub title: Text,
    /// The same name, so that the coordinator decides whether it is free. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub name: Option<NameRef>,
}

/// Leaves out `name`, which means the channel itself once the first attempt of a request has taken effect.
impl Hash for RenameChannel {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.channel, &self.title).hash(state);
    }
}

impl RenameChannel {
    /// The most names that a channel can have had. Its messages are published under each.
    pub const MAX_NAMES: usize = 20;

    /// The request, without what the servidor sets.
    pub const fn new(channel: NameRef, title: Text) -> Self {
        Self { channel, title, name: None }
    }
}

impl OperationHandler for RenameChannel {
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
        let channel = Field::ExistingName(NameKind::Channel, "channel", &mut self.channel);
        let name = self.name.as_mut().map(|name| Field::NewName(NameKind::Channel, "name", name));
        [channel, Field::Text("title", &mut self.title)].into_iter().chain(name).collect()
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        Some(ConversationRef::Channel(&self.channel))
    }

    fn effects(&self, _: &NameRef) -> Effects {
        let effects = Effects::new().sets(ConflictKey::Title.of_channel(&self.channel));
        match self.name.as_ref().filter(|name| **name != self.channel) {
            Some(name) => effects.introduces(Origin::Alias, name),
            None => effects,
        }
    }
}
