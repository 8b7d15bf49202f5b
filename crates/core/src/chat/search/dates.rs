//! The days, months and years that a query can name.

use std::ops::Range;

use jiff::civil::Date;
use jiff::tz::Offset;
use jiff::{Span, Timestamp};

use crate::clock::WallTime;

/// Where and when the person is who searches.
#[derive(Clone, Copy, Debug)]
pub(in crate::chat) struct Calendar {
    pub(in crate::chat) now: WallTime,
    /// Minutes east of UTC.
    pub(in crate::chat) utc_offset: i32,
}

impl Calendar {
    /// The time from the beginning of a day, month or year to its end; `None` if the text names none.
    pub(super) fn period(self, text: &str) -> Option<Range<WallTime>> {
        let offset = Offset::from_seconds(self.utc_offset.checked_mul(60)?).ok()?;
        let today = offset.to_datetime(Timestamp::from_nanosecond(self.now.as_nanos().into()).ok()?).date();
        let (first, length) = match text.to_lowercase().as_str() {
            "today" | "hoje" => (today, Span::new().days(1)),
            "yesterday" | "ontem" => (today.yesterday().ok()?, Span::new().days(1)),
            numbers => numeric(numbers)?,
        };
        // Dates beyond what a clock can show are later or earlier than every message.
        let start = |date: Date| match offset.to_timestamp(date.at(0, 0, 0, 0)) {
            Ok(time) => {
                WallTime::from_nanos(time.as_nanosecond().clamp(i64::MIN.into(), i64::MAX.into()) as i64)
            }
            Err(_) => WallTime::NEVER,
        };
        Some(start(first)..first.checked_add(length).map_or(WallTime::NEVER, start))
    }
}

/// The year has four digits, and comes first or last. The month is next to it.
fn numeric(text: &str) -> Option<(Date, Span)> {
    let mut parts: Vec<_> = text.splitn(4, ['-', '/', '.']).collect();
    if parts[0].len() != 4 {
        parts.reverse();
    }
    if parts[0].len() != 4 || !parts.iter().all(|part| part.bytes().all(|byte| byte.is_ascii_digit())) {
        return None;
    }
    let (month, day, length) = match parts[1..] {
        [] => ("1", "1", Span::new().years(1)),
        [month] => (month, "1", Span::new().months(1)),
        [month, day] => (month, day, Span::new().days(1)),
        _ => return None,
    };
    Some((Date::new(parts[0].parse().ok()?, month.parse().ok()?, day.parse().ok()?).ok()?, length))
}
