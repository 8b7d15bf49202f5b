use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SetBotAddresses;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, apps};

impl Rule for SetBotAddresses {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(chat.accounts.administers(context.author))?;
        chat.accounts.user_names().require(&self.bot, Refusal::NoSuchUser)?;
        let bot = apps::require_bot(chat, self.bot.id(context.index))?;
        if self.remove {
            chat.apps.address_readers.remove(&bot);
        } else {
            chat.apps.address_readers.insert(bot);
        }
        // The bot's list of people is stale now.
        chat.note(Change::Account { user: bot });
        chat.note(Change::Team);
        Ok(())
    }
}

impl Consequences for SetBotAddresses {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        self.remove.then(|| format!("e-mail addresses were hidden from the bot {}", context.user(&self.bot)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(if self.remove { AuditAction::HideAddresses } else { AuditAction::ShowAddresses }))
    }
}
