//! The hours in which a person wants to be notified.

use jiff::civil::Time;
use jiff::tz::{TimeZone, TimeZoneDatabase};

/// Reads a time such as `09:30`.
pub fn time_of_day(text: &str) -> Option<Time> {
    Time::strptime("%H:%M", text).ok().filter(|_| text.len() <= "00:00".len())
}

/// The time zone with that IANA name.
pub fn time_zone(name: &str) -> Option<TimeZone> {
    TimeZoneDatabase::bundled().get(name).ok().filter(|zone| !zone.is_unknown())
}
