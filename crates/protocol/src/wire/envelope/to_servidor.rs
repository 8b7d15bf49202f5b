use super::Ticket;
use super::header::{BadEnvelope, Header, VERSION, split, with_body, without_body};

const DISPATCH: u8 = 1;
const WELCOME: u8 = 2;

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
    /// What the broker knows of the sender.
    pub trust: Trust,
}

/// What a broker knows of the sender of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Trust {
    /// It has a client's key, and the broker is in mode `strict`.
    None,
    /// It has the key of an operator or a service.
    Key,
    /// The broker is in mode `open`.
    OpenMode,
    /// It is a gateway: not trusted either, but it may say whom a provider of single sign-on has identified.
    Gateway {
        /// Whether the broker's mode lets in clients without a key, unless it leaves that to the chat.
        keyless: Option<bool>,
    },
    /// It has a client's key, and the broker leaves the mode to the chat.
    ClientKey,
    /// It has no key, and the broker leaves the mode to the chat.
    NoKey,
}

impl Trust {
    /// Its bytes end the header. A servidor that reads fewer of them takes the last two variants for [`Trust::OpenMode`].
    const fn bytes(self) -> &'static [u8] {
        match self {
            Self::None => &[0],
            Self::Gateway { keyless: None } => &[0, 1],
            Self::Gateway { keyless: Some(true) } => &[0, 1, 1],
            Self::Gateway { keyless: Some(false) } => &[0, 1, 2],
            Self::Key => &[1],
            Self::OpenMode => &[2],
            Self::ClientKey => &[2, 1],
            Self::NoKey => &[2, 2],
        }
    }

    fn read(header: &mut Header<'_>) -> Result<Self, BadEnvelope> {
        Ok(match (header.u8()?, header.u8(), header.u8()) {
            (0, Ok(1), Ok(1)) => Self::Gateway { keyless: Some(true) },
            (0, Ok(1), Ok(2)) => Self::Gateway { keyless: Some(false) },
            (0, Ok(1), _) => Self::Gateway { keyless: None },
            (0, ..) => Self::None,
            (1, ..) => Self::Key,
            (_, Ok(1), _) => Self::ClientKey,
            (_, Ok(2), _) => Self::NoKey,
            _ => Self::OpenMode,
        })
    }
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
        header.extend(self.trust.bytes());
        header
    }

    fn read(header: &mut Header<'_>) -> Result<Self, BadEnvelope> {
        Ok(Self {
            ticket: header.u64()?,
            incarnation: header.u64()?,
            counter: header.u64()?,
            seen: header.u64()?,
            deadline_ms: header.u32()?,
            trust: Trust::read(header)?,
        })
    }
}
