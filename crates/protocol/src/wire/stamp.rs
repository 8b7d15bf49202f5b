//! The third frame of a servidor's publication. It tells the proxy whether the publication was already forwarded.
//!
//! A servidor sends `[topic, payload, stamp]`, and the proxy forwards `[topic, payload]`. Several servidores may
//! publish the same message, because a new coordinator continues from where heartbeats last reported its predecessor.
//! Subscribers must see each message once, in the order of the log. So the proxy only forwards increasing indices.
//!
//! In a closed chat, a publication under a public topic has a fourth frame, with the secret of that topic's pass. It is empty if there is none.
//! Subscribers without a key then get the publication only through the pass.

use thiserror::Error;

const VERSION: u8 = 1;
const LENGTH: usize = 10;

/// When the proxy forwards a publication.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Stamp {
    /// Always. Duplicates do no harm.
    Unordered,
    /// If its index is greater than every index forwarded before.
    Index(u64),
    /// If its epoch is greater than every epoch forwarded before.
    Epoch(u64),
}

/// A frame that is not a stamp.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum BadStamp {
    /// Not ten bytes.
    #[error("a stamp has {LENGTH} bytes, not {0}")]
    Length(usize),
    /// The version is unknown to this release.
    #[error("stamp of unknown version {0}")]
    Version(u8),
    /// The kind is unknown to this release.
    #[error("stamp of unknown kind {0}")]
    Kind(u8),
}

impl Stamp {
    /// Encodes the frame: version, kind, and the number in little endian.
    pub fn encode(self) -> Vec<u8> {
        let (kind, number) = match self {
            Self::Unordered => (0, 0),
            Self::Index(index) => (1, index),
            Self::Epoch(epoch) => (2, epoch),
        };
        let mut frame = Vec::with_capacity(LENGTH);
        frame.extend([VERSION, kind]);
        frame.extend(u64::to_le_bytes(number));
        frame
    }

    /// Decodes the frame.
    ///
    /// # Errors
    /// Returns an error if the frame is not a stamp, or is one of a later release.
    pub fn decode(frame: &[u8]) -> Result<Self, BadStamp> {
        let &[version, kind, ref number @ ..] = frame else { return Err(BadStamp::Length(frame.len())) };
        if version != VERSION {
            return Err(BadStamp::Version(version));
        }
        let number = <[u8; 8]>::try_from(number).map_err(|_| BadStamp::Length(frame.len()))?;
        match kind {
            0 => Ok(Self::Unordered),
            1 => Ok(Self::Index(u64::from_le_bytes(number))),
            2 => Ok(Self::Epoch(u64::from_le_bytes(number))),
            _ => Err(BadStamp::Kind(kind)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_encoding_is_stable() {
        assert_eq!(Stamp::Unordered.encode(), b"\x01\x00\0\0\0\0\0\0\0\0");
        assert_eq!(Stamp::Index(258).encode(), b"\x01\x01\x02\x01\0\0\0\0\0\0");
        assert_eq!(Stamp::Epoch(7).encode(), b"\x01\x02\x07\0\0\0\0\0\0\0");
    }

    #[test]
    fn stamps_survive_encoding_and_decoding() {
        for stamp in [Stamp::Unordered, Stamp::Index(0), Stamp::Index(u64::MAX), Stamp::Epoch(1 << 40)] {
            assert_eq!(Stamp::decode(&stamp.encode()), Ok(stamp));
        }
    }

    #[test]
    fn other_frames_are_not_stamps() {
        assert_eq!(Stamp::decode(b""), Err(BadStamp::Length(0)));
        assert_eq!(Stamp::decode(b"\x01\x01\x02"), Err(BadStamp::Length(3)));
        assert_eq!(Stamp::decode(b"\x01\x01\0\0\0\0\0\0\0\0\0"), Err(BadStamp::Length(11)));
        assert_eq!(Stamp::decode(b"\x02\x01\0\0\0\0\0\0\0\0"), Err(BadStamp::Version(2)));
        assert_eq!(Stamp::decode(b"\x01\x09\0\0\0\0\0\0\0\0"), Err(BadStamp::Kind(9)));
    }
}
