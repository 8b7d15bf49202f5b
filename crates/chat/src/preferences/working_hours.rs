//! The hours in which a person wants to be notified.
//!
//! Applying an entry never evaluates them, because releases may know different rules for a time zone.
//!
//! The time zones are compiled in, so they need no file. A change of a country's rules needs a new build.

use jiff::civil::Date;
use jiff::{Timestamp, ToSpan};
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::preferences::working_hours::{time_of_day, time_zone};
use serde::{Deserialize, Serialize};

use super::Preferences;
use crate::erasable_text::ErasableText;

/// The keys of [`SetWorkingHours`](crate::operation::SetWorkingHours).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Schedule {
    pub(super) time_zone: ErasableText,
    pub(super) days: Vec<u16>,
    pub(super) start: String,
    pub(super) end: String,
}

impl Schedule {
    /// The start and the end of the present shift, or else of the next one; `None` in an unknown zone.
    fn shift(&self, now: WallTime) -> Option<(WallTime, WallTime)> {
        let (zone, start, end) =
            (time_zone(&self.time_zone.text)?, time_of_day(&self.start)?, time_of_day(&self.end)?);
        let at = |day: Date, time| {
            let nanos = zone.to_timestamp(day.to_datetime(time)).ok()?.as_nanosecond();
            Some(WallTime::from_nanos(nanos.try_into().ok()?))
        };
        let today = zone.to_datetime(Timestamp::from_nanosecond(now.as_nanos().into()).ok()?).date();
        // Yesterday's shift may still last, and the next one may be in a week.
        let days = today.yesterday().ok()?.series(1.day()).take(9);
        days.filter(|day| self.days.contains(&day.weekday().to_monday_one_offset().unsigned_abs().into()))
            .filter_map(|day| {
                at(day, start).zip(at(if end > start { day } else { day.tomorrow().ok()? }, end))
            })
            .find(|(_, end)| *end > now)
    }
}

impl Preferences {
    /// Whether the user is outside their working hours, and when those next begin or end.
    pub(crate) fn off_hours(&self, user: Index, now: WallTime) -> (bool, Option<WallTime>) {
        match self.personal(user).working_hours.as_ref().and_then(|schedule| schedule.shift(now)) {
            Some((start, _)) if start > now => (true, Some(start)),
            shift => (false, shift.map(|(_, end)| end)),
        }
    }
}
