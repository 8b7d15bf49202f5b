pub(crate) mod find;
pub(crate) mod show;

use papo_protocol::Refusal;
use papo_protocol::query::{Messages, QueryReply};

use crate::channels;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for Messages {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (user, query, all_events) = (asker.user()?, self.clone(), self.all_events);
        let conversation = match self.link {
            Some(_) => None,
            None => Some(asker.conversation(self.channel.as_ref(), self.with.as_ref())?),
        };
        Ok(Plan::read(
            move |tables| find::page(tables, user, conversation, query),
            move |found, chat, find_mentions| {
                // A link may lead anywhere.
                let found = found.filter(|found| channels::may_open(chat, user, found.conversation));
                let page =
                    show::page(chat, user, found.ok_or(Refusal::NoSuchMessage)?, all_events, find_mentions);
                Ok(QueryReply::Messages(Box::new(page)))
            },
        ))
    }
}
