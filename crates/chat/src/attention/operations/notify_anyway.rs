use papo_protocol::log::{Name, NameKind};
use papo_protocol::messages::operations::target::conversation;
use papo_protocol::operation::NotifyAnyway;
use papo_protocol::{Record, Refusal, Timeline};

use crate::consequences::NoConsequences;
use crate::messages::operations::target;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, attention, channels, timekeeping};

impl Rule for NotifyAnyway {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        (self.channel, self.dst) = target::locate(chat, author, entry)?;
        let id = |name| channels::id_of(chat, NameKind::User, name);
        let is_addressed = id(author).zip(self.user.name().and_then(id)).is_some_and(|(author, wanted)| {
            attention::addressees(chat, author, &entry.operation).any(|(user, _)| user == wanted)
        });
        if target::is_author(chat, author, entry) && is_addressed { Ok(()) } else { Err(Refusal::Denied) }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        let place = conversation(self.channel.as_ref(), self.dst.as_ref());
        target::require_changeable(chat, context, self.target, place)?;
        chat.accounts.user_names().require(&self.user, Refusal::NoSuchUser)?;
        let (author, user, now) = (context.author, self.user.id(context.index), timekeeping::wall_time(chat));
        attention::require_notify_anyway(chat, author, user, now)?;
        chat.attention.urgings.note(author, user, context.index, now);
        let seen = place.map(|place| Timeline::between(author, place.id(context.index)).seen_by(user));
        if let Some(conversation) = seen.filter(|seen| attention::listens_to(chat, user, *seen)) {
            chat.note(Change::NotifiedAnyway { user, author, message: self.target, conversation });
        }
        Ok(())
    }
}

impl NoConsequences for NotifyAnyway {}
