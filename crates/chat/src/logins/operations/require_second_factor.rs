use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::RequireSecondFactor;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};

impl Rule for RequireSecondFactor {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(chat.administers(context.author))?;
        if !self.remove && !context.is_restored && chat.has_password_only(context.author) {
            return Err(Refusal::SecondFactorRequired);
        }
        chat.logins.second_factors.is_required = !self.remove;
        for user in chat.user_names().listed().collect::<Vec<_>>() {
            chat.bar_without_second_factor(user, context.index);
        }
        Ok(())
    }
}

impl Consequences for RequireSecondFactor {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        (!self.remove).then(|| "a second factor became required".to_owned())
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let action =
            if self.remove { AuditAction::WaiveSecondFactor } else { AuditAction::RequireSecondFactor };
        Some(scene.act(action))
    }
}
