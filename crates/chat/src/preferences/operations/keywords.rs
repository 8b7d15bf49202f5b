use papo_protocol::Refusal;
use papo_protocol::operation::SetKeywords;

use crate::consequences::{Act, Consequences, Context};
use crate::erasable_text::ErasableText;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, preferences};

impl Rule for SetKeywords {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let lines =
            (!self.keywords.is_empty()).then(|| ErasableText::of_lines(context.index, &self.keywords));
        preferences::replace_keywords(chat, context.author, lines);
        chat.note(Change::Preferences { user: context.author });
        Ok(())
    }
}

impl Consequences for SetKeywords {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let had_some = context.chat.preferences.keywords.has_any(context.entry.author);
        had_some.then(|| format!("the keywords of {} were replaced or removed", context.author()))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
