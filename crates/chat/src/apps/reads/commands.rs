use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::query::{CommandInfo, CommandList, Commands, QueryReply};

use crate::apps::commands::built_in;
use crate::query::{Asker, Plan, QueryRule};
use crate::{apps, programs};

impl QueryRule for Commands {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let user = asker.user.unwrap_or(OPERATOR);
        let is_listed = |bot| apps::may_use_bot(chat, user, bot) || programs::may_manage_bot(chat, user, bot);
        let listed = chat.apps.commands.iter().filter(|(_, command)| is_listed(command.bot));
        let commands = listed.map(|(name, command)| CommandInfo {
            name: name.clone(),
            description: command.description.text.to_string(),
            bot: chat.accounts.user_names().display(command.bot).to_owned(),
        });
        let list =
            CommandList { commands: commands.collect(), built_in: built_in().map(str::to_owned).collect() };
        Ok(Plan::Reply(QueryReply::Commands(Box::new(list))))
    }
}
