use papo_protocol::clock::timestamp;
use papo_protocol::log::{Entry, Index};
use papo_protocol::operation::SetControls;
use papo_protocol::query::{ListScheduled, PAGE_BYTES, QueryReply, ScheduledMessage, ScheduledPage};
use papo_protocol::{Operation, Refusal};

use crate::query::{Asker, Plan, QueryRule};
use crate::views::Tables;
use crate::{ChatState, channels};

/// Upper bound for the keys and names of one message or one file, in bytes.
const OVERHEAD: usize = 1536;

/// `None` if it has ended while it was read.
fn show_scheduled(chat: &ChatState, author: Index, entry: &Entry) -> Option<ScheduledMessage> {
    let waiting = chat.schedule.all.get(&(author, entry.index))?;
    let Operation::ScheduleMessage(mut logged) = entry.payload.operation()?.clone() else { return None };
    waiting.readdress(&mut logged.0);
    let (channel, dst) = channels::conversation_keys(chat, waiting.conversation);
    let files = waiting.files.iter().filter(|file| chat.files.is_held_upload(**file));
    let controls = logged.0.additions.as_ref().and_then(|additions| additions.controls.as_ref());
    Some(ScheduledMessage {
        index: entry.index,
        channel,
        dst,
        message: logged.0.message.as_ref()?.as_str()?.to_owned(),
        at: timestamp::format(waiting.at),
        reply_to: logged.0.reply_to,
        also_to_channel: logged.0.also_to_channel,
        files: files.filter_map(|file| chat.files.file_info(*file)).collect(),
        created: Some(timestamp::format(entry.first_written().0)),
        continues: waiting.continues,
        source: controls.and_then(SetControls::source).map(str::to_owned),
        refused: waiting.refusal.map(|refusal| refusal.as_str().to_owned()),
        repeats: chat.schedule.repetitions.rule_of((author, entry.index)),
    })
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
            for message in entries.iter().filter_map(|entry| show_scheduled(chat, user, entry)) {
                bytes += message.message.len() + OVERHEAD * (1 + message.files.len());
                bytes += message.source.as_ref().map_or(0, String::len);
                if bytes > PAGE_BYTES && !page.messages.is_empty() {
                    page.next = Some(message.index - 1);
                    break;
                }
                page.messages.push(message);
            }
            Ok(QueryReply::ListScheduled(Box::new(page)))
        }))
    }
}
