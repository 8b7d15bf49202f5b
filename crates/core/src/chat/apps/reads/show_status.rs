use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::query::{
    Asker, Audience, BadKey, Plan, QueryHandler, QueryReply, conversation_names, require_conversation,
};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{Refusal, Signal};
use crate::log::{Index, NameKind, NameRef};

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

impl QueryRule for ShowStatus {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let bot = chat.require_bot(asker.user()?)?;
        let conversation = asker.conversation_to_signal(self.channel.as_ref(), self.with.as_ref())?;
        let signal = Signal::AssistantStatus {
            user: chat.user_names().display(bot).to_owned(),
            channel: chat.conversation_keys(conversation).0,
            thread: self.thread,
            text: self.text.trim().to_owned(),
        };
        asker.live.change(|live| live.signal(chat, conversation, signal));
        Ok(Plan::Reply(QueryReply::ShowStatus(Box::default())))
    }
}
