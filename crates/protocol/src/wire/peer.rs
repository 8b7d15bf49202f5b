//! The old system's messages between servidores. A servidor still answers them on port 5570, besides Papo's own protocol.

use serde::{Deserialize, Serialize};

use crate::clock::{Lamport, WallTime};

use crate::wire::limits::Limits;
pub use crate::wire::message::BadMessage;
use crate::wire::message::{self, Nothing, Opened};

/// A request from another servidor, or from a tool.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum PeerRequest {
    /// Do you have a higher rank than mine, and could you coordinate?
    Election {
        /// The rank of the sender.
        rank: u64,
    },
    /// What is the time? (Cristian)
    Clock,
}

/// The reply to a [`PeerRequest`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum PeerReply {
    /// Yes: this servidor has a higher rank and can coordinate.
    Election,
    /// No: this servidor's rank is not higher, or it cannot coordinate.
    NoElection,
    /// The agreed time.
    Clock {
        /// Nanoseconds since the Unix epoch.
        time: WallTime,
    },
}

#[derive(Serialize, Deserialize)]
struct Rank {
    rank: u64,
}

/// The fields of a reply to [`PeerRequest::Election`]. Only `OK` means yes.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Election {
    #[serde(skip_serializing_if = "Option::is_none")]
    election: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    status: Option<String>,
}

#[derive(Serialize, Deserialize)]
struct Time {
    time: i64,
}

impl PeerRequest {
    /// Encodes the request.
    pub fn encode(self, now: WallTime, clock: Lamport) -> Vec<u8> {
        match self {
            Self::Election { rank } => message::write("election", &Rank { rank }, now, clock),
            Self::Clock => message::write("clock", &Nothing {}, now, clock),
        }
    }

    /// Decodes a request, and the sender's Lamport clock.
    ///
    /// # Errors
    /// Returns what is wrong with the payload.
    pub fn decode(payload: &[u8]) -> Result<(Self, Lamport), BadMessage> {
        let opened = Opened::open(payload, &Limits::SMALL)?;
        let request = match opened.service {
            "election" => Self::Election { rank: opened.read::<Rank>()?.rank },
            "clock" => Self::Clock,
            _ => return opened.unknown(),
        };
        Ok((request, opened.stamps().clock))
    }
}

impl PeerReply {
    /// Encodes the reply.
    pub fn encode(self, now: WallTime, clock: Lamport) -> Vec<u8> {
        let word = |word: &str| Some(word.to_owned());
        let election = match self {
            Self::Election => Election { election: word("OK"), status: None },
            Self::NoElection => Election { election: None, status: word("erro") },
            Self::Clock { time } => {
                return message::write("clock", &Time { time: time.as_nanos() }, now, clock);
            }
        };
        message::write("election", &election, now, clock)
    }

    /// Decodes a reply, and the sender's Lamport clock.
    ///
    /// # Errors
    /// Returns an error if the payload is not a reply to a [`PeerRequest`].
    pub fn decode(payload: &[u8]) -> Result<(Self, Lamport), BadMessage> {
        let opened = Opened::open(payload, &Limits::SMALL)?;
        let reply = match opened.service {
            "election" if opened.read::<Election>()?.election.as_deref() == Some("OK") => Self::Election,
            "election" => Self::NoElection,
            "clock" => Self::Clock { time: WallTime::from_nanos(opened.read::<Time>()?.time) },
            _ => return opened.unknown(),
        };
        Ok((reply, opened.stamps().clock))
    }
}
