use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::timestamp;
use papo_protocol::query::{BotStatus, DescribeBot, QueryReply};

use super::bot_events::find::Search;
use crate::programs;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for DescribeBot {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let bot = self.bot.name().and_then(|name| chat.accounts.user_names().find_listed(name));
        let bot = bot.filter(|bot| asker.may_see(*bot)).ok_or(Refusal::NoSuchUser)?;
        if !programs::may_manage_bot(chat, asker.user.unwrap_or(OPERATOR), bot) {
            return Err(Refusal::Denied);
        }
        let Some(position) = chat.apps.position_of(bot) else {
            return Ok(Plan::Reply(QueryReply::DescribeBot(Box::default())));
        };
        let connected = asker.live.sockets.holder(bot, asker.now).is_some();
        let search = Search::of_everything(chat, bot, position, asker.time);
        Ok(Plan::read(
            move |tables| search.run(tables, usize::MAX),
            move |mut found, chat, _| {
                found.events.retain(|event| event.is_for(chat, bot));
                let behind_since = found.events.first().map(|event| timestamp::format(event.entry.time));
                let behind = found.events.len() as u64;
                let status =
                    BotStatus { socket_mode: true, connected, behind, more: found.more, behind_since };
                Ok(QueryReply::DescribeBot(Box::new(status)))
            },
        ))
    }
}
