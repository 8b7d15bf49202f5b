use papo_protocol::Refusal;
use papo_protocol::log::{Name, NameRef};
use papo_protocol::operation::{Leave, OperationReply};

use crate::channels::reply::channel_reply;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, channels};

impl Rule for Leave {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.accounts.user_names().require(&NameRef::ById(context.author), Refusal::NoSuchUser)?;
        // A banned user may leave, too.
        chat.channels.names.require(&self.channel, Refusal::NoSuchChannel)?;
        let channel = self.channel.id(context.index);
        // Its author may have become a guest since.
        let was_public = context.is_restored && chat.channels.may_read(None, channel);
        if !was_public && !chat.channels.may_read(Some(context.author), channel) {
            return Err(Refusal::NoSuchChannel);
        }
        if !context.is_imported && channels::is_last_member(chat, context.author, channel) {
            return Err(Refusal::LastInChannel);
        }
        if chat.channels.is_member(context.author, channel) {
            chat.note(Change::Left { user: context.author, channel, by: None });
        }
        channels::leave(chat, context.author, channel, context.index);
        Ok(())
    }

    fn answer(&self, chat: &ChatState, author: &Name) -> OperationReply {
        channel_reply(chat, &self.channel, author)
    }
}

impl Consequences for Leave {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        if !context.chat.channels.may_read(None, context.id(&self.channel)) {
            return Some(format!(
                "{} left the private channel #{}",
                context.author(),
                context.channel(&self.channel)
            ));
        }
        context
            .chat
            .channels
            .is_guest(context.entry.author)
            .then(|| format!("the guest {} left #{}", context.author(), context.channel(&self.channel)))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
