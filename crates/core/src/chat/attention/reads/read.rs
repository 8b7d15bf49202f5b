use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::query::{
    Asker, Audience, BadKey, Plan, QueryHandler, QueryReply, conversation_names, require_conversation,
};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{ConversationId, Refusal, Signal};
use crate::log::{Index, NameKind, NameRef};

/// Notes that the asker has read up to an index, and lets their other devices know. Markers only advance.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MarkRead {
    /// The channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation, if there is no channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<NameRef>,
    /// The root of a thread, if only that was read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread: Option<Index>,
    /// The last index that was read.
    pub upto: Index,
}

impl QueryHandler for MarkRead {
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
        require_conversation(self.channel.as_ref(), self.with.as_ref())
    }
}

impl QueryRule for MarkRead {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        let conversation = asker.conversation(self.channel.as_ref(), self.with.as_ref())?;
        if self.thread.is_some_and(|root| root == 0 || root > chat.last_applied()) {
            return Err(Refusal::NoSuchMessage);
        }
        // Nobody has read what is not written yet.
        let (thread, upto) = (self.thread, self.upto.min(chat.last_applied()));
        asker.live.change(|live| live.mark(user, (conversation, thread), upto, chat.last_applied()));
        let (channel, with) = chat.conversation_keys(conversation);
        let signal = Signal::Read { channel, with, thread, upto };
        asker.live.change(|live| live.signal(chat, ConversationId::User(user), signal));
        Ok(Plan::Reply(QueryReply::MarkRead(Box::default())))
    }
}
