use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Chooses of which messages of a conversation the author is notified.
///
/// The level is `all`, `mentions`, `none` or `default`. The last follows `notify_default` in channels, and is `all` elsewhere.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetNotifyLevel {
    /// The channel.
    pub channel: Option<NameRef>,
    /// The other person of a private conversation, if there is no channel.
    pub with: Option<NameRef>,
    /// The level.
    pub level: LevelChoice,
}

/// A [`NotifyLevel`](crate::NotifyLevel), or none.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs, reason = "the levels are documented where they are defined")]
pub enum LevelChoice {
    All,
    Mentions,
    None,
    /// The author's default for channels, or `all` in a group or a private conversation.
    Default,
}

impl OperationHandler for SetNotifyLevel {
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

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().sets(
            ConflictKey::NotifyLevel
                .of_user(author)
                .in_conversation(self.channel.as_ref(), self.with.as_ref()),
        )
    }
}
