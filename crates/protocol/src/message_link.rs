use serde::{Deserialize, Serialize};

use crate::clock::{Lamport, WallTime};

/// The [link](super::Record::link) of a message. It is made from that text with `try_from`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct MessageLink {
    /// The message's Lamport clock.
    pub clock: u64,
    /// Its time, in microseconds since 1970.
    pub micros: u64,
}

impl MessageLink {
    pub(super) fn at(time: WallTime, clock: Lamport) -> Self {
        Self { clock: clock.get(), micros: time.as_micros() }
    }

    /// Reads a link, whose two numbers are hexadecimal.
    pub fn parse(link: &str) -> Option<Self> {
        let number = |hex| u64::from_str_radix(hex, 16).ok();
        let (clock, micros) = link.split_once('-')?;
        Some(Self { clock: number(clock)?, micros: number(micros)? })
    }
}

impl TryFrom<String> for MessageLink {
    type Error = &'static str;

    fn try_from(link: String) -> Result<Self, Self::Error> {
        Self::parse(&link).ok_or("expected the `link` of a message")
    }
}

impl From<MessageLink> for String {
    fn from(link: MessageLink) -> Self {
        format!("{:x}-{:x}", link.clock, link.micros)
    }
}
