use papo_protocol::clock::timestamp;
use papo_protocol::log::{Entry, Index};
use papo_protocol::query::{OwnMessage, OwnMessagePage, OwnMessages, QueryReply};
use papo_protocol::{ConversationId, Refusal};

use crate::messages::{self, authored};
use crate::query::{Asker, Plan, QueryRule};
use crate::views::timeline_of;
use crate::{ChatState, channels, records};

impl QueryRule for OwnMessages {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (user, after, upto) = (asker.user()?, self.after, asker.chat.last_applied());
        let author = messages::author(asker.chat, user);
        Ok(Plan::read(
            move |tables| authored::find(tables, author, after, upto),
            move |(entries, next), chat, _| {
                let messages = entries.iter().filter_map(|entry| show(chat, user, entry)).collect();
                Ok(QueryReply::OwnMessages(Box::new(OwnMessagePage { messages, next })))
            },
        ))
    }
}

fn show(chat: &ChatState, user: Index, entry: &Entry) -> Option<OwnMessage> {
    let (record, conversation) = (records::record(chat, entry)?, timeline_of(entry)?.seen_by(user));
    if matches!(conversation, ConversationId::Channel(channel) if chat.channels.is_deleted_channel(channel)) {
        return None;
    }
    let (channel, with) = channels::conversation_keys(chat, conversation);
    Some(OwnMessage {
        index: record.index,
        timestamp: timestamp::format(record.time),
        channel,
        with,
        reply_to: record.thread(),
        message: record.text()?.to_owned(),
        files: record.files().cloned().collect(),
    })
}
