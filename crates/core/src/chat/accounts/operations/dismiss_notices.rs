use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::NoConsequences;
use crate::chat::consequences::{Effects, Matter};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::NameRef;

/// Removes the author's notices.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct DismissNotices {}

impl OperationHandler for DismissNotices {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().sets(Matter::Notices.of_user(author))
    }
}

impl Rule for DismissNotices {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        if let Some(notices) = chat.accounts.notices.get_mut(&context.author) {
            // A backup may bring this after later notices.
            notices.retain(|_, time| *time > context.time);
        }
        chat.note_person(context.author);
        Ok(())
    }
}

impl NoConsequences for DismissNotices {}
