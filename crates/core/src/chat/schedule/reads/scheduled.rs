use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::query::{Asker, Audience, Limit, PAGE_BYTES, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::views::Tables;
use crate::chat::{ChatState, FileInfo, Operation, Refusal};
use crate::clock::timestamp;
use crate::log::{Entry, Index};

/// Upper bound for the keys and names of one message or one file, in bytes.
const OVERHEAD: usize = 1536;

/// Lists the asker's scheduled messages, also those that were not sent. The signal `scheduled_changed` tells of a change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ListScheduled {
    /// The `next` of the page before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<Index>,
    /// The most messages to return.
    #[serde(default)]
    pub limit: Limit,
}

/// A page of scheduled messages.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ScheduledPage {
    /// In the order in which they were scheduled.
    pub messages: Vec<ScheduledMessage>,
    /// Where the next page begins, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Index>,
}

/// One scheduled message.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ScheduledMessage {
    /// The `target` with which it is changed or withdrawn.
    pub index: Index,
    /// The first name of its channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// Its recipient, if it has no channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dst: Option<String>,
    /// Its text.
    pub message: String,
    /// When it is to be sent.
    pub at: String,
    /// The root of its thread, if it is a reply.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reply_to: Option<Index>,
    /// Whether a reply is shown in its conversation too.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub also_to_channel: bool,
    /// Its files.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub files: Vec<FileInfo>,
    /// Why it is not sent unless it is scheduled again: the `reason` of a refusal, `restored`, `sessions_ended` or `channel_deleted`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub refused: Option<String>,
    /// When it was scheduled.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub created: Option<String>,
    /// The first part of the long text that it continues.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub continues: Option<Index>,
}

impl ScheduledMessage {
    /// `None` if it has ended while it was read.
    fn of(chat: &ChatState, author: Index, entry: &Entry) -> Option<Self> {
        let waiting = chat.schedule.all.get(&(author, entry.index))?;
        let Operation::ScheduleMessage(mut logged) = entry.payload.operation()?.clone() else { return None };
        waiting.readdress(&mut logged.0);
        let (channel, dst) = chat.conversation_keys(waiting.conversation);
        let files = waiting.files.iter().filter(|file| chat.is_held_upload(**file));
        Some(Self {
            index: entry.index,
            channel,
            dst,
            message: logged.0.message.as_ref()?.as_str()?.to_owned(),
            at: timestamp::format(waiting.at),
            reply_to: logged.0.reply_to,
            also_to_channel: logged.0.also_to_channel,
            files: files.filter_map(|file| chat.file_info(*file)).collect(),
            created: Some(timestamp::format(entry.first_written().0)),
            continues: waiting.continues,
            refused: waiting.refusal.map(|refusal| refusal.as_str().to_owned()),
        })
    }
}

impl QueryHandler for ListScheduled {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}

impl QueryRule for ListScheduled {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let mut later =
            asker.chat.schedule.of(user).map(|(entry, _)| entry).filter(|entry| Some(*entry) > self.after);
        let wanted: Vec<_> = later.by_ref().take(self.limit.get()).collect();
        let next = later.next().and(wanted.last().copied());
        let read = move |tables: &dyn Tables| -> Vec<Entry> {
            wanted.into_iter().filter_map(|it| tables.entry(it)).collect()
        };
        Ok(Plan::read(read, move |entries, chat, _| {
            let mut page = ScheduledPage { messages: Vec::new(), next };
            let mut bytes = 0;
            for message in entries.iter().filter_map(|entry| ScheduledMessage::of(chat, user, entry)) {
                bytes += message.message.len() + OVERHEAD * (1 + message.files.len());
                if bytes > PAGE_BYTES {
                    page.next = Some(message.index - 1);
                    break;
                }
                page.messages.push(message);
            }
            Ok(QueryReply::ListScheduled(Box::new(page)))
        }))
    }
}
