use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::query::{ChannelAge, QueryReply, RetentionAges, RetentionPolicy};

use crate::query::{Asker, Plan, QueryRule};
use crate::retention;

impl QueryRule for RetentionPolicy {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user.unwrap_or(OPERATOR));
        let visible = chat
            .retention
            .channels()
            .filter(|(channel, _)| user == OPERATOR || chat.channels.may_read(Some(user), *channel));
        let channels = visible.map(|(channel, days)| ChannelAge {
            channel: chat.channels.channel_names().display(channel).to_owned(),
            title: chat.channels.title(channel).map(str::to_owned),
            days,
        });
        Ok(Plan::Reply(QueryReply::RetentionPolicy(Box::new(RetentionAges {
            days: chat.retention.retention_days(None).unwrap_or(0),
            may_set: retention::may_set_retention(chat, user),
            channels: channels.collect(),
        }))))
    }
}
