//! Of which messages each user wants to be notified.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::clock::WallTime;
use papo_protocol::log::{Index, NameRef};
use papo_protocol::{ConversationId, NotifyLevel, Refusal};
use serde::{Deserialize, Serialize};

use super::Preferences;
use crate::operation::ApplyContext;
use crate::views::Change;
use crate::{ChatState, channels};

/// The choices of one user.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct NotifyPreferences {
    pub(super) levels: BTreeMap<ConversationId, NotifyLevel>,
    pub(super) paused_until: Option<WallTime>,
    /// The conversations that neither a pause nor working hours silence.
    pub(super) any_hour: BTreeSet<ConversationId>,
    pub(super) forbids_notify_anyway: bool,
}

/// The level that the user has chosen for a conversation, or else its default.
pub fn notify_level(chat: &ChatState, user: Index, conversation: ConversationId) -> NotifyLevel {
    let chosen =
        chat.preferences.notifications.get(&user).and_then(|chosen| chosen.levels.get(&conversation));
    chosen.copied().unwrap_or(match conversation {
        ConversationId::Channel(channel) if !chat.channels.is_group(channel) => {
            chat.preferences.default_level(user)
        }
        _ => NotifyLevel::All,
    })
}

impl Preferences {
    /// The level of the channels for which the user has chosen none.
    pub(super) fn default_level(&self, user: Index) -> NotifyLevel {
        self.default_levels.get(&user).copied().unwrap_or(NotifyLevel::Mentions)
    }

    /// Whether the user has paused all notifications.
    pub fn is_paused(&self, user: Index, now: WallTime) -> bool {
        self.notifications.get(&user).is_some_and(|chosen| chosen.paused_until > Some(now))
    }

    pub(crate) fn rings_at_any_hour(&self, user: Index, conversation: ConversationId) -> bool {
        self.notifications.get(&user).is_some_and(|chosen| chosen.any_hour.contains(&conversation))
    }

    pub(crate) fn forbids_notify_anyway(&self, user: Index) -> bool {
        self.notifications.get(&user).is_some_and(|chosen| chosen.forbids_notify_anyway)
    }

    /// When a conversation notifies the user again, while a pause or their working hours silence it.
    pub(crate) fn silenced_until(
        &self,
        user: Index,
        conversation: ConversationId,
        now: WallTime,
    ) -> Option<WallTime> {
        if self.rings_at_any_hour(user, conversation) {
            return None;
        }
        let pause =
            self.notifications.get(&user).and_then(|chosen| chosen.paused_until).filter(|until| *until > now);
        // Only reminders call in a user's own notes, and the user has chosen their time.
        if conversation == ConversationId::User(user) || pause == Some(WallTime::NEVER) {
            return pause;
        }
        let (is_off, next_shift) = self.off_hours(user, pause.unwrap_or(now));
        next_shift.filter(|_| is_off).or(pause)
    }
}

/// The members of a channel who want to be notified of all its messages.
pub(crate) fn watchers(chat: &ChatState, channel: Index) -> Vec<Index> {
    let defaults = &chat.preferences.default_levels;
    // Either list has all of them, so the shorter one is searched.
    let candidates: BTreeSet<_> = if chat.channels.memberships.count(channel) <= defaults.len() {
        chat.channels.members(channel).collect()
    } else {
        let chosen = chat.preferences.watchers.range((channel, 0)..=(channel, Index::MAX));
        chosen.map(|(_, user)| user).chain(defaults.keys()).copied().collect()
    };
    let wants_all = |user| notify_level(chat, user, ConversationId::Channel(channel)) == NotifyLevel::All;
    candidates
        .into_iter()
        .filter(|user| chat.channels.is_member(*user, channel) && wants_all(*user))
        .collect()
}

/// Tells the views whether a user is now among the [`watchers`] of a channel.
pub(super) fn note_watching(chat: &mut ChatState, user: Index, channel: Index) {
    let is_watching = is_watcher(chat, user, channel);
    chat.note(Change::Watching { user, channel, is_watching });
}

/// Tells the views of the watchers among those who join a channel by the entry that is being applied.
pub(crate) fn note_new_watchers(chat: &mut ChatState) {
    let watching = |change: &Change| match *change {
        Change::Joined { user, channel } if is_watcher(chat, user, channel) => {
            Some(Change::Watching { user, channel, is_watching: true })
        }
        _ => None,
    };
    let changes: Vec<_> = chat.changes.iter().filter_map(watching).collect();
    chat.changes.extend(changes);
}

fn is_watcher(chat: &ChatState, user: Index, channel: Index) -> bool {
    chat.channels.is_member(user, channel)
        && !chat.channels.is_group(channel)
        && notify_level(chat, user, ConversationId::Channel(channel)) == NotifyLevel::All
}

/// The conversation for which the author of an entry chooses something.
pub(super) fn require_own_conversation(
    chat: &ChatState,
    context: ApplyContext,
    channel: Option<&NameRef>,
    with: Option<&NameRef>,
) -> Result<ConversationId, Refusal> {
    match (channel, with) {
        (Some(channel), _) => {
            channels::require_participant(chat, context, channel).map(ConversationId::Channel)
        }
        (None, Some(with)) => {
            chat.accounts.user_names().require(with, Refusal::NoSuchUser)?;
            if !context.is_restored && !chat.channels.may_look_back(context.author, with.id(context.index)) {
                return Err(Refusal::NoSuchUser);
            }
            Ok(ConversationId::User(with.id(context.index)))
        }
        (None, None) => Err(Refusal::NoSuchChannel),
    }
}

/// Whether it is a conversation of two people, or a group.
pub(super) fn is_private_conversation(chat: &ChatState, conversation: ConversationId) -> bool {
    !matches!(conversation, ConversationId::Channel(channel) if !chat.channels.is_group(channel))
}

/// Whether all replies in a conversation call the user, unless they stop following a thread.
pub(crate) fn follows_all_threads(chat: &ChatState, user: Index, conversation: ConversationId) -> bool {
    is_private_conversation(chat, conversation) || notify_level(chat, user, conversation) == NotifyLevel::All
}

/// The users whom a message in a private conversation calls. The views know the watchers of a channel themselves.
pub(crate) fn audience(chat: &ChatState, conversation: ConversationId, is_reply: bool) -> Vec<Index> {
    match conversation {
        // An upgrade must not make old replies unread.
        _ if is_reply && !chat.cluster.rules().notifies_of_all_replies() => Vec::new(),
        ConversationId::User(recipient) => vec![recipient],
        ConversationId::Channel(channel) if chat.channels.is_group(channel) => {
            chat.channels.members(channel).collect()
        }
        ConversationId::Channel(_) => Vec::new(),
    }
}
