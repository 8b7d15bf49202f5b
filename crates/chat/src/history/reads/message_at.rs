use papo_protocol::clock::timestamp;
use papo_protocol::query::{FoundMessage, MessageAt, QueryReply};
use papo_protocol::{Record, Refusal, Timeline};

use super::chronology::{Chronology, Written};
use crate::query::{Asker, Plan, QueryRule};
use crate::views::{ALL, List, Order, Tables};

impl QueryRule for MessageAt {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let conversation = asker.conversation(self.channel.as_ref(), self.with.as_ref())?;
        let at = self.at.as_deref().and_then(timestamp::parse);
        let read = move |tables: &dyn Tables| {
            let chronology =
                Chronology { tables, list: List::Timeline(Timeline::between(user, conversation)) };
            let Some(time) = at else { return chronology.first(0..*ALL.end(), Order::Ascending) };
            let since = chronology.walk(Order::Ascending, |message| message.time >= time).next();
            since.or_else(|| chronology.walk(Order::Descending, |_| true).next())
        };
        Ok(Plan::read(read, |found: Option<Written>, _, _| {
            let reply = FoundMessage {
                found: found.map(|message| message.index),
                link: found.map(|message| Record::link_at(message.time, message.clock)),
                written: found.map(|message| timestamp::format(message.time)),
            };
            Ok(QueryReply::MessageAt(Box::new(reply)))
        }))
    }
}
