use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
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
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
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

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().ends(Matter::File.of_key(&self.file))
    }
}

impl Rule for RemoveEmoji {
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
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        Some(format!("the custom emoji with the picture {} was removed", self.file))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let user = scene.chat.emoji_maker(self.file)?;
        scene.unless_personal(Act { user, ..scene.act(AuditAction::RemoveEmoji) })
    }
}
