//! What each person has chosen: levels of notification, keywords, working hours, a status, and the sidebar.
//!
//! **Keeps** these choices, and which messages each person has saved.

pub(crate) mod keywords;
pub(crate) mod levels;
pub(crate) mod operations;
pub(crate) mod personal;
pub(crate) mod reads;
pub(crate) mod working_hours;

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::{ConversationId, NotifyLevel};
use serde::{Deserialize, Serialize};

use self::keywords::Keywords;
use self::levels::NotifyPreferences;
use self::personal::Personal;
use crate::ChatState;
use crate::ending::Ending;
use crate::erasable_text::Texts;

pub use self::keywords::*;
pub use self::levels::*;
pub use self::personal::*;
pub(crate) use self::reads::local_time::*;

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Preferences {
    notifications: BTreeMap<Index, NotifyPreferences>,
    /// The pairs of a channel and a user who wants to be notified of all its messages.
    watchers: BTreeSet<(Index, Index)>,
    /// The default levels for channels that are not `mentions`, by user.
    default_levels: BTreeMap<Index, NotifyLevel>,
    keywords: Keywords,
    pub(crate) personal: BTreeMap<Index, Personal>,
    /// The statuses that end by themselves, by that time, their entry and their user.
    status_ends: BTreeSet<(WallTime, Index, Index)>,
}

impl Preferences {
    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        for (text, key) in self.personal.values_mut().flat_map(|own| own.texts_mut()) {
            texts.fill(text, key)?;
        }
        self.keywords.load(texts)
    }
}

pub(super) fn end_in_preferences(chat: &mut ChatState, ending: Ending) {
    match ending {
        Ending::AccountDeleted(user) => {
            let chosen = chat.preferences.notifications.remove(&user).unwrap_or_default();
            for conversation in chosen.levels.into_keys() {
                if let ConversationId::Channel(channel) = conversation {
                    chat.preferences.watchers.remove(&(channel, user));
                }
            }
            chat.preferences.default_levels.remove(&user);
            replace_keywords(chat, user, None);
            erase_personal(chat, user);
        }
        Ending::ChannelDeleted(channel) => {
            chat.preferences
                .watchers
                .extract_if((channel, 0)..=(channel, Index::MAX), |_| true)
                .for_each(drop);
        }
        Ending::Sessions(..)
        | Ending::SessionKey
        | Ending::Credentials(_)
        | Ending::AccountDeactivated(_) => {}
    }
}
