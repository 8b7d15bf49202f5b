use papo_protocol::query::{QueryReply, ShowStatus};
use papo_protocol::{Refusal, Signal};

use crate::query::{Asker, Plan, QueryRule};
use crate::{apps, channels};

impl QueryRule for ShowStatus {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let bot = apps::require_bot(chat, asker.user()?)?;
        let conversation = asker.conversation_to_signal(self.channel.as_ref(), self.with.as_ref())?;
        let signal = Signal::AssistantStatus {
            user: chat.accounts.user_names().display(bot).to_owned(),
            channel: channels::conversation_keys(chat, conversation).0,
            thread: self.thread,
            text: self.text.trim().to_owned(),
        };
        asker.live.change(|live| live.signals.send(chat, conversation, signal));
        Ok(Plan::Reply(QueryReply::ShowStatus(Box::default())))
    }
}
