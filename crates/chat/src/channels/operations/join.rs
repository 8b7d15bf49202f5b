use papo_protocol::Refusal;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Name, NameRef};
use papo_protocol::operation::{Join, OperationReply};

use crate::channels::reply::channel_reply;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels};

impl Rule for Join {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.accounts.user_names().require(&NameRef::ById(context.author), Refusal::NoSuchUser)?;
        let channel = channels::require_participant(chat, context, &self.channel)?;
        // Nobody enters a private channel by joining. The author was in it, but perhaps only by a group that no longer has them.
        let is_outside =
            !chat.channels.may_read(None, channel) && !chat.channels.is_member(context.author, channel);
        if context.is_restored && !context.is_implied && is_outside && chat.cluster.rules().has_user_groups()
        {
            return Ok(());
        }
        // Another chat's export does not say when somebody joined, so the channel has nothing to show.
        if context.is_restored && context.time == WallTime::UNIX_EPOCH {
            channels::add_member(chat, context.author, channel);
            channels::pass_on(chat, channel);
        } else {
            channels::join(chat, context.author, channel);
        }
        chat.channels.private_topics.notify_devices(context.author, context.index);
        Ok(())
    }

    fn answer(&self, chat: &ChatState, author: &Name) -> OperationReply {
        channel_reply(chat, &self.channel, author)
    }
}

impl NoConsequences for Join {}
