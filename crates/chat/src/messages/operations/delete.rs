use papo_protocol::consequences::AuditAction;
use papo_protocol::log::{ErasableData, Name, NameKind, NameRef};
use papo_protocol::operation::{ConversationRef, DeleteMessage};
use papo_protocol::{ConversationId, Record, Refusal};

use super::target;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, channels, files, messages};

impl Rule for DeleteMessage {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        let is_own = target::is_author(chat, author, entry);
        let (channel, dst) = match entry.operation.text().and(entry.operation.handler().conversation()) {
            // Authors can delete even where they can no longer read.
            Some(ConversationRef::Channel(channel)) if is_own => (Some(channel.clone()), None),
            _ => target::locate(chat, author, entry)?,
        };
        if !is_own {
            let id = |kind, name: &NameRef| {
                name.name().and_then(|name| channels::id_of(chat, kind, name)).unwrap_or(0)
            };
            let writer = id(NameKind::User, &entry.from.as_str().into());
            let place = channel.as_ref().map(|channel| id(NameKind::Channel, channel));
            let conversation = place.map_or(ConversationId::User(writer), ConversationId::Channel);
            let moderates = |channel| {
                channels::may_moderate(chat, chat.accounts.user_names().find(author).unwrap_or(0), channel)
            };
            let inherits =
                channels::inherits_messages(chat, conversation) && !channels::is_active(chat, writer);
            if !inherits && !place.is_some_and(moderates) {
                return Err(if place.is_some() { Refusal::Denied } else { Refusal::NoSuchMessage });
            }
        }
        (self.channel, self.dst, self.thread) = (channel, dst, entry.thread());
        Ok(())
    }

    fn erases(&self, chat: &ChatState, _: ApplyContext) -> Vec<ErasableData> {
        [self.target].into_iter().chain(chat.messages.revision(self.target)).map(ErasableData::Text).collect()
    }

    fn apply(&self, chat: &mut ChatState, _: ApplyContext) -> Result<(), Refusal> {
        target::require_conversation(chat, self.channel.as_ref(), self.dst.as_ref())?;
        if self.thread.is_some() {
            target::require_present(chat, self.target)?;
        }
        files::end_files_of(chat, self.target);
        messages::remove_extras(chat, self.target);
        chat.messages.revisions.insert(self.target, None);
        chat.note(Change::Deleted { message: self.target, thread: self.thread });
        Ok(())
    }
}

impl Consequences for DeleteMessage {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!("{} was deleted", context.message(self.target, self.channel.as_ref())))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        context.removal(AuditAction::DeleteMessage, self.target, self.thread)
    }
}
