use super::Ticket;
use super::header::{BadEnvelope, Header, VERSION, split, with_body, without_body};

const DISPATCH: u8 = 1;
const WELCOME: u8 = 2;
/// The byte that marks [`Trust::Gateway`].
const GATEWAY: u8 = 1;

/// A message from a broker to a servidor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ToServidor {
    /// Answer this request of a client.
    Dispatch {
        /// What the broker adds to the request.
        dispatch: Dispatch,
        /// The client's request, untouched.
        payload: Vec<u8>,
    },
    /// The reply to a heartbeat. It shows that the link works in both directions.
    Welcome {
        /// The servidor's incarnation, from the heartbeat.
        incarnation: u64,
    },
}

/// What a broker adds to a client's request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Dispatch {
    /// The attempt that the answer refers to.
    pub ticket: Ticket,
    /// A random number, drawn when the broker started. Together with `counter` it identifies a request without an id of
    /// its own, and is the same for every attempt.
    pub incarnation: u64,
    /// The number of the request within that incarnation.
    pub counter: u64,
    /// The log index that the answer must reflect at least, or 0. It covers every answer on this client's connection.
    /// If the servidor also accepts writes, it covers the answers to all clients of the broker.
    pub seen: u64,
    /// The time left to answer, in milliseconds.
    pub deadline_ms: u32,
    /// Why the sender is trusted, if it is.
    pub trust: Trust,
}

/// Why a broker trusts the sender of a request.
///
/// Release 2ec15c8 does not tell the two reasons apart: its brokers send 1 for both, and its servidores trust everything but 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Trust {
    /// It is not trusted.
    None = 0,
    /// It has the key of an operator or a service.
    Key = 1,
    /// The broker is in mode `open`.
    OpenMode = 2,
    /// It is a gateway: not trusted either, but it may say whom a provider of single sign-on has identified. It is sent as
    /// [`Trust::None`] and one more byte, which release 2ec15c8 skips.
    Gateway,
}

impl ToServidor {
    /// Encodes the frames.
    pub fn encode(self) -> Vec<Vec<u8>> {
        let mut frames = Vec::with_capacity(2);
        self.append_to(&mut frames);
        frames
    }

    /// Appends the frames to the identity frame that a ROUTER needs first.
    pub fn append_to(self, frames: &mut Vec<Vec<u8>>) {
        match self {
            Self::Dispatch { dispatch, payload } => frames.extend([dispatch.header(), payload]),
            Self::Welcome { incarnation } => {
                let mut header = vec![VERSION, WELCOME];
                header.extend(incarnation.to_le_bytes());
                frames.push(header);
            }
        }
    }

    /// Decodes the frames from a broker.
    ///
    /// # Errors
    /// Returns an error if this release does not know such an envelope.
    pub fn decode(frames: impl IntoIterator<Item = Vec<u8>>) -> Result<Self, BadEnvelope> {
        let (header, body) = split(frames)?;
        let (kind, mut header) = Header::open(&header)?;
        match kind {
            DISPATCH => {
                Ok(Self::Dispatch { dispatch: Dispatch::read(&mut header)?, payload: with_body(body)? })
            }
            WELCOME => {
                without_body(body.as_ref())?;
                Ok(Self::Welcome { incarnation: header.u64()? })
            }
            _ => Err(BadEnvelope::Kind(kind)),
        }
    }
}

impl Dispatch {
    fn header(self) -> Vec<u8> {
        let mut header = Vec::with_capacity(40);
        header.extend([VERSION, DISPATCH]);
        header.extend(self.ticket.to_le_bytes());
        header.extend(self.incarnation.to_le_bytes());
        header.extend(self.counter.to_le_bytes());
        header.extend(self.seen.to_le_bytes());
        header.extend(self.deadline_ms.to_le_bytes());
        match self.trust {
            Trust::Gateway => header.extend([Trust::None as u8, GATEWAY]),
            trust => header.push(trust as u8),
        }
        header
    }

    fn read(header: &mut Header<'_>) -> Result<Self, BadEnvelope> {
        Ok(Self {
            ticket: header.u64()?,
            incarnation: header.u64()?,
            counter: header.u64()?,
            seen: header.u64()?,
            deadline_ms: header.u32()?,
            trust: match header.u8()? {
                0 if header.u8() == Ok(GATEWAY) => Trust::Gateway,
                0 => Trust::None,
                1 => Trust::Key,
                _ => Trust::OpenMode,
            },
        })
    }
}
