use papo_protocol::Refusal;
use papo_protocol::clock::timestamp;
use papo_protocol::operation::SetStatus;

use crate::consequences::{Act, Consequences, Context};
use crate::erasable_text::ErasableText;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, preferences};

impl Rule for SetStatus {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let until = self.until.as_deref().and_then(timestamp::parse);
        let status = self.text.as_ref().map(|text| (ErasableText::new(context.index, text), until));
        preferences::replace_status(chat, context.author, status);
        Ok(())
    }
}

impl Consequences for SetStatus {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let had_one = context.chat.preferences.personal(context.entry.author).status.is_some();
        had_one.then(|| format!("the status of {} was replaced or removed", context.author()))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
