//! The ids of accounts and channels that outlast a restore. Names can be used again, and a restore changes indices.

use serde::{Deserialize, Serialize};

/// An id is a digit and ten digits or capitals, which the strictest of Slack's programs accept after their letter.
pub const LENGTH: u32 = 11;
/// Ids are written with digits and letters.
pub const RADIX: u32 = 36;

/// The id as it is shown, in capitals.
pub fn write(id: u64) -> String {
    let radix = u64::from(RADIX);
    let digits = (0..LENGTH).rev().map(|place| (id / radix.pow(place) % radix) as u32);
    digits.filter_map(|digit| char::from_digit(digit, RADIX)).collect::<String>().to_ascii_uppercase()
}

/// The id of an account or a channel. It is made with `try_from` from the text that `ids` returns.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct LastingId(pub u64);

impl LastingId {
    /// Reads an id, but only in the spelling that [`write()`] gives.
    pub fn parse(id: &str) -> Option<Self> {
        u64::from_str_radix(id, RADIX).ok().filter(|number| write(*number) == id).map(Self)
    }
}

impl TryFrom<String> for LastingId {
    type Error = &'static str;

    fn try_from(id: String) -> Result<Self, Self::Error> {
        Self::parse(&id).ok_or("expected an id from `ids`")
    }
}

impl From<LastingId> for String {
    fn from(id: LastingId) -> Self {
        write(id.0)
    }
}
