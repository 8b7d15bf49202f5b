use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SetTeamName;

use crate::consequences::{Act, Consequences, Context};
use crate::erasable_text::ErasableText;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, administration};

impl Rule for SetTeamName {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(chat.accounts.administers(context.author))?;
        administration::set_team_name(
            chat,
            self.name.as_ref().map(|name| ErasableText::new(context.index, name)),
        );
        chat.note(Change::Team);
        Ok(())
    }
}

impl Consequences for SetTeamName {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        context
            .chat
            .administration
            .team_name()
            .map(|_| "the name of the team was replaced or removed".to_owned())
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::TeamName))
    }
}
