use std::time::Duration;

use papo_protocol::Refusal;
use papo_protocol::clock::WallTime;
use papo_protocol::operation::PauseNotifications;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, timekeeping};

impl Rule for PauseNotifications {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.preferences.notifications.entry(context.author).or_default().paused_until = match self.seconds {
            None => Some(WallTime::NEVER),
            Some(0) => None,
            Some(seconds) => {
                Some(timekeeping::wall_time_of(chat, context).plus(Duration::from_secs(seconds.into())))
            }
        };
        chat.note(Change::Preferences { user: context.author });
        Ok(())
    }
}

impl NoConsequences for PauseNotifications {}
