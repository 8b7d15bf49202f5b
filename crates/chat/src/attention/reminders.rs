//! Reminders of saved messages.
//!
//! The coordinator logs a [`Remind`] for each one that is due, and only the first takes effect. So a reminder appears once,
//! whoever coordinates, and it still appears if the whole chat was down at its time.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::clock::WallTime;
use papo_protocol::log::{Index, NameRef};
use papo_protocol::operation::Remind;
use papo_protocol::{ConversationId, Refusal};
use serde::{Deserialize, Serialize};

use crate::operation::ApplyContext;
use crate::views::Change;
use crate::{ChatState, DueTime, attention, schedule, timekeeping};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Reminder {
    pub(super) time: WallTime,
    /// The entry that has set that time.
    chosen_by: Index,
    /// The entry by which it last appeared, once it has.
    pub(super) appeared: Option<Index>,
    pub(super) is_unread: bool,
    /// Whether a restore has brought it after its time.
    is_overdue: bool,
}

/// The reminders of all users.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Reminders {
    /// By user and message.
    all: BTreeMap<(Index, Index), Reminder>,
    /// Those that have not appeared for their time.
    pending: BTreeSet<(WallTime, Index, Index)>,
}

impl Reminders {
    pub(super) fn get(&self, user: Index, message: Index) -> Option<&Reminder> {
        self.all.get(&(user, message))
    }

    fn remove(&mut self, user: Index, message: Index) {
        if let Some(reminder) = self.all.remove(&(user, message)) {
            self.pending.remove(&(reminder.time, user, message));
        }
    }

    /// The time of a reminder that has appeared for it.
    pub(super) fn passed_time(&self, user: Index, message: Index) -> Option<WallTime> {
        let time = self.get(user, message)?.time;
        (!self.pending.contains(&(time, user, message))).then_some(time)
    }

    /// Lets a repeating reminder wait again. It stays in `activity` meanwhile.
    pub(super) fn reschedule(&mut self, user: Index, message: Index, time: WallTime, entry: Index) {
        let Some(reminder) = self.all.get_mut(&(user, message)) else { return };
        *reminder = Reminder { time, chosen_by: entry, is_overdue: false, ..*reminder };
        self.pending.insert((time, user, message));
    }

    /// Marks the user's reminder of one message as read, or all their reminders.
    pub(super) fn mark_read(&mut self, user: Index, message: Option<Index>) {
        let range = (user, message.unwrap_or(0))..=(user, message.unwrap_or(Index::MAX));
        self.all.range_mut(range).for_each(|(_, reminder)| reminder.is_unread = false);
    }
}

pub(super) fn remove_reminder(chat: &mut ChatState, user: Index, message: Index) {
    chat.attention.reminders.remove(user, message);
    schedule::end_repetition(chat, (user, message));
}

/// Replaces the author's reminder of a saved message.
pub(super) fn set_reminder(
    chat: &mut ChatState,
    context: ApplyContext,
    message: Index,
    time: Option<WallTime>,
) {
    let now = timekeeping::wall_time(chat);
    let (user, reminders) = (context.author, &mut chat.attention.reminders);
    // Saving again with the same time must not remind twice.
    if reminders.get(user, message).map(|reminder| reminder.time) == time {
        return;
    }
    let Some(time) = time else { return remove_reminder(chat, user, message) };
    reminders.remove(user, message);
    let is_overdue = context.is_restored && time <= now;
    reminders.all.insert(
        (user, message),
        Reminder { time, chosen_by: context.index, appeared: None, is_unread: false, is_overdue },
    );
    reminders.pending.insert((time, user, message));
    chat.schedule.repetitions.resume((user, message));
}

/// The writes by which the due reminders appear, each with its author. The coordinator submits them.
pub fn due_reminders(chat: &ChatState, now: impl Into<DueTime>) -> impl Iterator<Item = (Index, Remind)> {
    let now = now.into();
    let is_restoring = chat.cluster.is_restoring(now.timestamp);
    let reminders = &chat.attention.reminders;
    let due = now.select(&reminders.pending, |&(_, user, target)| {
        reminders.get(user, target).map_or(0, |reminder| reminder.chosen_by)
    });
    due.filter_map(move |&(_, user, target)| {
        chat.attention
            .reminders
            .get(user, target)
            .filter(|reminder| !(reminder.is_overdue && is_restoring))?;
        let channel = match chat.preferences.personal(user).saved.get(&target)? {
            // By its id, because it may be deleted.
            ConversationId::Channel(channel) => Some(NameRef::ById(*channel)),
            ConversationId::User(_) => None,
        };
        Some((user, Remind { target, channel }))
    })
}

/// Lets the author's reminder of a message appear, if it is due and has not.
pub(super) fn remind(chat: &mut ChatState, context: ApplyContext, message: Index) -> Result<(), Refusal> {
    let now = if context.is_imported { context.time } else { timekeeping::wall_time(chat) };
    let (user, Reminders { all, pending, .. }) = (context.author, &mut chat.attention.reminders);
    let is_due =
        |reminder: &&mut Reminder| reminder.time <= now && pending.contains(&(reminder.time, user, message));
    let Some(reminder) = all.get_mut(&(user, message)).filter(is_due) else {
        return if context.is_restored { Ok(()) } else { Err(Refusal::NoSuchMessage) };
    };
    pending.remove(&(reminder.time, user, message));
    (reminder.appeared, reminder.is_unread) = (Some(context.index), true);
    chat.schedule.repetitions.finish((user, message), reminder.time);
    chat.note(Change::Saved { user });
    Ok(())
}

/// The user's reminders that have appeared, of the messages that they can read.
pub(super) fn appeared_reminders(chat: &ChatState, user: Index) -> impl Iterator<Item = AppearedReminder> {
    chat.attention.reminders.all.range((user, 0)..=(user, Index::MAX)).filter_map(
        move |(&(_, message), reminder)| {
            let (at, conversation) = (reminder.appeared?, attention::saved_in(chat, user, message)?);
            Some(AppearedReminder { at, message, conversation, is_unread: reminder.is_unread })
        },
    )
}

#[derive(Clone, Copy, Debug)]
pub(super) struct AppearedReminder {
    pub(super) at: Index,
    pub(super) message: Index,
    pub(super) conversation: ConversationId,
    pub(super) is_unread: bool,
}
