use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::{Index, NameKind, NameRef};
use crate::messages::operations::target;
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Notifies somebody of the author's own message, although they have paused notifications or are outside their working hours.
///
/// The reply to a message lists such people in `silenced`. The author can do this once in 24 hours for each of them, unless they have
/// forbidden it. A conversation that they have muted stays silent.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct NotifyAnyway {
    /// The index of the message.
    pub target: Index,
    /// Somebody whom it mentions, or who is in its private conversation.
    pub user: NameRef,
    /// The channel of the message, if it is in one. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub dst: Option<NameRef>,
}

impl NotifyAnyway {
    /// The request, without what the servidor sets.
    pub const fn new(target: Index, user: NameRef) -> Self {
        Self { target, user, channel: None, dst: None }
    }
}

impl OperationHandler for NotifyAnyway {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "by",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: false,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let mut fields = target::fields(&mut self.channel, &mut self.dst);
        fields.push(Field::ExistingName(NameKind::User, "user", &mut self.user));
        fields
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
