use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, FileId, Refusal};
use crate::log::NameRef;

/// Sets or removes the author's profile picture. The previous one is erased.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetAvatar {
    /// An uploaded picture of at most 1 MiB. Without it, the picture is removed.
    pub file: Option<FileId>,
}

impl OperationHandler for SetAvatar {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().sets(Matter::Picture.of_user(author))
    }
}

impl Rule for SetAvatar {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        chat.user_names().require(&NameRef::ById(user), Refusal::NoSuchUser)?;
        match chat.set_avatar(user, self.file) {
            // A backup lacks the pictures that were replaced.
            Err(_) if context.is_restored => {}
            result => result?,
        }
        chat.note(Change::Person { user });
        Ok(())
    }
}

impl Consequences for SetAvatar {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let had_one = scene.chat.avatar(scene.context.author).is_some();
        had_one.then(|| format!("the picture of {} was replaced or removed", scene.author()))
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }
}
