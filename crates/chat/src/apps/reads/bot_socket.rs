use papo_protocol::Refusal;
use papo_protocol::query::{LeaseSocket, QueryReply, SocketLease};

use crate::apps;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for LeaseSocket {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let bot = apps::require_bot(asker.chat, asker.user()?)?;
        if self.release {
            asker.live.change(|live| live.sockets.release(bot, self.socket, asker.now));
        }
        let granted =
            !self.release && asker.live.change(|live| live.sockets.lease(bot, self.socket, asker.now));
        let retries = if granted && self.with_retries {
            asker.chat.apps.retries_of(bot, asker.time)
        } else {
            Vec::new()
        };
        let lease = SocketLease { granted, retries, position: asker.chat.apps.position_of(bot) };
        Ok(Plan::Reply(QueryReply::LeaseSocket(Box::new(lease))))
    }
}
