use papo_protocol::log::{Entry, Index};
use papo_protocol::query::{OwnMessage, OwnMessagePage, OwnMessages, QueryReply};
use papo_protocol::{ConversationId, Record, Refusal};

use super::messages::find::Stored;
use super::messages::show;
use crate::messages::{self, authored};
use crate::query::{Asker, Plan, QueryRule};
use crate::views::{Tables, timeline_of};
use crate::{ChatState, channels};

impl QueryRule for OwnMessages {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (user, after, upto) = (asker.user()?, self.after, asker.chat.last_applied());
        let author = messages::author(asker.chat, user);
        let read = move |tables: &dyn Tables| {
            let (entries, next) = authored::find(tables, author, after, upto);
            let load = |entry: &Entry| Stored::load(tables, timeline_of(entry)?, entry.index);
            (entries.iter().filter_map(load).collect::<Vec<_>>(), next)
        };
        Ok(Plan::read(read, move |(found, next), chat, find_mentions| {
            let messages = found.iter().filter_map(|it| describe(chat, user, it, find_mentions)).collect();
            Ok(QueryReply::OwnMessages(Box::new(OwnMessagePage { messages, next })))
        }))
    }
}

fn describe(
    chat: &ChatState,
    user: Index,
    stored: &Stored,
    find_mentions: &dyn Fn(&mut Record),
) -> Option<OwnMessage> {
    let conversation = timeline_of(&stored.entry)?.seen_by(user);
    if matches!(conversation, ConversationId::Channel(channel) if chat.channels.is_deleted_channel(channel)) {
        return None;
    }
    let (channel, with) = channels::conversation_keys(chat, conversation);
    let title = chat.channels.conversation_title(conversation);
    let shown = show::detailed(chat, stored, find_mentions)?;
    Some(OwnMessage {
        index: shown.index,
        timestamp: shown.timestamp,
        channel,
        title: title.filter(|_| channels::may_open(chat, user, conversation)),
        with,
        reply_to: shown.reply_to,
        message: shown.message?,
        files: shown.files,
        edited: shown.edited,
        mentions: shown.mentions,
        call_state: shown.call_state,
    })
}
