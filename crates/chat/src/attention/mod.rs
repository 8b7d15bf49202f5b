//! What each person has read, and is reminded and notified of.
//!
//! **Keeps** reminders, and who has notified whom anyway. Read markers are in the [views](super::views), and presence is [outside the log](crate::Live).

pub(super) mod marker_copies;
pub(super) mod notification;
pub(crate) mod online;
pub(super) mod operations;
mod reaching;
pub(super) mod reads;
pub(crate) mod recent_marks;
mod reminders;
pub(super) mod saved;
pub(crate) mod unsaved_markers;

use serde::{Deserialize, Serialize};

use self::reaching::Urgings;
use self::reminders::Reminders;
use crate::ChatState;
use crate::ending::Ending;

pub use self::reaching::*;
pub use self::reminders::*;
pub(crate) use self::saved::*;

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attention {
    reminders: Reminders,
    urgings: Urgings,
}

pub(crate) fn end_in_attention(chat: &mut ChatState, ending: Ending) {
    match ending {
        Ending::AccountDeleted(user) => {
            chat.attention.urgings.forget(user);
            for message in chat.preferences.personal(user).saved.keys().copied().collect::<Vec<_>>() {
                remove_reminder(chat, user, message);
            }
        }
        Ending::Sessions(..)
        | Ending::SessionKey
        | Ending::Credentials(_)
        | Ending::AccountDeactivated(_)
        | Ending::ChannelDeleted(_) => {}
    }
}
