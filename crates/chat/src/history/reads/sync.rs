use papo_protocol::query::Sync;
use papo_protocol::{ConversationId, Refusal, Timeline};

use crate::channels;
use crate::query::{Asker, Plan, QueryRule, SyncTopics};

impl QueryRule for Sync {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        // Clients know channels by name. They must see one go before they get a later one, which may have the same name.
        // Every deletion counts, because the client may not know yet that the user had left that channel.
        let deletions = || {
            chat.channels.deletions_for(user).range(self.since..).copied().filter(|index| *index > self.since)
        };
        let later =
            deletions().next().and_then(|first| chat.channels.channels_of(user).find(|id| *id > first));
        let until = later.and_then(|later| deletions().take_while(|index| *index < later).last());
        let joined = chat.channels.channels_of(user).filter(|id| until.is_none_or(|until| *id < until));
        let (mut timelines, channels): (Vec<_>, _) = joined
            .map(|id| (Timeline::Channel(id), channels::topic(chat, ConversationId::Channel(id))))
            .unzip();
        timelines.push(Timeline::Inbox(user));
        let topics = SyncTopics { channels, inbox: channels::topic(chat, ConversationId::User(user)), until };
        Ok(Plan::Since { timelines, topics, since: self.since, at: self.at, limit: self.limit.get() })
    }
}
