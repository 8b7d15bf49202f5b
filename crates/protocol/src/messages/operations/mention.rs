//! Joining a channel marks everything before it as read. So an earlier mention of the newcomer needs an entry of its own.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::{Index, NameKind, NameRef};
use crate::operation::{ConversationRef, Field, OperationFacts, OperationHandler, Requester};

/// Lets the author's own message mention somebody whom its text names, and who has joined its channel since. It works once.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct MentionNewcomer {
    /// The index of the message.
    pub target: Index,
    /// The member who is mentioned.
    pub user: NameRef,
    /// The channel of the message. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub channel: Option<NameRef>,
    /// The root of the thread, if the message is a reply. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub thread: Option<Index>,
}

impl MentionNewcomer {
    /// The request, without what the servidor sets.
    pub const fn new(target: Index, user: NameRef) -> Self {
        Self { target, user, channel: None, thread: None }
    }
}

impl OperationHandler for MentionNewcomer {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "by",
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
        channel.into_iter().chain([Field::ExistingName(NameKind::User, "user", &mut self.user)]).collect()
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        self.channel.as_ref().map(ConversationRef::Channel)
    }

    fn target_entry(&self) -> Option<Index> {
        Some(self.target)
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        [&mut self.target].into_iter().chain(&mut self.thread).collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
