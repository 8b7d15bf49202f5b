use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::Declare;

use crate::consequences::{Act, Consequences, Context};
use crate::declarations::Declared;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, channels};

fn item_of(request: &Declare, context: ApplyContext) -> Declared {
    match (&request.channel, &request.bot, request.token) {
        (Some(channel), ..) => Declared::Channel(channel.id(context.index)),
        (_, Some(bot), _) => Declared::Bot(bot.id(context.index)),
        (.., Some(token)) => Declared::Token(token),
        (None, None, None) => Declared::Chat,
    }
}

impl Rule for Declare {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(context.author == OPERATOR)?;
        if let Some(channel) = &self.channel {
            channels::require_manager(chat, context, channel)?;
        }
        if let Some(bot) = &self.bot {
            chat.accounts.user_names().require(bot, Refusal::NoSuchUser)?;
        }
        chat.declarations.items.insert(item_of(self, context), (!self.remove).then(|| self.keys.clone()));
        chat.note(Change::Team);
        Ok(())
    }
}

impl Consequences for Declare {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    /// Only making or adopting a channel or a bot is an act.
    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let is_new = !context.chat.declarations.items.contains_key(&item_of(self, context.entry));
        (is_new && (self.channel.is_some() || self.bot.is_some())).then(|| context.act(AuditAction::Declare))
    }
}
