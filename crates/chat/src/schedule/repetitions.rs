//! When scheduled messages and reminders repeat.
//!
//! Applying an entry never evaluates a rule, because releases may know different rules for a time zone. So what has happened waits
//! until the coordinator has logged its next time. That is the first one in the future, so an outage leaves no backlog.

use std::collections::BTreeMap;

use jiff::civil::Date;
use jiff::{Timestamp, ToSpan};
use papo_protocol::ConversationId;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index, NameRef};
use papo_protocol::operation::{Recurrence, SetNextTime};
use papo_protocol::preferences::working_hours::{time_of_day, time_zone};
use serde::{Deserialize, Serialize};

use crate::erasable_text::{ErasableText, Texts};
use crate::{ChatState, DueTime};

/// An author, and their scheduled message or the saved message of their reminder.
type Target = (Index, Index);

/// The keys of a [`Recurrence`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct StoredRule {
    weekdays: Vec<u16>,
    day_of_month: Option<u8>,
    time: String,
    time_zone: ErasableText,
}

impl StoredRule {
    fn falls_on(&self, day: Date) -> bool {
        match self.day_of_month {
            Some(wanted) => day.day().unsigned_abs() == wanted.min(day.days_in_month().unsigned_abs()),
            None => self.weekdays.contains(&day.weekday().to_monday_one_offset().unsigned_abs().into()),
        }
    }

    /// `None` in an unknown zone. A time that a change of the clocks skips comes an hour later, and one that it repeats comes once.
    fn first_after(&self, after: WallTime) -> Option<WallTime> {
        let (zone, time) = (time_zone(&self.time_zone.text)?, time_of_day(&self.time)?);
        let today = zone.to_datetime(Timestamp::from_nanosecond(after.as_nanos().into()).ok()?).date();
        let at = |day: Date| {
            let nanos = zone.to_timestamp(day.to_datetime(time)).ok()?.as_nanosecond();
            Some(WallTime::from_nanos(nanos.try_into().ok()?))
        };
        today.series(1.day()).take(32).filter(|day| self.falls_on(*day)).filter_map(at).find(|at| *at > after)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Repetitions {
    rules: BTreeMap<Target, StoredRule>,
    /// Those that lack their next time, each with its last one.
    finished: BTreeMap<Target, WallTime>,
}

impl Repetitions {
    /// Reads the texts that a snapshot lacks.
    pub(crate) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        self.rules.values_mut().try_for_each(|rule| texts.fill(&mut rule.time_zone, "time_zone"))
    }

    pub(crate) fn repeats(&self, target: Target) -> bool {
        self.rules.contains_key(&target)
    }

    pub(crate) fn rule_of(&self, target: Target) -> Option<Box<Recurrence>> {
        let StoredRule { weekdays, day_of_month, time, time_zone } = self.rules.get(&target)?.clone();
        Some(Box::new(Recurrence { weekdays, day_of_month, time, time_zone: (*time_zone.text).into() }))
    }

    /// Notes that something has happened for the time `last`. Returns whether it repeats.
    pub(crate) fn finish(&mut self, target: Target, last: WallTime) -> bool {
        let repeats = self.repeats(target);
        if repeats {
            self.finished.insert(target, last);
        }
        repeats
    }

    pub(crate) fn lacks_time(&self, target: Target) -> bool {
        self.finished.contains_key(&target)
    }

    /// Notes that its author has chosen its next time.
    pub(crate) fn resume(&mut self, target: Target) {
        self.finished.remove(&target);
    }

    /// Returns whether it was waiting for a next time such as this. A delayed copy of an earlier one is none.
    pub(crate) fn resume_at(&mut self, target: Target, next: WallTime) -> bool {
        let is_next = self.finished.get(&target).is_some_and(|last| next > *last);
        if is_next {
            self.resume(target);
        }
        is_next
    }

    /// Gives the rule of a scheduled message to the one that replaces it.
    pub(super) fn transfer(&mut self, from: Target, to: Target) {
        self.resume(from);
        if let Some(rule) = self.rules.remove(&from) {
            self.rules.insert(to, rule);
        }
    }
}

/// Replaces a rule by the one in this entry.
pub(crate) fn set_repetition(chat: &mut ChatState, target: Target, rule: &Recurrence, entry: Index) {
    let stored = StoredRule {
        weekdays: rule.weekdays.clone(),
        day_of_month: rule.day_of_month,
        time: rule.time.clone(),
        time_zone: ErasableText::new(entry, &rule.time_zone),
    };
    let replaced = chat.schedule.repetitions.rules.insert(target, stored);
    chat.erasures.extend(replaced.map(|rule| ErasableData::Text(rule.time_zone.set)));
}

pub(crate) fn end_repetition(chat: &mut ChatState, target: Target) {
    chat.schedule.repetitions.resume(target);
    let ended = chat.schedule.repetitions.rules.remove(&target);
    chat.erasures.extend(ended.map(|rule| ErasableData::Text(rule.time_zone.set)));
}

pub(super) fn end_repetitions_of(chat: &mut ChatState, author: Index) {
    let own = chat.schedule.repetitions.rules.range((author, 0)..=(author, Index::MAX));
    for target in own.map(|(target, _)| *target).collect::<Vec<_>>() {
        end_repetition(chat, target);
    }
}

/// The writes that give next times, each with its author. The coordinator submits them.
pub fn next_times(chat: &ChatState, now: impl Into<DueTime>) -> impl Iterator<Item = (Index, SetNextTime)> {
    let (now, Repetitions { rules, finished }) = (now.into(), &chat.schedule.repetitions);
    let may_write = !chat.cluster.is_restoring(now.timestamp);
    finished.iter().take_while(move |_| may_write).filter_map(move |(&(person, target), last)| {
        let at = rules.get(&(person, target))?.first_after(now.certain.max(*last))?;
        let saved = chat.preferences.personal(person).saved.get(&target).copied();
        let channel = match chat.schedule.conversation_of(person, target).or(saved)? {
            // By its id, because it may be deleted.
            ConversationId::Channel(channel) => Some(NameRef::ById(channel)),
            ConversationId::User(_) => None,
        };
        Some((person, SetNextTime { target, at, channel }))
    })
}
