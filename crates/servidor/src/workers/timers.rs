//! Logs what the state says is due: reminders, the next times of what repeats, the end of guests, statuses and unanswered commands, and
//! the flags that close the chat.

use papo_chat::replica::{Answer as Verdict, RequestToken};
use papo_chat::{DueReminder, administration, admission_to_keep, attention, preferences, schedule};
use papo_protocol::log::Index;
use papo_protocol::{Operation, Outcome};

use super::Flags;
use crate::submitter::Context;

/// The most writes that are on their way. Many people choose the same minute for a reminder.
const AT_ONCE: usize = 64;

/// The writes that the coordinator makes when their time has come.
#[derive(Debug, Default)]
pub struct Timers {
    /// The writes that are on their way. A reminder has its user and its message.
    writes: Vec<(RequestToken, Option<(Index, Index)>)>,
    appeared: Vec<DueReminder>,
}

impl Timers {
    /// The reminders that have appeared by writes of this servidor since the last call. No other servidor pushes them.
    pub fn take_reminders(&mut self) -> Vec<DueReminder> {
        std::mem::take(&mut self.appeared)
    }

    pub(super) fn keep_up(&mut self, cx: &mut Context<'_>, flags: Flags) {
        if !cx.replica.coordinates() || !self.writes.is_empty() {
            return;
        }
        let (chat, time) = (cx.replica.chat(), cx.replica.due_time(cx.now));
        let reminders = attention::due_reminders(chat, time).map(|(user, it)| (Some(user), it.into()));
        let next_times = schedule::next_times(chat, time).map(|(user, it)| (Some(user), it.into()));
        let guests = administration::due_deactivations(chat, time).map(|it| (None, it));
        let overdue =
            chat.apps.overdue_interactions(cx.replica.agreed_time(cx.now)).map(|it| (None, it.into()));
        let statuses = preferences::ended_statuses(chat, time).map(|it| (None, it.into()));
        let flag =
            admission_to_keep(chat, flags.registration, flags.has_strict_broker).map(|it| (None, it.into()));
        let due: Vec<(_, Operation)> = flag
            .into_iter()
            .chain(guests)
            .chain(overdue)
            .chain(reminders)
            .chain(next_times)
            .chain(statuses)
            .take(AT_ONCE)
            .collect();
        for (user, operation) in due {
            let reminded =
                if let Operation::Remind(remind) = &operation { Some(remind.target) } else { None };
            self.writes.push((cx.write(user, operation), user.zip(reminded)));
        }
    }

    /// Notes that the core has answered a write. Returns whether it was one of these.
    pub(super) fn decided(&mut self, token: RequestToken, verdict: Verdict) -> bool {
        let Some(at) = self.writes.iter().position(|(write, _)| *write == token) else { return false };
        let (_, reminder) = self.writes.swap_remove(at);
        if let Some((user, message)) = reminder
            && let Verdict::Written { outcome: Outcome::Done, index } = verdict
        {
            self.appeared.push(DueReminder::new(user, message, index));
        }
        true
    }
}
