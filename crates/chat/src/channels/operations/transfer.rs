use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::TransferChannel;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};

impl Rule for TransferChannel {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = chat.require_moderator(context, &self.channel)?;
        chat.user_names().require(&self.user, Refusal::NoSuchUser)?;
        let user = self.user.id(context.index);
        if !context.is_imported && chat.rules().has_inheritance() && !chat.may_own(user) {
            return Err(Refusal::Denied);
        }
        chat.channels.access.entry(channel).or_default().owner = user;
        chat.admit(user, channel, context.index);
        Ok(())
    }
}

impl Consequences for TransferChannel {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("#{} was handed over to {}", scene.channel(&self.channel), scene.user(&self.user)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::Transfer))
    }
}
