//! Checks of keys that several operations share.

use crate::clock::timestamp;
use crate::log::Text;

/// A key whose value cannot be used, and what it must be.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InvalidKey {
    /// The key.
    pub key: &'static str,
    /// What it must be, in Portuguese.
    pub portuguese: &'static str,
    /// The same in English.
    pub english: &'static str,
}

/// Refuses a key that is not valid, with the reason in both languages.
///
/// # Errors
/// If it is not valid.
pub const fn require(
    is_valid: bool,
    key: &'static str,
    portuguese: &'static str,
    english: &'static str,
) -> Result<(), InvalidKey> {
    if is_valid { Ok(()) } else { Err(InvalidKey { key, portuguese, english }) }
}

/// Writes a time in the one form that every release reads alike.
pub(crate) fn normalize_time(key: &'static str, time: &mut Option<String>) -> Result<(), InvalidKey> {
    let Some(text) = time else { return Ok(()) };
    *time = timestamp::parse_with_zone(text).map(timestamp::format);
    require(
        time.is_some(),
        key,
        "um horário como 2027-01-04T09:00:00-03:00",
        "a time such as 2027-01-04T09:00:00-03:00",
    )
}

/// Puts a text on one line, and returns the number of its characters; `None` if it is absent or erased.
pub(crate) fn normalize_line(text: &mut Option<Text>) -> Option<usize> {
    let line = text.as_ref()?.as_str()?.split_whitespace().collect::<Vec<_>>().join(" ");
    *text = Some(line.as_str().into());
    Some(line.chars().count())
}
