use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::query::{ChannelAge, QueryReply, RetentionAges, RetentionPolicy};

use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for RetentionPolicy {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user.unwrap_or(OPERATOR));
        let visible = chat
            .retention
            .channels()
            .filter(|(channel, _)| user == OPERATOR || chat.may_read(Some(user), *channel));
        let channels = visible.map(|(channel, days)| ChannelAge {
            channel: chat.channel_names().display(channel).to_owned(),
            title: chat.title(channel).map(str::to_owned),
            days,
        });
        Ok(Plan::Reply(QueryReply::RetentionPolicy(Box::new(RetentionAges {
            days: chat.retention_days(None).unwrap_or(0),
            may_set: chat.may_set_retention(user),
            channels: channels.collect(),
        }))))
    }
}
