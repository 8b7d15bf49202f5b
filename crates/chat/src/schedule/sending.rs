//! How a scheduled message becomes a message, once.
//!
//! The extras of the message name its `schedule`, and only the first such entry finds that still waiting for its time.

use papo_protocol::log::{Index, MessageExtras, Payload, RequestId, Salt};
use papo_protocol::operation::{Extensions, ReturnScheduled, ScheduleMessage, SendMessage, SendToChannel};
use papo_protocol::{ConversationId, Operation, Refusal};

use super::Scheduled;
use super::operations::schedule::TOLERANCE;
use crate::operation::{ApplyContext, WithRule};
use crate::views::{Tables, was_accepted};
use crate::{ChatState, DueTime, preferences, schedule, timekeeping};

/// The most messages in one round. Many people choose the same minute.
const AT_ONCE: usize = 64;

/// A read of the messages that are due, for the thread that has the views.
#[derive(Debug)]
pub struct DueRead(Vec<Index>);

/// A message that is due, with its text.
#[derive(Debug)]
pub struct DueMessage {
    author: Index,
    entry: Index,
    scheduled: ScheduleMessage,
    has_lost_thread: bool,
}

impl DueRead {
    /// Reads the log.
    pub fn run(self, tables: &dyn Tables) -> Vec<DueMessage> {
        let is_gone = |root| !tables.entry(root).is_some_and(|root| was_accepted(tables, &root));
        let read = |index| {
            let entry = tables.entry(index)?;
            let Operation::ScheduleMessage(scheduled) = entry.payload.operation()?.clone() else {
                return None;
            };
            let has_lost_thread = scheduled.0.reply_to.is_some_and(is_gone);
            Some(DueMessage { author: entry.author.id(index), entry: index, scheduled, has_lost_thread })
        };
        self.0.into_iter().filter_map(read).collect()
    }
}

impl DueMessage {
    /// The id of its author.
    pub const fn author(&self) -> Index {
        self.author
    }

    /// The id and the payload of one attempt to send `message`. Each gets another id, so that the state decides about it, and not what
    /// the log remembers of ids.
    pub fn attempt(
        &self,
        chat: &ChatState,
        mut message: Operation,
        Salt(random): Salt,
    ) -> (RequestId, Payload) {
        mention_author_of_note(chat, self.author, &mut message);
        let random = u128::from_le_bytes(random) as u64;
        let keywords = preferences::match_keywords(chat, &message, None);
        let extras = MessageExtras { scheduled: Some(self.entry), keywords, ..MessageExtras::default() };
        (RequestId::Operator(format!("{random:x}")), Payload::message(message, extras))
    }

    /// The message as its author would request it now. Applying it checks their rights.
    ///
    /// # Errors
    /// If it no longer waits, or its thread or its recipient is gone.
    pub fn message(&self, chat: &ChatState) -> Result<Operation, Refusal> {
        let waiting = chat.schedule.all.get(&(self.author, self.entry)).ok_or(Refusal::NotScheduled)?;
        let keys = &self.scheduled.0;
        let message =
            keys.message.as_ref().and_then(|text| text.as_str()).ok_or(Refusal::NotScheduled)?.into();
        if self.has_lost_thread {
            return Err(Refusal::NoSuchMessage);
        }
        let extensions = Extensions {
            reply_to: keys.reply_to,
            also_to_channel: keys.also_to_channel,
            files: waiting.files.iter().map(|file| (*file).into()).collect(),
            bot: chat.accounts.is_bot(self.author),
            color: keys.additions.as_ref().and_then(|additions| additions.color),
            ..Extensions::default()
        };
        match waiting.conversation {
            ConversationId::Channel(channel) => Ok(SendToChannel {
                channel: chat.channels.channel_names().name(channel).into(),
                message,
                extensions,
            }
            .into()),
            ConversationId::User(user) if chat.accounts.user_names().is_listed(user) => {
                Ok(SendMessage { dst: chat.accounts.account_name(user).into(), message, extensions }.into())
            }
            ConversationId::User(_) => Err(Refusal::NoSuchRecipient),
        }
    }

    /// The write that follows once it has become the message at `index`.
    pub fn controls(&self, chat: &ChatState, index: Index) -> Option<Operation> {
        chat.accounts.owner_of_bot(self.author)?;
        let keys = &self.scheduled.0;
        let mut controls = keys.additions.as_ref()?.controls.clone()?;
        controls.target = index;
        controls.revision = Some(index);
        controls.continues = chat.messages.first_part_of(index);
        controls.channel.clone_from(&keys.channel);
        controls.dst.clone_from(&keys.dst);
        controls.thread = keys.reply_to;
        Some(controls.into())
    }

    /// The write that gives it back to its author.
    pub fn returned(&self, refusal: Refusal) -> Operation {
        ReturnScheduled { writer: self.author, target: self.entry, refusal }.into()
    }
}

/// The read with which the coordinator begins to send, if anything is due. A rehearsal sends nothing.
pub fn due_messages(chat: &ChatState, now: impl Into<DueTime>) -> Option<DueRead> {
    let due = now
        .into()
        .select(&chat.schedule.queue, |(_, entry, _)| *entry)
        .take_while(|_| !chat.cluster.is_rehearsal());
    let entries: Vec<_> = due.map(|(_, entry, _)| *entry).take(AT_ONCE).collect();
    (!entries.is_empty()).then_some(DueRead(entries))
}

/// A message that somebody has scheduled to themselves is a reminder. This mention makes it unread, also in a backup.
fn mention_author_of_note(chat: &ChatState, author: Index, message: &mut Operation) {
    let name = chat.accounts.account_name(author);
    if let Operation::SendMessage(SendMessage { dst, extensions, .. }) = message
        && dst.name() == Some(&name)
        && !extensions.mentions.0.contains(dst)
    {
        extensions.mentions.0.insert(0, dst.clone());
        extensions.mentions.0.truncate(papo_markup::MAX_MENTIONS);
    }
}

/// Whether a repeating message is not due. An attempt that comes then is a second one for its last time.
pub(super) fn is_between_times(chat: &ChatState, author: Index, entry: Index) -> bool {
    let (target, repetitions) = ((author, entry), &chat.schedule.repetitions);
    let is_early = |waiting: &Scheduled| waiting.at > timekeeping::wall_time(chat).plus(TOLERANCE);
    repetitions.lacks_time(target)
        || repetitions.repeats(target) && chat.schedule.all.get(&target).is_some_and(is_early)
}

/// Applies the message that sends a scheduled one.
pub(crate) fn send_scheduled(
    chat: &mut ChatState,
    scheduled: Index,
    message: &Operation,
    context: ApplyContext,
) -> Result<(), Refusal> {
    let author = context.author;
    let waiting = chat.schedule.all.get(&(author, scheduled));
    if waiting.is_none_or(|waiting| waiting.refusal.is_some()) || is_between_times(chat, author, scheduled) {
        return Err(Refusal::NotScheduled);
    }
    if let Some(ConversationId::Channel(channel)) = waiting.map(|waiting| waiting.conversation)
        && chat.cluster.rules().returns_exposed_messages()
        && chat.channels.opened_at(channel) > Some(scheduled)
    {
        return Err(Refusal::MadePublic);
    }
    // For other messages, the session proves this.
    if chat.accounts.is_removed(author)
        || chat.channels.has_guest_ended(author, timekeeping::certain_time(chat))
    {
        return Err(Refusal::AccountDeactivated);
    }
    let (first, at) = waiting.map_or((None, context.time), |waiting| (waiting.continues, waiting.at));
    message.rule().apply(chat, context)?;
    if chat.schedule.repetitions.finish((author, scheduled), at) {
        chat.schedule.queue.remove(&(at, scheduled, author));
        return Ok(());
    }
    if let Some(first) = first {
        chat.messages.add_part(author, first, context.index);
    }
    for (_, part) in chat.schedule.later_parts(author, scheduled) {
        part.continues = Some(context.index);
    }
    schedule::end_scheduled(chat, author, scheduled, &[]);
    Ok(())
}
