use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, FileId, Refusal};
use crate::log::NameRef;

/// Sets or removes the picture of the team. The previous one is erased. The author is an administrator.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct SetTeamPicture {
    /// An uploaded picture of at most 1 MiB. Without it, the picture is removed.
    pub file: Option<FileId>,
}

impl SetTeamPicture {
    /// The request.
    pub const fn new(file: Option<FileId>) -> Self {
        Self { file }
    }
}

impl OperationHandler for SetTeamPicture {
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

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().sets(Matter::TeamPicture.of_chat())
    }
}

impl Rule for SetTeamPicture {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.require_admin(context)?;
        match chat.set_team_picture(context.author, self.file) {
            // A backup lacks the pictures that were replaced. Such a picture has still replaced the one before it.
            Err(_) if context.is_restored => chat.set_team_picture(context.author, None)?,
            result => result?,
        }
        chat.note(Change::Team);
        Ok(())
    }
}

impl Consequences for SetTeamPicture {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        scene.chat.team_picture().map(|_| "the picture of the team was replaced or removed".to_owned())
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::TeamPicture))
    }
}
