use std::time::Duration;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Matter, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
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
    fn since_version(&self) -> u32 {
        2
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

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

impl Consequences for PauseNotifications {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: true, fast_path: true }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().sets(Matter::Pause.of_user(author))
    }

    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::unlogged()
    }

    fn is_for_guests(&self) -> bool {
        true
    }
}
