//! A time or a day on the command line. One without a zone is never guessed at.

use std::str::FromStr;

use jiff::Timestamp;
use jiff::civil::{DateTime, Time};
use jiff::tz::TimeZone;
use papo_protocol::clock::WallTime;
use papo_service::Failure;

const EXPECTED: &str = "expected a day, such as 2026-03-01, or a date and a time, such as 2026-03-01T16:00:00Z, \
                        \"2026-03-01 13:00 -0300\" or \"2026-03-01 16:00 UTC\". Write any other zone as its offset";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TypedTime {
    Exact(Timestamp),
    /// A time without a zone.
    Civil(DateTime),
    /// A whole day, by its first moment.
    Day(DateTime),
}

impl FromStr for TypedTime {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let is_offset = |word: &str| word.starts_with(['+', '-']);
        let is_name = |word: &str| word.len() > 2 && word.bytes().all(|it| it.is_ascii_alphabetic());
        let is_utc = |word: &str| ["UTC", "GMT", "Z"].iter().any(|it| word.eq_ignore_ascii_case(it));
        let words: Vec<_> = text.split_whitespace().collect();
        let text = match words.as_slice() {
            // Go prints the zone's name after the offset.
            [time @ .., offset, name] if is_offset(offset) && is_name(name) => time.join(" ") + offset,
            [time @ .., offset] if is_offset(offset) => time.join(" ") + offset,
            [time @ .., zone] if is_utc(zone) => time.join(" ") + "Z",
            time => time.join(" "),
        };
        if let Ok(time) = text.parse().or_else(|_| text.replace("[UTC]", "Z").parse()) {
            return Ok(Self::Exact(time));
        }
        // A zone in brackets, such as [Europe/Berlin], would be ignored.
        if text.contains('[') {
            return Err(EXPECTED);
        }
        let day = format!("{text}T00:00").parse().map(Self::Day);
        day.or_else(|_| text.parse().map(Self::Civil)).map_err(|_| EXPECTED)
    }
}

impl TypedTime {
    /// Returns `None` if it has no zone, none is `given`, and this machine's time is not known to be UTC.
    pub(crate) fn resolve(self, given: Option<&TimeZone>) -> Option<WallTime> {
        self.resolve_on(given, TimeZone::try_system().ok().as_ref())
    }

    fn resolve_on(self, given: Option<&TimeZone>, machine: Option<&TimeZone>) -> Option<WallTime> {
        let time = match (self, given) {
            (Self::Exact(time), _) => time,
            (Self::Civil(time) | Self::Day(time), Some(zone)) => in_zone(time, zone),
            (Self::Civil(time) | Self::Day(time), None) => {
                Some(in_zone(time, machine?)).filter(|local| *local == in_zone(time, &TimeZone::UTC))?
            }
        };
        Some(WallTime::from_nanos(time.as_microsecond().max(0).saturating_mul(1000)))
    }

    fn with_end_of_day(self) -> Self {
        match self {
            Self::Day(day) => Self::Civil(day.date().to_datetime(Time::MAX)),
            time => time,
        }
    }
}

fn in_zone(time: DateTime, zone: &TimeZone) -> Timestamp {
    // Only the first and the last day of the calendar are out of range.
    zone.to_timestamp(time).unwrap_or(if time.year() < 0 { Timestamp::MIN } else { Timestamp::MAX })
}

/// Resolves the flags `--since`, `--until` and `--time-zone`. Both days count whole.
pub(crate) fn period(
    since: Option<TypedTime>,
    until: Option<TypedTime>,
    zone: Option<&TimeZone>,
) -> Result<[Option<WallTime>; 2], Failure> {
    let resolve = |flag: &str, time: Option<TypedTime>| {
        let no_zone = || {
            Failure::usage(format!(
                "{flag} has no zone, and could mean your own time or UTC: add --time-zone UTC, or your own zone, such as \
                 --time-zone America/Sao_Paulo"
            ))
        };
        time.map(|time| time.resolve(zone).ok_or_else(no_zone)).transpose()
    };
    let (since, until) =
        (resolve("--since", since)?, resolve("--until", until.map(TypedTime::with_end_of_day))?);
    if until.is_some() && since > until {
        return Err(Failure::usage("--since is after --until"));
    }
    Ok([since, until])
}

#[cfg(test)]
mod tests {
    use papo_protocol::clock::timestamp;

    use super::*;

    const TIME: &str = "2026-03-01T16:00:00Z";

    fn typed(text: &str) -> TypedTime {
        text.parse().expect(text)
    }

    fn zone(name: &str) -> TimeZone {
        TimeZone::get(name).expect(name)
    }

    #[test]
    fn times_are_read_as_common_tools_print_them() {
        for text in [
            TIME,
            "2026-03-01 13:00-03:00",
            "2026-03-01 16:00:00 +0000",
            "2026-03-01 13:00:00 -03",
            "2026-03-01T17:00 +01:00",
            "2026-03-01 16:00:00 UTC",
            "2026-03-01T16:00[UTC]",
            " 2026-03-01\u{a0} 16:00 gmt\r\n",
            "2026-03-01 17:00:00.000 +0100 CET",
        ] {
            assert_eq!(typed(text).resolve_on(None, None), timestamp::parse(TIME), "{text}");
        }
    }

    #[test]
    fn no_zone_is_ignored() {
        for zone in [" CET", " UTC+1", " UTC +1", "[Europe/Berlin]", "+01:00 UTC", " PM", " +0000 PM", " 30"]
        {
            assert_eq!(format!("2026-03-01 04:00{zone}").parse::<TypedTime>(), Err(EXPECTED), "{zone}");
        }
    }

    #[test]
    fn a_time_without_a_zone_is_taken_only_where_the_local_time_is_utc() {
        let on = |machine, text| typed(text).resolve_on(None, Some(&zone(machine)));
        for machine in ["UTC", "Europe/Lisbon"] {
            assert_eq!(on(machine, "2026-03-01 16:00"), timestamp::parse(TIME));
        }
        assert_eq!(on("Europe/Lisbon", "2026-07-01 16:00"), None);
        assert_eq!(on("America/Sao_Paulo", "2026-03-01"), None);
        assert_eq!(typed("2026-03-01 16:00").resolve_on(None, None), None);
    }

    #[test]
    fn a_period_has_whole_days_of_the_given_zone() {
        let day = Some(typed("2026-03-01"));
        let expected = ["2026-03-01T03:00:00Z", "2026-03-02T02:59:59.999999Z"].map(timestamp::parse);
        assert_eq!(period(day, day, Some(&zone("America/Sao_Paulo"))).expect("a period"), expected);
    }

    #[test]
    fn random_text_is_refused_or_survives_printing() {
        let parts =
            ["2026-03-01", "2026-03-01 16:00", " ", "T", ":30", "+", "-", "01", "UTC", "Z", "[", "]", "ç"];
        let mut random = fastrand::Rng::with_seed(1);
        for _ in 0..20_000 {
            let text: String = (0..random.usize(..7)).filter_map(|_| random.choice(parts)).collect();
            if let Some(time) = text.parse().ok().and_then(|it: TypedTime| it.resolve(Some(&TimeZone::UTC))) {
                assert_eq!(typed(&timestamp::format(time)).resolve_on(None, None), Some(time), "{text}");
            }
        }
    }
}
