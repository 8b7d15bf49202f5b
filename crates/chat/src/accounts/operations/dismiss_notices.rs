use papo_protocol::Refusal;
use papo_protocol::operation::DismissNotices;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts};

impl Rule for DismissNotices {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        if let Some(notices) = chat.accounts.notices.get_mut(&context.author) {
            // A backup may bring this after later notices.
            notices.retain(|_, time| *time > context.time);
        }
        accounts::note_person(chat, context.author);
        Ok(())
    }
}

impl NoConsequences for DismissNotices {}
