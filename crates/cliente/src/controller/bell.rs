//! Decides which messages ring the terminal's bell, by the rules of all notifications of the account.

use std::time::{Duration, Instant};

use papo_client::query::{CallKind, ChosenPreferences, ListPage};
use papo_client::{ConversationName, NotifyLevel, Shown};
use papo_protocol::KeywordIndex;
use papo_protocol::clock::timestamp;

use super::logins::Me;
use super::messages::conversation;
use super::pending::Pending;
use super::team::{AFTER_SIGNAL, Refresh};
use super::{Chat, Controller, Notice};

/// The shortest time between two rings.
const PAUSE: Duration = Duration::from_secs(2);
/// Working hours are read again after this time at the latest, because timers stand still while a laptop sleeps.
const LONGEST_WAIT: Duration = Duration::from_mins(5);

/// What the user wants to be notified of.
#[derive(Debug, Default)]
pub(super) struct Bell {
    pub(super) refresh: Refresh,
    /// `None` until they are read.
    preferences: Option<ChosenPreferences>,
    default_level: Option<NotifyLevel>,
    keywords: KeywordIndex,
    rung_at: Option<Instant>,
}

impl Bell {
    /// Keeps the preferences until working hours begin or end.
    pub(super) fn learn(&mut self, preferences: &ChosenPreferences, now: Instant) {
        if let Some(change) = preferences.hours_change_at.as_deref().and_then(timestamp::parse) {
            let left = change.as_nanos().saturating_sub(papo_service::wall_time().as_nanos());
            self.refresh
                .by(now
                    + Duration::from_nanos(left.try_into().unwrap_or(0)).clamp(AFTER_SIGNAL, LONGEST_WAIT));
        }
        self.preferences = Some(preferences.clone());
        self.default_level = preferences.default_level;
        self.keywords = KeywordIndex::of(&preferences.keywords);
    }

    /// Returns false if it has just rung.
    fn ring(&mut self, now: Instant) -> bool {
        let rings = self.rung_at.is_none_or(|at| now >= at + PAUSE);
        if rings {
            self.rung_at = Some(now);
        }
        rings
    }

    fn is_silent(&self, of: &ConversationName) -> bool {
        let rings_at_any_hour = |preferences: &ChosenPreferences| {
            preferences
                .any_hour
                .iter()
                .any(|it| conversation(it.channel.as_ref(), it.with.as_ref()).as_ref() == Some(of))
        };
        self.preferences.as_ref().filter(|it| !rings_at_any_hour(it)).is_some_and(|preferences| {
            let until = preferences.paused_until.as_deref().and_then(timestamp::parse);
            preferences.off_hours
                || preferences.paused && until.is_none_or(|until| papo_service::wall_time() < until)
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
        let can_ask = self.interactive && !is_asking;
        if can_ask && self.me.as_mut().is_some_and(|me| me.bell.refresh.take(self.now)) {
            self.ask(Pending::Preferences);
        }
    }

    pub(super) fn refresh_preferences(&mut self, after: Duration) {
        if let Some(me) = &mut self.me {
            me.bell.refresh.by(self.now + after);
        }
    }

    /// Returns whether a message that has just arrived rings.
    pub(super) fn ring(&mut self, Shown { record, to, missed, .. }: &Shown) -> bool {
        let Some(extensions) = record.operation.extensions().filter(|it| !it.quiet) else { return false };
        let is_own = self.user() == Some(&record.from);
        let mut mentioned = extensions.mentions.0.iter().map(|user| Some(user.display()));
        let is_mentioned = extensions.mentions_all.0 || mentioned.any(|user| user == self.user());
        let (of, is_private) = match to {
            ConversationName::Channel(channel) => (to.clone(), self.known.titles.is_group(channel)),
            ConversationName::User(_) => (ConversationName::User(record.from.clone()), true),
        };
        // A name that is not among the people may be a handle, and only the servidor knows whom that calls.
        let may_have_handle = extensions.mentions.0.iter().any(|name| self.known.bots.lacks(name.display()));
        let Some(Me { bell, .. }) = self.me.as_mut().filter(|_| self.interactive && !is_own && !missed)
        else {
            return false;
        };
        if bell.is_silent(&of) || bell.preferences.is_none() {
            return false;
        }
        let wants_all = match bell.chosen(&of).or(bell.default_level.filter(|_| !is_private)) {
            Some(NotifyLevel::None) => return false,
            Some(level) => level == NotifyLevel::All,
            None => is_private,
        };
        // Only the servidor knows whether a keyword is a part of a mention or of a custom emoji.
        let has_keyword = [true, false].map(|are_symbols| {
            record.text().is_some_and(|text| bell.keywords.matches(text, |_| are_symbols, |_| are_symbols))
        });
        let is_wanted = match record.thread() {
            _ if has_keyword == [true, true] => true,
            _ if has_keyword.contains(&true) && !is_mentioned && !wants_all => {
                self.ask(Pending::Bell(record.index));
                return false;
            }
            None if may_have_handle && !is_mentioned && !wants_all => {
                self.ask(Pending::Bell(record.index));
                return false;
            }
            None => is_mentioned || wants_all,
            Some(_) if is_mentioned || wants_all && extensions.also_to_channel => true,
            // Only the servidor knows which threads the user follows.
            Some(_) => {
                if wants_all || !is_private {
                    self.ask(Pending::Bell(record.index));
                }
                return false;
            }
        };
        is_wanted && bell.ring(self.now)
    }

    /// Rings for a message if it is among the user's calls: by a handle, or as a reply in a thread that they follow.
    pub(super) fn ring_if_listed(&mut self, message: u64, calls: &ListPage) {
        let notice = match calls.messages.iter().find(|it| it.message.index == message).map(|it| it.call) {
            Some(Some(CallKind::Mention)) => Notice::Mentioned(message),
            Some(Some(CallKind::Private)) | None => return,
            Some(Some(CallKind::Reply | CallKind::Reminder) | None) => Notice::Followed(message),
        };
        if self.me.as_mut().is_some_and(|me| me.bell.ring(self.now)) {
            self.notices.push(notice);
        }
    }
}
