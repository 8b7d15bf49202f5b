//! The timestamps in payloads.

use jiff::Timestamp;
use serde::Deserialize;

/// Microseconds since 1970, read from RFC 3339.
#[derive(Clone, Copy, Deserialize, PartialEq, Eq, PartialOrd, Ord)]
#[serde(try_from = "String")]
pub(crate) struct Time(pub(crate) i64);

impl TryFrom<String> for Time {
    type Error = jiff::Error;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        Ok(Self(text.parse::<Timestamp>()?.as_microsecond()))
    }
}
