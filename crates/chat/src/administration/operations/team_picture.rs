use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SetTeamPicture;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, files};

impl Rule for SetTeamPicture {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.accounts.require_admin(context)?;
        match files::set_team_picture(chat, context.author, self.file) {
            // A backup lacks the pictures that were replaced. Such a picture has still replaced the one before it.
            Err(_) if context.is_restored => files::set_team_picture(chat, context.author, None)?,
            result => result?,
        }
        chat.note(Change::Team);
        Ok(())
    }
}

impl Consequences for SetTeamPicture {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        context
            .chat
            .files
            .team_picture()
            .map(|_| "the picture of the team was replaced or removed".to_owned())
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::TeamPicture))
    }
}
