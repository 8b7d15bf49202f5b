use papo_protocol::Refusal;
use papo_protocol::operation::ImportMark;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

impl Rule for ImportMark {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        self.user
            .iter()
            .try_for_each(|user| chat.accounts.user_names().require(user, Refusal::NoSuchUser))?;
        self.channel
            .iter()
            .try_for_each(|channel| chat.channels.channel_names().require(channel, Refusal::NoSuchChannel))?;
        chat.accounts.note_imported_people();
        if let Some(user) = &self.user {
            chat.accounts.note_history(user.id(context.index));
        }
        Ok(())
    }
}

impl NoConsequences for ImportMark {}
