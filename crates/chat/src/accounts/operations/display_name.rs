use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::{SetDisplayName, SetProfile};

use crate::ChatState;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};

impl Rule for SetDisplayName {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let author = chat.accounts.require_managed(context, &self.user)?;
        let Self { display_name, display_key, .. } = self.clone();
        SetProfile { display_name, display_key }.apply(chat, ApplyContext { author, ..context })
    }
}

impl Consequences for SetDisplayName {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let had_one = context.chat.accounts.display_name(context.id(&self.user)).is_some();
        had_one.then(|| format!("the display name of {} was replaced or removed", context.user(&self.user)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        context.unless_personal(context.act(AuditAction::EditAccount))
    }
}
