use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{
    Act, AuditAction, AuditDetails, Consequences, Effects, Matter, Policy, Scene, Senders,
};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::views::Change;
use crate::chat::{ChatState, FileId, Refusal};
use crate::log::NameRef;

/// Erases a custom emoji. The author has added it, or is an administrator. Messages and reactions keep its `:name:`.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct RemoveEmoji {
    /// Its picture, as `custom_emoji` lists it.
    pub file: FileId,
}

impl OperationHandler for RemoveEmoji {
    fn since_version(&self) -> u32 {
        3
    }

    fn requester(&self) -> Requester {
        Requester::AuthenticatedOrOperator
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if !context.is_restored {
            chat.emoji_maker(self.file).ok_or(Refusal::NoSuchEmoji)?;
            context.require(chat.may_remove_emoji(context.author, self.file))?;
            chat.note(Change::Emoji { removed: Some(self.file) });
        }
        chat.remove_emoji(self.file);
        Ok(())
    }
}

impl Consequences for RemoveEmoji {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: true, fast_path: true }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().ends(Matter::File.of_key(&self.file))
    }

    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        Some(format!("the custom emoji with the picture {} was removed", self.file))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let user = scene.chat.emoji_maker(self.file)?;
        scene.unless_personal(Act { user, ..scene.act(AuditAction::RemoveEmoji) })
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::logged()
    }

    fn is_for_guests(&self) -> bool {
        false
    }
}
