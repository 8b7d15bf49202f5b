use papo_protocol::operation::SetDefaultLevel;
use papo_protocol::{NotifyLevel, Refusal};

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;

impl Rule for SetDefaultLevel {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let levels = &mut chat.preferences.default_levels;
        match self.level {
            NotifyLevel::Mentions => levels.remove(&context.author),
            NotifyLevel::All | NotifyLevel::None => levels.insert(context.author, self.level),
        };
        chat.note(Change::Preferences { user: context.author });
        Ok(())
    }
}

impl NoConsequences for SetDefaultLevel {}
