//! Decides which messages ring the terminal's bell, by the rules of all notifications of the account.

use std::collections::HashSet;
use std::time::{Duration, Instant};

use papo_client::query::ChosenPreferences;
use papo_client::{ConversationName, NotifyLevel, Shown};
use papo_core::clock::timestamp;

use super::logins::Me;
use super::messages::conversation;
use super::pending::Pending;
use super::team::Refresh;
use super::{Chat, Controller};

/// The shortest time between two rings.
const PAUSE: Duration = Duration::from_secs(2);

/// What the user wants to be notified of.
#[derive(Debug, Default)]
pub(super) struct Bell {
    pub(super) refresh: Refresh,
    /// `None` until they are read.
    pub(super) preferences: Option<ChosenPreferences>,
    /// The first messages of the threads that the user is known to follow.
    pub(super) threads: HashSet<u64>,
    rung_at: Option<Instant>,
}

impl Bell {
    fn is_paused(&self) -> bool {
        self.preferences.as_ref().is_some_and(|preferences| {
            let until = preferences.paused_until.as_deref().and_then(timestamp::parse);
            preferences.paused && until.is_none_or(|until| papo_service::wall_time() < until)
        })
    }

    fn chosen(&self, of: &ConversationName) -> Option<NotifyLevel> {
        let mut chosen = self.preferences.iter().flat_map(|preferences| &preferences.conversations);
        let found =
            chosen.find(|it| conversation(it.channel.as_ref(), it.with.as_ref()).as_ref() == Some(of));
        found.map(|found| found.level)
    }
}

impl<C: Chat> Controller<C> {
    pub(super) fn ask_for_preferences(&mut self) {
        let is_asking = self.pending.values().any(|pending| matches!(pending, Pending::Preferences));
        let can_ask = self.interactive && self.known.features.offers("preferences") && !is_asking;
        if can_ask && self.me.as_mut().is_some_and(|me| me.bell.refresh.take(self.now)) {
            self.ask(Pending::Preferences);
        }
    }

    pub(super) fn refresh_preferences(&mut self, after: Duration) {
        if let Some(me) = &mut self.me {
            me.bell.refresh.by(self.now + after);
        }
    }

    /// Notes that the user has written a message, or is mentioned in a reply.
    pub(super) fn follow_thread(&mut self, root: u64) {
        if let Some(me) = self.me.as_mut().filter(|_| self.interactive) {
            me.bell.threads.insert(root);
        }
    }

    /// Returns whether a message that has just arrived rings.
    pub(super) fn ring(&mut self, Shown { record, to, missed, .. }: &Shown) -> bool {
        let Some(extensions) = record.operation.extensions() else { return false };
        let is_own = self.user() == Some(&record.from);
        let mut mentioned = extensions.mentions.0.iter().map(|user| Some(user.display()));
        let is_mentioned = extensions.mentions_all.0 || mentioned.any(|user| user == self.user());
        if let Some(root) =
            record.thread().filter(|_| is_own || is_mentioned).or(is_own.then_some(record.index))
        {
            self.follow_thread(root);
        }
        let (of, is_private) = match to {
            ConversationName::Channel(channel) => (to.clone(), self.known.titles.is_group(channel)),
            ConversationName::User(_) => (ConversationName::User(record.from.clone()), true),
        };
        let has_preferences = self.known.features.offers("preferences");
        let Some(Me { bell, .. }) = self.me.as_mut().filter(|_| self.interactive && !is_own && !missed)
        else {
            return false;
        };
        let is_wanted = match bell.chosen(&of) {
            _ if bell.is_paused() || has_preferences && bell.preferences.is_none() => false,
            Some(NotifyLevel::None) => false,
            Some(NotifyLevel::All) => true,
            None if is_private => true,
            _ => is_mentioned || record.thread().is_some_and(|root| bell.threads.contains(&root)),
        };
        let rings = is_wanted && bell.rung_at.is_none_or(|at| self.now >= at + PAUSE);
        if rings {
            bell.rung_at = Some(self.now);
        }
        rings
    }
}
