use std::time::Duration;

use papo_protocol::clock::timestamp;
use papo_protocol::log::Name;
use papo_protocol::operation::ScheduleMessage;
use papo_protocol::{Record, Refusal};

use crate::consequences::{Act, Consequences, Context};
use crate::messages::operations::extensions::{authorize_reply, require_message_sender};
use crate::operation::{ApplyContext, Rule};
use crate::schedule::{self, MAX_SCHEDULED, Scheduled};
use crate::views::Change;
use crate::{ChatState, timekeeping};

/// How far a time may have passed while its request was on its way.
pub(in crate::schedule) const TOLERANCE: Duration = Duration::from_secs(30);

/// Checks what a backup need not prove again.
fn require_acceptable(
    request: &ScheduleMessage,
    chat: &ChatState,
    context: ApplyContext,
    new: &Scheduled,
) -> Result<(), Refusal> {
    let find = |target| {
        chat.schedule.all.get(&(context.author, target)).filter(|old| old.conversation == new.conversation)
    };
    let replaced = request.0.target.map(|target| find(target).ok_or(Refusal::NotScheduled)).transpose()?;
    if new.at.plus(TOLERANCE) < timekeeping::wall_time_of(chat, context) {
        return Err(Refusal::TimeHasPassed);
    }
    if replaced.is_none() && chat.schedule.of(context.author).count() >= MAX_SCHEDULED {
        return Err(Refusal::TooManyScheduled);
    }
    let repeats = |target| chat.schedule.repetitions.repeats((context.author, target));
    if !new.can_repeat() && request.0.target.is_some_and(repeats) {
        return Err(Refusal::CannotRepeat);
    }
    for file in &new.files {
        chat.files.require_complete_upload(context.author, *file)?;
        if chat.files.is_held_upload(*file) && !replaced.is_some_and(|old| old.files.contains(file)) {
            return Err(Refusal::NoSuchFile);
        }
    }
    Ok(())
}

impl Rule for ScheduleMessage {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        let mut extensions = self.extensions();
        authorize_reply(&mut extensions, chat, author, self.destination()?, entry)?;
        self.0.reply_to = extensions.reply_to;
        Ok(())
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let ApplyContext { author, index, .. } = context;
        context.require(true)?;
        require_message_sender(&self.extensions(), chat, context, self.destination()?)?;
        let mut new = Scheduled {
            at: self
                .0
                .at
                .as_deref()
                .and_then(timestamp::parse)
                .unwrap_or(timekeeping::wall_time_of(chat, context)),
            conversation: self.destination()?.id(index),
            files: self.0.files.clone(),
            continues: self.0.additions.as_ref().and_then(|additions| additions.continues),
            // Since the backup was made, the message may have been sent or withdrawn.
            refusal: context.is_restored.then_some(Refusal::Restored),
        };
        if !context.is_restored {
            require_acceptable(self, chat, context, &new)?;
        }
        if let Some(replaced) = self.0.target {
            chat.schedule.repetitions.transfer((author, replaced), (author, index));
            schedule::end_scheduled(chat, author, replaced, &new.files);
        }
        if self.0.message.is_none() {
            return Ok(());
        }
        new.files.retain(|file| chat.files.hold_upload(author, *file));
        if new.refusal.is_none() {
            chat.schedule.queue.insert((new.at, index, author));
        }
        chat.schedule.by_conversation.insert((new.conversation, author, index));
        chat.schedule.all.insert((author, index), new);
        chat.note(Change::Scheduled { user: author });
        Ok(())
    }
}

impl Consequences for ScheduleMessage {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        self.0.target.map(|_| format!("a scheduled message of {} was changed", context.author()))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
