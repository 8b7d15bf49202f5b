use papo_protocol::query::{MarkRead, QueryReply};
use papo_protocol::{ConversationId, Refusal, Signal};

use crate::channels;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for MarkRead {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        let conversation = asker.conversation(self.channel.as_ref(), self.with.as_ref())?;
        if self.thread.is_some_and(|root| root == 0 || root > chat.last_applied()) {
            return Err(Refusal::NoSuchMessage);
        }
        // Nobody has read what is not written yet.
        let (thread, upto) = (self.thread, self.upto.min(chat.last_applied()));
        asker.live.change(|live| live.markers.mark(user, (conversation, thread), upto, chat.last_applied()));
        let (channel, with) = channels::conversation_keys(chat, conversation);
        let signal = Signal::Read { channel, with, thread, upto };
        asker.live.change(|live| live.signals.send(chat, ConversationId::User(user), signal));
        Ok(Plan::Reply(QueryReply::MarkRead(Box::default())))
    }
}
