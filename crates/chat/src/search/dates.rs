//! The days, months and years that a query can name.

use std::ops::Range;

use jiff::civil::Date;
use jiff::tz::Offset;
use jiff::{Span, Timestamp};
use papo_protocol::clock::WallTime;

use super::syntax::folded;

const MONTHS: [&str; 2] = [
    "january february march april may june july august september october november december",
    "janeiro fevereiro marco abril maio junho julho agosto setembro outubro novembro dezembro",
];
const WEEKDAYS: [&str; 2] = [
    "monday tuesday wednesday thursday friday saturday sunday",
    "segunda terca quarta quinta sexta sabado domingo",
];

/// Where and when the person is who searches.
#[derive(Clone, Copy, Debug)]
pub(super) struct Calendar {
    pub(super) now: WallTime,
    /// Minutes east of UTC.
    pub(super) utc_offset: i32,
}

impl Calendar {
    /// The time from the beginning of a day, month or year to its end; `None` if the text names none.
    pub(super) fn period(self, text: &str) -> Option<Range<WallTime>> {
        let offset = Offset::from_seconds(self.utc_offset.checked_mul(60)?).ok()?;
        let today = offset.to_datetime(Timestamp::from_nanosecond(self.now.as_nanos().into()).ok()?).date();
        let (first, length) = numeric(text).or_else(|| named(&folded(text), today))?;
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

/// A week begins on Monday. A weekday, or a month without a year, is the latest one.
fn named(text: &str, today: Date) -> Option<(Date, Span)> {
    let (day, week, month, year) =
        (Span::new().days(1), Span::new().weeks(1), Span::new().months(1), Span::new().years(1));
    let weekday = today.weekday().to_monday_zero_offset();
    let days_ago = |days: i8| today.checked_sub(Span::new().days(days)).ok();
    let current = |name: &str| match name {
        "week" | "semana" => Some((days_ago(weekday)?, week)),
        "month" | "mes" => Some((today.first_of_month(), month)),
        "year" | "ano" => Some((today.first_of_year(), year)),
        _ => None,
    };
    match text.split(' ').collect::<Vec<_>>()[..] {
        ["today" | "hoje"] => Some((today, day)),
        ["yesterday" | "ontem"] => Some((days_ago(1)?, day)),
        ["this" | "esta" | "este", name] => current(name),
        ["last", name] | [name, "passada" | "passado"] => {
            current(name).and_then(|(first, length)| Some((first.checked_sub(length).ok()?, length)))
        }
        [name] | [name, "feira"] => match (number(MONTHS, name), number(WEEKDAYS, name)) {
            (Some(it), _) => {
                Some((Date::new(today.year() - i16::from(it > today.month()), it, 1).ok()?, month))
            }
            (_, Some(it)) => Some((days_ago((weekday + 1 - it).rem_euclid(7))?, day)),
            _ => current(name),
        },
        [name, year] if year.starts_with("20") => numeric(&format!("{year}-{}", number(MONTHS, name)?)),
        _ => None,
    }
}

/// The place of a name, or of its first three letters, in the list of either language. The first is 1.
fn number(lists: [&str; 2], name: &str) -> Option<i8> {
    let mut names = lists.into_iter().flat_map(|list| list.split(' ').zip(1..));
    names.find(|(full, _)| *full == name || full[..3] == *name).map(|(_, number)| number)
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
