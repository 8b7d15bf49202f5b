use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::NameRef;
use papo_protocol::operation::{FreeHandle, SetHandle};

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, handles};

/// What a backup holds instead. The name is erased by then, so only the channel can tell which handle was removed.
pub(crate) fn freeing_for_backup(request: &FreeHandle, chat: &ChatState) -> Option<SetHandle> {
    let channel = chat.handles.channel_of_former_handle(request.handle.id(0))?;
    Some(SetHandle::new(NameRef::ById(channel), None))
}

impl Rule for FreeHandle {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        chat.accounts.require_admin(context)?;
        let channel =
            chat.handles.channel_of_handle(self.handle.id(context.index)).ok_or(Refusal::NoSuchHandle)?;
        handles::remove_handle(chat, channel, context.index);
        Ok(())
    }
}

impl Consequences for FreeHandle {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let channel = context.chat.handles.channel_of_handle(context.id(&self.handle))?;
        SetHandle::new(NameRef::ById(channel), None).withdrawal(context)
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let channel = context.chat.handles.channel_of_handle(context.id(&self.handle))?;
        let is_private = !context.chat.channels.may_read(None, channel);
        Some(Act { channel, is_private, ..Act::new(AuditAction::RemoveHandle) })
    }
}
