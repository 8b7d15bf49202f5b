use std::time::Duration;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::NoConsequences;
use crate::chat::consequences::{Effects, Matter};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, Refusal};
use crate::clock::WallTime;
use crate::log::NameRef;

/// Pauses or resumes all notifications of the author. What arrives meanwhile is not notified later.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct PauseNotifications {
    /// For how long: until they are resumed if absent. 0 resumes them.
    pub seconds: Option<u32>,
}

impl OperationHandler for PauseNotifications {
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
        Effects::new().sets(Matter::Pause.of_user(author))
    }
}

impl Rule for PauseNotifications {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.attention.preferences.entry(context.author).or_default().paused_until = match self.seconds {
            None => Some(WallTime::NEVER),
            Some(0) => None,
            Some(seconds) => Some(chat.wall_time_of(context).plus(Duration::from_secs(seconds.into()))),
        };
        chat.note(Change::Preferences { user: context.author });
        Ok(())
    }
}

impl NoConsequences for PauseNotifications {}
