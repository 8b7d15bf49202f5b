use papo_markup::AT_SIGNS;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Scene};
use crate::chat::operation::{ApplyContext, Field, InvalidKey, OperationHandler, Requester, SetHandle};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Takes a handle from its channel, so that the name is free again. An administrator may, even without seeing that channel.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct FreeHandle {
    /// The handle.
    pub handle: NameRef,
}

impl FreeHandle {
    /// The request.
    pub const fn new(handle: NameRef) -> Self {
        Self { handle }
    }

    /// What a backup holds instead. The name is erased by then, so only the channel can tell which handle was removed.
    pub(in crate::chat) fn for_backup(&self, chat: &ChatState) -> Option<SetHandle> {
        let channel = chat.channel_of_former_handle(self.handle.id(0))?;
        Some(SetHandle::new(NameRef::ById(channel), None))
    }
}

impl OperationHandler for FreeHandle {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "handle", &mut self.handle)]
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        self.handle = self.handle.display().trim().trim_start_matches(AT_SIGNS).into();
        Ok(())
    }

    fn effects(&self, _: &NameRef) -> Effects {
        // An import meets only what `for_backup` returns.
        Effects::new()
    }
}

impl Rule for FreeHandle {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        chat.require_admin(context)?;
        let channel = chat.channel_of_handle(self.handle.id(context.index)).ok_or(Refusal::NoSuchHandle)?;
        chat.remove_handle(channel, context.index);
        Ok(())
    }
}

impl Consequences for FreeHandle {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let channel = scene.chat.channel_of_handle(scene.id(&self.handle))?;
        SetHandle::new(NameRef::ById(channel), None).withdrawal(scene)
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let channel = scene.chat.channel_of_handle(scene.id(&self.handle))?;
        let is_private = !scene.chat.may_read(None, channel);
        Some(Act { channel, is_private, ..Act::new(AuditAction::RemoveHandle) })
    }
}
