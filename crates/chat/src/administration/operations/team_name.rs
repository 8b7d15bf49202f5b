use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SetTeamName;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Scene};
use crate::erasable_text::ErasableText;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;

impl Rule for SetTeamName {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.require_admin(context)?;
        chat.set_team_name(self.name.as_ref().map(|name| ErasableText::new(context.index, name)));
        chat.note(Change::Team);
        Ok(())
    }
}

impl Consequences for SetTeamName {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        scene.chat.team_name().map(|_| "the name of the team was replaced or removed".to_owned())
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::TeamName))
    }
}
