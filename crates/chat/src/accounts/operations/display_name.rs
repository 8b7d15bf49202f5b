use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::{SetDisplayName, SetProfile};

use crate::ChatState;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};

impl Rule for SetDisplayName {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let author = chat.accounts.require_managed(context, &self.user)?;
        let Self { display_name, display_key, .. } = self.clone();
        SetProfile { display_name, display_key }.apply(chat, ApplyContext { author, ..context })
    }
}

impl Consequences for SetDisplayName {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let had_one = scene.chat.accounts.display_name(scene.id(&self.user)).is_some();
        had_one.then(|| format!("the display name of {} was replaced or removed", scene.user(&self.user)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        scene.unless_personal(scene.act(AuditAction::EditAccount))
    }
}
