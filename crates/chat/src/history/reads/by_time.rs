use papo_protocol::clock::timestamp;
use papo_protocol::query::{MessagesByTime, PAGE_BYTES, PeriodPage, QueryReply};
use papo_protocol::{Refusal, Timeline};

use super::chronology::{Chronology, Written};
use super::messages::find::Stored;
use super::messages::show;
use crate::channels;
use crate::query::{Asker, Plan, QueryRule};
use crate::views::{ALL, List, Order, Tables};

impl QueryRule for MessagesByTime {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let conversation = asker.conversation(self.channel.as_ref(), self.with.as_ref())?;
        let query = self.clone();
        let limit = self.limit.get();
        let read =
            move |tables: &dyn Tables| find_in_period(&query, tables, Timeline::between(user, conversation));
        Ok(Plan::read(read, move |found, chat, find_mentions| {
            let found = found
                .filter(|_| channels::may_open(chat, user, conversation))
                .ok_or(Refusal::NoSuchMessage)?;
            let mut page = PeriodPage::default();
            let mut bytes = 0;
            for message in found.iter().filter_map(|stored| show::detailed(chat, stored, find_mentions)) {
                bytes += show::size(&message);
                if let Some(last) = page.messages.last()
                    && (page.messages.len() == limit || bytes > PAGE_BYTES)
                {
                    page.next = Some(last.index);
                    break;
                }
                page.messages.push(message);
            }
            Ok(QueryReply::MessagesByTime(Box::new(page)))
        }))
    }
}

/// Finds one more than the limit. Returns `None` if `thread` or `after` is not of this conversation.
fn find_in_period(query: &MessagesByTime, tables: &dyn Tables, timeline: Timeline) -> Option<Vec<Stored>> {
    let lists = [List::Timeline(timeline), List::Expired(timeline)];
    for named in query.thread.into_iter().chain(query.after) {
        lists.iter().find_map(|list| tables.get(*list, named.min(*ALL.end())))?;
    }
    let chronology = Chronology { tables, list: query.thread.map_or(List::Timeline(timeline), List::Thread) };
    let after = query.after.and_then(|index| chronology.written(index));
    // Readers get times only to the microsecond.
    let micros = |time: &Option<String>| Some(timestamp::parse(time.as_deref()?)?.as_micros());
    let period = micros(&query.oldest).unwrap_or(0)..=micros(&query.latest).unwrap_or(u64::MAX);
    let order = if query.forwards { Order::Ascending } else { Order::Descending };
    let has_begun = |message: Written| match order {
        Order::Ascending => {
            message.time.as_micros() >= *period.start() && after.is_none_or(|last| message > last)
        }
        Order::Descending => {
            message.time.as_micros() <= *period.end() && after.is_none_or(|last| message < last)
        }
    };
    let found = chronology
        .walk(order, has_begun)
        .take_while(|message| period.contains(&message.time.as_micros()))
        .filter_map(|message| Stored::load(tables, timeline, message.index));
    Some(found.take(query.limit.get() + 1).collect())
}
