//! What each person has read, keeps for later, and is notified of.
//!
//! **Keeps** preferences, keywords, sidebars, statuses, time zones, working hours, saved messages, reminders and push subscriptions. Read markers
//! are in the [views](super::views), and presence is [outside the log](live).
//!
//! **Uses** `accounts`, `channels`, `files` and `messages`. Against the order, a push asks `logins` whether its receiver lacks a required
//! second factor, and keywords are made of the words of `search`.

pub(super) mod keywords;
pub(super) mod live;
pub(super) mod marker_copies;
pub(super) mod notification;
pub(super) mod operations;
pub(super) mod personal;
pub(super) mod preferences;
pub(super) mod reads;
mod recent_marks;
mod reminders;
pub(super) mod saved;
pub(super) mod subscriptions;
pub(super) mod working_hours;

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::NotifyLevel;
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use self::keywords::Keywords;
use self::personal::Personal;
use self::preferences::NotifyPreferences;
use self::reminders::Reminders;
use self::subscriptions::Subscriptions;
use super::ChatState;
use super::ending::{EndedSessions, Ending};
use super::snapshot::Texts;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Attention {
    preferences: BTreeMap<Index, NotifyPreferences>,
    /// The pairs of a channel and a user who wants to be notified of all its messages.
    watchers: BTreeSet<(Index, Index)>,
    /// The default levels for channels that are not `mentions`, by user.
    default_levels: BTreeMap<Index, NotifyLevel>,
    keywords: Keywords,
    personal: BTreeMap<Index, Personal>,
    /// The statuses that end by themselves, by that time, their entry and their user.
    status_ends: BTreeSet<(WallTime, Index, Index)>,
    reminders: Reminders,
    subscriptions: Subscriptions,
}

impl Attention {
    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        for (text, key) in self.personal.values_mut().flat_map(|own| own.texts_mut()) {
            texts.fill(text, key)?;
        }
        for subscription in self.subscriptions.by_id.values_mut() {
            let keys = ["endpoint", "p256dh", "auth", "language", "page", "signing_key"];
            subscription.texts.iter_mut().zip(keys).try_for_each(|(text, key)| texts.fill(text, key))?;
        }
        self.keywords.load(texts)
    }
}

impl ChatState {
    pub(super) fn end_in_attention(&mut self, ending: Ending) {
        match ending {
            Ending::Sessions(user, EndedSessions::One(session)) => {
                self.end_subscriptions(user, Some(session));
            }
            Ending::Sessions(user, EndedSessions::AllBut(session)) => {
                self.end_other_subscriptions(user, session);
            }
            Ending::Sessions(user, EndedSessions::All)
            | Ending::Credentials(user)
            | Ending::AccountDeactivated(user) => self.end_subscriptions(user, None),
            Ending::SessionKey => {
                for user in self.subscribers().collect::<Vec<_>>() {
                    self.end_subscriptions(user, None);
                }
            }
            Ending::AccountDeleted(user) => {
                self.end_subscriptions(user, None);
                self.attention.preferences.remove(&user);
                self.attention.default_levels.remove(&user);
                self.replace_keywords(user, None);
                self.erase_personal(user);
            }
            Ending::ChannelDeleted(channel) => {
                self.attention.watchers.retain(|(watched, _)| *watched != channel);
            }
        }
    }
}
