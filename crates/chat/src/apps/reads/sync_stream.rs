use papo_protocol::Refusal;
use papo_protocol::query::{QueryReply, SyncStream};

use crate::apps;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for SyncStream {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let bot = apps::require_bot(asker.chat, asker.user()?)?;
        let writers = asker.chat.apps.stream_writers.of((bot, self.target));
        let progress = asker.live.change(|live| live.streams.sync(bot, self, &writers, asker.now))?;
        Ok(Plan::Reply(QueryReply::SyncStream(Box::new(progress))))
    }
}
