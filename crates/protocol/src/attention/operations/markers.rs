use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::ConversationId;
use crate::consequences::{ConflictKey, Effects};
use crate::log::{Index, NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Records how far people have read. A servidor collects their `read` requests, and writes this from time to time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SaveMarkers {
    /// The markers.
    pub markers: Vec<Marker>,
}

/// A place up to which some users have read. Most readers of a channel stop at the same message, so they share one.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Marker {
    /// The channel, if it is in one.
    pub channel: Option<NameRef>,
    /// The other person of a private conversation, which has only one reader.
    pub with: Option<NameRef>,
    /// The root of the thread, if only that was read.
    pub thread: Option<Index>,
    /// The last index that was read.
    pub upto: Index,
    /// The readers.
    pub users: Vec<NameRef>,
}

impl Marker {
    /// The conversation, in an entry of the log.
    pub fn conversation(&self) -> Option<ConversationId> {
        let id = |name: &Option<NameRef>| name.as_ref().map(|name| name.id(0)).filter(|id| *id != 0);
        id(&self.channel).map(ConversationId::Channel).or_else(|| id(&self.with).map(ConversationId::User))
    }
}

impl SaveMarkers {
    /// The name on the wire, which only backups use.
    pub const WIRE_NAME: &str = "markers";
}

impl OperationHandler for SaveMarkers {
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
        let mut fields = Vec::new();
        for Marker { channel, with, users, .. } in &mut self.markers {
            fields
                .extend(channel.as_mut().map(|name| Field::ExistingName(NameKind::Channel, "channel", name)));
            let people = with.iter_mut().chain(users);
            fields.extend(people.map(|name| Field::ExistingName(NameKind::User, "users", name)));
        }
        fields
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        let markers = self.markers.iter_mut();
        markers.flat_map(|marker| [&mut marker.upto].into_iter().chain(&mut marker.thread)).collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        let mut effects = Effects::new().with_loose_names();
        for Marker { channel, with, users, .. } in &self.markers {
            for user in users {
                effects = effects.sets(
                    ConflictKey::Reading.of_user(user).in_conversation(channel.as_ref(), with.as_ref()),
                );
            }
        }
        effects
    }
}
