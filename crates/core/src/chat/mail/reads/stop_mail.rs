use std::fmt;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::operation::SetMailChoices;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{ChatState, Refusal};
use crate::log::Index;

/// Stops the mails about unread messages, for somebody who has only such a mail and no session.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct StopMail {
    /// The code in the mail's link.
    pub link: String,
}

impl StopMail {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "stop_mail";

    /// The request.
    pub fn new(link: &str) -> Self {
        Self { link: link.to_owned() }
    }

    /// What to write before the answer, if anything, and in whose name.
    pub fn choice(&self, chat: &ChatState) -> Option<(Index, SetMailChoices)> {
        let user = chat.read_stop(&self.link).filter(|user| chat.wants_unread_mail(*user))?;
        Some((user, SetMailChoices { unread: Some(false), language: None }))
    }
}

/// Without the code, which is a secret.
impl fmt::Debug for StopMail {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("StopMail").finish_non_exhaustive()
    }
}

impl QueryHandler for StopMail {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Anybody,
            for_people: false,
            only_reads: false,
            is_live: false,
            compares_timestamps: false,
        }
    }
}

impl QueryRule for StopMail {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        asker.chat.read_stop(&self.link).ok_or(Refusal::BadMailLink)?;
        Ok(Plan::Reply(QueryReply::StopMail(Box::default())))
    }
}
