use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SetDeviceCopies;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;

impl Rule for SetDeviceCopies {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.accounts.require_admin(context)?;
        chat.administration.are_device_copies_off = self.off;
        chat.note(Change::Team);
        Ok(())
    }
}

impl Consequences for SetDeviceCopies {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        self.off.then(|| "the copies on devices were turned off".to_owned())
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let action = if self.off { AuditAction::DeviceCopiesOff } else { AuditAction::DeviceCopiesOn };
        Some(context.act(action))
    }
}
