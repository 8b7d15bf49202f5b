use papo_protocol::query::{About, Limit, QueryReply};
use papo_protocol::{ChannelInfo, ConversationId, Refusal};

use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for About {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let ConversationId::Channel(channel) = asker.conversation(Some(&self.channel), None)? else {
            return Err(Refusal::NoSuchChannel);
        };
        let about = chat.describe_channel(asker.user, channel, self.limit.map_or(usize::MAX, Limit::get));
        let members = self.limit.map(|_| chat.channels.memberships.count(channel) as u64);
        Ok(Plan::Reply(QueryReply::About(Box::new(ChannelInfo { members, ..about }))))
    }
}
