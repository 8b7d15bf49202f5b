use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::query::{
    Asker, Audience, BadKey, Plan, QueryHandler, QueryReply, conversation_names, require_conversation,
};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{Refusal, Signal};
use crate::log::{Index, NameKind, NameRef};

/// Lets a conversation know that the asker is typing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Typing {
    /// The channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation, if there is no channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<NameRef>,
    /// The root of a thread, if it is a reply.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread: Option<Index>,
}

impl QueryHandler for Typing {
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

impl QueryRule for Typing {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        let conversation = asker.conversation_to_signal(self.channel.as_ref(), self.with.as_ref())?;
        let (user, (channel, _)) =
            (chat.user_names().display(user).to_owned(), chat.conversation_keys(conversation));
        let signal = Signal::Typing { user, channel, thread: self.thread };
        asker.live.change(|live| live.signal(chat, conversation, signal));
        Ok(Plan::Reply(QueryReply::Typing(Box::default())))
    }
}
