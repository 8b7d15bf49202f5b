use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SetTeamPicture;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;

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
