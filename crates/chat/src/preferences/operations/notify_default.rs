use papo_protocol::operation::SetDefaultLevel;
use papo_protocol::{NotifyLevel, Refusal};

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::preferences::levels::note_watching;
use crate::views::Change;

impl Rule for SetDefaultLevel {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let levels = &mut chat.preferences.default_levels;
        let former = match self.level {
            NotifyLevel::Mentions => levels.remove(&context.author),
            NotifyLevel::All | NotifyLevel::None => levels.insert(context.author, self.level),
        };
        if (former == Some(NotifyLevel::All)) != (self.level == NotifyLevel::All) {
            for channel in chat.channels.channels_of(context.author).collect::<Vec<_>>() {
                note_watching(chat, context.author, channel);
            }
        }
        chat.note(Change::Preferences { user: context.author });
        Ok(())
    }
}

impl NoConsequences for SetDefaultLevel {}
