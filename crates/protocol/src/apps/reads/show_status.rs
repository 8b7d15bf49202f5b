use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{Index, NameKind, NameRef};
use crate::query::{Audience, BadKey, QueryFacts, QueryHandler, conversation_names, require_conversation};

/// Shows in a thread what the asker, a bot, is doing, for two minutes or until it writes there. Nothing of it is stored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ShowStatus {
    /// The channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation, if there is no channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<NameRef>,
    /// The root of the thread.
    pub thread: Index,
    /// Up to 200 characters that follow the bot's name, such as "is thinking…". Without them, the status is removed.
    #[serde(default)]
    pub text: String,
}

impl ShowStatus {
    /// The most characters of the text.
    pub const TEXT_CHARS: usize = 200;
}

impl QueryHandler for ShowStatus {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: false,
            is_live: true,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        conversation_names(&mut self.channel, &mut self.with)
    }

    fn check(&self) -> Result<(), BadKey> {
        if self.text.chars().count() > Self::TEXT_CHARS {
            return Err(BadKey::Range("text"));
        }
        require_conversation(self.channel.as_ref(), self.with.as_ref())
    }
}
