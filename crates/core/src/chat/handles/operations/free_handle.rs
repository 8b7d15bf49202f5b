use papo_markup::AT_SIGNS;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{
    Act, AuditDetails, Consequences, Effects, LaterAction, Policy, Scene, Senders,
};
use crate::chat::operation::{ApplyContext, Field, InvalidKey, OperationHandler, Requester, SetHandle};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Takes a handle from its channel, so that the name is free again. An administrator may, even without seeing that channel.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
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
    fn since_version(&self) -> u32 {
        5
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "handle", &mut self.handle)]
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        self.handle = self.handle.display().trim().trim_start_matches(AT_SIGNS).into();
        Ok(())
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        chat.require_admin(context)?;
        let channel = chat.channel_of_handle(self.handle.id(context.index)).ok_or(Refusal::NoSuchHandle)?;
        chat.remove_handle(channel, context.index);
        Ok(())
    }
}

impl Consequences for FreeHandle {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: true, fast_path: true }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        // An import meets only what `for_backup` returns.
        Effects::new()
    }

    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let channel = scene.chat.channel_of_handle(scene.id(&self.handle))?;
        SetHandle::new(NameRef::ById(channel), None).withdrawal(scene)
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let channel = scene.chat.channel_of_handle(scene.id(&self.handle))?;
        let is_private = !scene.chat.may_read(None, channel);
        Some(Act { channel, is_private, ..Act::new(LaterAction::RemoveHandle) })
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::logged()
    }

    fn is_for_guests(&self) -> bool {
        false
    }
}
