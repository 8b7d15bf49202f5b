use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef, Text};
use crate::operation::{ConversationRef, Field, OperationFacts, OperationHandler, Requester};

/// Sets or removes the subject of a channel. Users who join the channel see it.
///
/// The previous subject is erased.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetSubject {
    /// Must exist and be visible to the author.
    pub channel: NameRef,
    /// The subject; `None` removes it.
    pub subject: Option<Text>,
}

impl OperationHandler for SetSubject {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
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
        let subject = self.subject.as_mut().map(|subject| Field::Text("subject", subject));
        let channel = Field::ExistingName(NameKind::Channel, "channel", &mut self.channel);
        [channel].into_iter().chain(subject).collect()
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        Some(ConversationRef::Channel(&self.channel))
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().sets(ConflictKey::Subject.of_channel(&self.channel))
    }
}
