use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::{Index, NameKind, NameRef};
use papo_protocol::operation::SetHandle;

use crate::consequences::{Act, Consequences, Context};
use crate::handles::{self, MAX_HANDLES};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, channels, invitations};

/// Whether the word calls somebody by their display name or their first name. A handle would take those mentions.
pub(crate) fn calls_a_person(chat: &ChatState, word: &NameRef) -> bool {
    // A channel may repeat the handle that it has, and applying refuses every other name that is taken.
    word.name().is_some_and(|name| {
        !chat.accounts.is_taken(name)
            && chat
                .accounts
                .also_known_as(name)
                .any(|user| chat.accounts.is_person(user) && !chat.accounts.is_removed(user))
    })
}

impl Rule for SetHandle {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        let channel = self.channel.name().and_then(|name| channels::id_of(chat, NameKind::Channel, name));
        // Others must not learn who is invited.
        let is_allowed = channel
            .is_some_and(|channel| author == OPERATOR || channels::may_moderate(chat, author, channel));
        let is_wanted = self
            .handle
            .as_ref()
            .is_some_and(|name| invitations::is_promised(chat, name) || calls_a_person(chat, name));
        if is_allowed && is_wanted { Err(Refusal::HandleTaken) } else { Ok(()) }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = channels::require_manager(chat, context, &self.channel)?;
        context.require(true)?;
        let present = chat.handles.handle_of(channel);
        let Some(name) = &self.handle else {
            handles::remove_handle(chat, channel, context.index);
            return Ok(());
        };
        let handle = name.id(context.index);
        if present == Some(handle) {
            return Ok(());
        }
        if present.is_none() && chat.handles.channels.len() >= MAX_HANDLES {
            return Err(Refusal::TooManyHandles);
        }
        // A name without an account may have written messages, and would be erased with the handle.
        let NameRef::New(name) = name else { return Err(Refusal::HandleTaken) };
        chat.accounts.add_name_of_handle(handle, name);
        handles::remove_handle(chat, channel, context.index);
        chat.handles.channels.insert(handle, channel);
        chat.handles.authors.insert(handle, context.author);
        chat.note(Change::Team);
        Ok(())
    }
}

impl Consequences for SetHandle {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        context.chat.handles.handle_of(context.id(&self.channel))?;
        Some(format!("the handle of #{} was replaced or removed", context.channel(&self.channel)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(if self.remove { AuditAction::RemoveHandle } else { AuditAction::SetHandle }))
    }
}
