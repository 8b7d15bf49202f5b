//! Joins are not in `history`, because programs of earlier releases count what it returns.

use papo_protocol::query::{History, PageRange};
use papo_protocol::{Refusal, Timeline};

use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for History {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let timeline = match (self.channel.as_ref(), self.with.as_ref()) {
            (None, None) => Timeline::Inbox(asker.user()?),
            (channel, with) => Timeline::between(asker.user.unwrap_or(0), asker.conversation(channel, with)?),
        };
        Ok(Plan::Page { timeline, page: PageRange::new(self.after, self.before), limit: self.limit.get() })
    }
}
