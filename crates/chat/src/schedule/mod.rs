//! Messages that are to be sent later.
//!
//! The entry of a `schedule` belongs to no conversation, so only its author can read it. At its time, the coordinator sends an
//! ordinary message in the author's name, and that erases the waiting copy unless it repeats.
//!
//! **Keeps** when and where each one is to be sent, or why it was not, and when messages and reminders repeat. Texts stay in the log.

pub(super) mod operations;
pub(super) mod reads;
mod repetitions;
pub(super) mod sending;

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index, NameRef};
use papo_protocol::operation::{ScheduleFields, ScheduleMessage};
use papo_protocol::{ConversationId, FileId, Refusal};
use serde::{Deserialize, Serialize};

use crate::ending::{EndedSessions, Ending};
use crate::views::Change;
use crate::{ChatState, files, timekeeping};

pub use self::repetitions::*;
pub use self::sending::*;

/// The most scheduled messages of one account.
const MAX_SCHEDULED: usize = 1000;

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Schedule {
    /// By author and entry.
    all: BTreeMap<(Index, Index), Scheduled>,
    /// Those that were not returned, by time, entry and author.
    queue: BTreeSet<(WallTime, Index, Index)>,
    /// By conversation, author and entry.
    by_conversation: BTreeSet<(ConversationId, Index, Index)>,
    pub(crate) repetitions: Repetitions,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Scheduled {
    at: WallTime,
    conversation: ConversationId,
    files: Vec<FileId>,
    /// The first part of its text: a scheduled message, and then the message which that has become.
    continues: Option<Index>,
    /// Why it was returned to its author, who can change or withdraw it.
    refusal: Option<Refusal>,
}

impl Scheduled {
    /// A file belongs to one message, and a part to one text.
    const fn can_repeat(&self) -> bool {
        self.files.is_empty() && self.continues.is_none()
    }

    /// Corrects the fields of its entry, if its channel has been deleted since.
    fn readdress(&self, logged: &mut ScheduleFields) {
        if let ConversationId::User(author) = self.conversation
            && logged.channel.take().is_some()
        {
            logged.dst = Some(NameRef::ById(author));
            logged.reply_to = None;
            logged.also_to_channel = false;
            // The message that it has replaced is left out of backups with the channel, and so is a first part that was sent.
            logged.target = None;
            logged.additions = None;
        }
    }
}

impl Schedule {
    /// The conversation of a message that waits, or was returned.
    pub(crate) fn conversation_of(&self, author: Index, entry: Index) -> Option<ConversationId> {
        self.all.get(&(author, entry)).map(|scheduled| scheduled.conversation)
    }

    pub(crate) fn can_repeat(&self, author: Index, entry: Index) -> bool {
        self.of(author).all(|(index, it)| it.continues != Some(entry) && (index != entry || it.can_repeat()))
    }

    fn of(&self, author: Index) -> impl Iterator<Item = (Index, &Scheduled)> {
        self.all.range((author, 0)..=(author, Index::MAX)).map(|((_, entry), it)| (*entry, it))
    }

    fn later_parts(&mut self, author: Index, first: Index) -> impl Iterator<Item = (Index, &mut Scheduled)> {
        let later = self.all.range_mut((author, first)..=(author, Index::MAX));
        later.filter(move |(_, part)| part.continues == Some(first)).map(|((_, entry), part)| (*entry, part))
    }
}

/// Lets a repeating message wait again.
pub(crate) fn reschedule(chat: &mut ChatState, author: Index, entry: Index, at: WallTime) {
    let Some(scheduled) = chat.schedule.all.get_mut(&(author, entry)).filter(|it| it.at < at) else { return };
    chat.schedule.queue.remove(&(scheduled.at, entry, author));
    scheduled.at = at;
    if scheduled.refusal.is_none() {
        chat.schedule.queue.insert((at, entry, author));
    }
    chat.note(Change::Scheduled { user: author });
}

/// Erases a scheduled message, and those of its files that are neither sent nor `kept`.
pub(crate) fn end_scheduled(chat: &mut ChatState, author: Index, entry: Index, kept: &[FileId]) {
    end_repetition(chat, (author, entry));
    let Some(ended) = chat.schedule.all.remove(&(author, entry)) else { return };
    chat.schedule.queue.remove(&(ended.at, entry, author));
    chat.schedule.by_conversation.remove(&(ended.conversation, author, entry));
    chat.erasures.push(ErasableData::Text(entry));
    for file in ended.files.into_iter().filter(|file| !kept.contains(file)) {
        files::end_held_upload(chat, file);
    }
    chat.note(Change::Scheduled { user: author });
}

fn return_scheduled(chat: &mut ChatState, author: Index, entry: Index, refusal: Refusal) {
    let Some(scheduled) = chat.schedule.all.get_mut(&(author, entry)) else { return };
    scheduled.refusal.get_or_insert(refusal);
    chat.schedule.queue.remove(&(scheduled.at, entry, author));
    chat.note(Change::Scheduled { user: author });
}

fn return_messages_of(chat: &mut ChatState, author: Index, refusal: Refusal) {
    let entries: Vec<_> = chat.schedule.of(author).map(|(entry, _)| entry).collect();
    for entry in entries {
        return_scheduled(chat, author, entry, refusal);
    }
}

/// Call it when a rehearsal ends. Its original may have sent what was due until now.
pub(crate) fn return_overdue_messages(chat: &mut ChatState) {
    while let Some(&(_, entry, author)) =
        chat.schedule.queue.first().filter(|(at, ..)| *at <= timekeeping::wall_time(chat))
    {
        return_scheduled(chat, author, entry, Refusal::Restored);
    }
}

/// Leaves a backup only the text and the files that still wait.
pub(crate) fn prepare_scheduled_for_backup(
    chat: &ChatState,
    author: Index,
    entry: Index,
    scheduled: &mut ScheduleMessage,
) {
    let waiting = chat.schedule.all.get(&(author, entry));
    let waits = waiting.is_some();
    if let Some(waiting) = waiting {
        waiting.readdress(&mut scheduled.0);
    }
    scheduled.0.message.take_if(|_| !waits);
    scheduled.0.additions.take_if(|_| !waits);
    scheduled.0.files.retain(|file| waits && chat.files.is_held_upload(*file));
}

pub(crate) fn forget_user_in_schedule(chat: &mut ChatState, user: Index) {
    let entries: Vec<_> = chat.schedule.of(user).map(|(entry, _)| entry).collect();
    for entry in entries {
        end_scheduled(chat, user, entry, &[]);
    }
    end_repetitions_of(chat, user);
}

fn forget_channel_in_schedule(chat: &mut ChatState, channel: Index) {
    let channel = ConversationId::Channel(channel);
    let there = chat.schedule.by_conversation.range((channel, 0, 0)..=(channel, Index::MAX, Index::MAX));
    for (_, author, entry) in there.copied().collect::<Vec<_>>() {
        if chat.cluster.rules().returns_messages_of_deleted_channels() {
            address_to_author(chat, author, entry);
        } else {
            end_scheduled(chat, author, entry, &[]);
        }
    }
}

/// Returns a message whose channel is deleted. As a note to its author, it needs no channel to be shown, changed or backed up.
fn address_to_author(chat: &mut ChatState, author: Index, entry: Index) {
    end_repetition(chat, (author, entry));
    if let Some(scheduled) = chat.schedule.all.get_mut(&(author, entry)) {
        chat.schedule.by_conversation.remove(&(scheduled.conversation, author, entry));
        scheduled.conversation = ConversationId::User(author);
        chat.schedule.by_conversation.insert((scheduled.conversation, author, entry));
        scheduled.refusal = Some(Refusal::ChannelDeleted);
    }
    return_scheduled(chat, author, entry, Refusal::ChannelDeleted);
}

pub(crate) fn end_in_schedule(chat: &mut ChatState, ending: Ending) {
    match ending {
        Ending::Sessions(user, EndedSessions::All) if chat.cluster.rules().returns_exposed_messages() => {
            return_messages_of(chat, user, Refusal::SessionsEnded);
        }
        Ending::Credentials(user) => return_messages_of(chat, user, Refusal::SessionsEnded),
        Ending::AccountDeleted(user) => forget_user_in_schedule(chat, user),
        Ending::ChannelDeleted(channel) => forget_channel_in_schedule(chat, channel),
        // The message of a deactivated account is returned at its time, unless the account is active again.
        Ending::Sessions(..) | Ending::SessionKey | Ending::AccountDeactivated(_) => {}
    }
}
