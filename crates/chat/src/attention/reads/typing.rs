use papo_protocol::query::{QueryReply, Typing};
use papo_protocol::{Refusal, Signal};

use crate::channels;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for Typing {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        let conversation = asker.conversation_to_signal(self.channel.as_ref(), self.with.as_ref())?;
        let (user, (channel, _)) = (
            chat.accounts.user_names().display(user).to_owned(),
            channels::conversation_keys(chat, conversation),
        );
        let signal = Signal::Typing { user, channel, thread: self.thread };
        asker.live.change(|live| live.signals.send(chat, conversation, signal));
        Ok(Plan::Reply(QueryReply::Typing(Box::default())))
    }
}
