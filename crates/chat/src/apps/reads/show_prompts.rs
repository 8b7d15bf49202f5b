use papo_protocol::query::{QueryReply, ShowPrompts};
use papo_protocol::{Refusal, Signal};

use crate::apps;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for ShowPrompts {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let bot = apps::require_bot(chat, asker.user()?)?;
        let conversation = asker.conversation_to_signal(None, self.with.as_ref())?;
        let signal = Signal::AssistantPrompts {
            user: chat.accounts.user_names().display(bot).to_owned(),
            thread: self.thread,
            title: self.title.clone(),
            prompts: self.prompts.clone(),
        };
        asker.live.change(|live| live.signals.send(chat, conversation, signal));
        Ok(Plan::Reply(QueryReply::ShowPrompts(Box::default())))
    }
}
