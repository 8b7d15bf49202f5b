use papo_protocol::Refusal;
use papo_protocol::query::{CallList, ListCalls, QueryReply};

use crate::channels;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for ListCalls {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let user = asker.user()?;
        let calls = chat.calls.running.iter().filter_map(|(message, call)| {
            let conversation = call.conversation_of(user).filter(|it| channels::may_open(chat, user, *it))?;
            asker.live.calls.describe(chat, *message, conversation, asker.time)
        });
        let available = asker.live.calls.are_calls_available(chat);
        let reachable = available && asker.live.calls.unreachable_since.is_none();
        let list = CallList { available, reachable, calls: calls.collect() };
        Ok(Plan::Reply(QueryReply::ListCalls(Box::new(list))))
    }
}
