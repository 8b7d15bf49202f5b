//! Joining a channel marks everything before it as read. So an earlier mention of the newcomer needs an entry of its own.

use papo_protocol::log::Name;
use papo_protocol::operation::{MentionNewcomer, OperationHandler};
use papo_protocol::{Record, Refusal};

use super::target;
use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;

impl Rule for MentionNewcomer {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        let (channel, _) = target::locate(chat, author, entry)?;
        self.channel = channel;
        self.thread = entry.thread();
        // Nobody joins a private conversation of two.
        if self.channel.is_some() && target::is_author(chat, author, entry) {
            Ok(())
        } else {
            Err(Refusal::Denied)
        }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        target::require_changeable(chat, context, self.target, self.conversation())?;
        if !context.is_restored && chat.messages.has_just_expired(self.target) {
            return Err(Refusal::NoSuchMessage);
        }
        chat.accounts.user_names().require(&self.user, Refusal::NoSuchUser)?;
        let user = self.user.id(context.index);
        let is_member = self
            .channel
            .as_ref()
            .is_some_and(|channel| chat.channels.is_member(user, channel.id(context.index)));
        if !is_member && !context.is_restored {
            return Err(Refusal::NotAMember);
        }
        chat.note(Change::Mentioned {
            message: self.target,
            author: context.author,
            thread: self.thread,
            user,
        });
        Ok(())
    }
}

impl NoConsequences for MentionNewcomer {}
