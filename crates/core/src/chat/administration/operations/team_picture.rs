use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{
    Act, AuditDetails, Consequences, Effects, LaterAction, Matter, Policy, Scene, Senders,
};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::views::Change;
use crate::chat::{ChatState, FileId, Refusal};
use crate::log::NameRef;

/// Sets or removes the picture of the team. The previous one is erased. The author is an administrator.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
#[non_exhaustive]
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
    fn since_version(&self) -> u32 {
        4
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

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
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: true, fast_path: true }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().sets(Matter::TeamPicture.of_chat())
    }

    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        scene.chat.team_picture().map(|_| "the picture of the team was replaced or removed".to_owned())
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(LaterAction::TeamPicture))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::logged()
    }

    fn is_for_guests(&self) -> bool {
        false
    }
}
