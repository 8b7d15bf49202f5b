use papo_protocol::query::{QueryReply, ShowPrompts};
use papo_protocol::{Refusal, Signal};

use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for ShowPrompts {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let bot = chat.require_bot(asker.user()?)?;
        let conversation = asker.conversation_to_signal(None, self.with.as_ref())?;
        let signal = Signal::AssistantPrompts {
            user: chat.user_names().display(bot).to_owned(),
            thread: self.thread,
            title: self.title.clone(),
            prompts: self.prompts.clone(),
        };
        asker.live.change(|live| live.signal(chat, conversation, signal));
        Ok(Plan::Reply(QueryReply::ShowPrompts(Box::default())))
    }
}
