use std::collections::BTreeSet;

use papo_protocol::Refusal;
use papo_protocol::operation::SetBotSettings;

use crate::apps::settings::BotSettings;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, apps, programs};

impl Rule for SetBotSettings {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let keys = &*self.0;
        chat.accounts.user_names().require(&keys.bot, Refusal::NoSuchUser)?;
        let bot = apps::require_bot(chat, keys.bot.id(context.index))?;
        context.require(programs::may_manage_bot(chat, context.author, bot))?;
        let settings = BotSettings {
            entry: context.index,
            events: keys.events.clone().map(BTreeSet::from_iter),
            shortcuts: self.callbacks(),
            home: keys.home,
            assistant: keys.assistant,
            escaped_commands: keys.escaped_commands.iter().cloned().collect(),
        };
        apps::remove_bot_settings(chat, bot);
        chat.apps.settings.insert(bot, settings);
        chat.note(Change::Team);
        Ok(())
    }
}

impl Consequences for SetBotSettings {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        context.chat.apps.bot_settings(context.id(&self.0.bot))?;
        Some(format!("the settings of the bot {} were replaced", context.user(&self.0.bot)))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
