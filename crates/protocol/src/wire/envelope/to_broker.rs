pub use crate::Availability as State;

use super::Ticket;
use super::header::{BadEnvelope, Header, VERSION, split, with_body, without_body};
use crate::wire::limits::NAME_BYTES;

const HEARTBEAT: u8 = 1;
const ANSWER: u8 = 2;
const ELSEWHERE: u8 = 3;

/// A message from a servidor to a broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ToBroker {
    /// A heartbeat. It is sent every 100 ms, and immediately when the state changes.
    Heartbeat(ServidorHeartbeat),
    /// The answer to a request.
    Answer {
        /// The attempt that is answered.
        ticket: Ticket,
        /// The log index that the reply reflects.
        index: u64,
        /// The reply for the client.
        payload: Vec<u8>,
    },
    /// This servidor cannot answer: try another one, with the same id.
    Elsewhere {
        /// The attempt that this servidor gives up.
        ticket: Ticket,
        /// Whether the request may have been ordered.
        ordered: Ordered,
    },
}

/// The state of a servidor.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ServidorHeartbeat {
    /// Whether it accepts requests.
    pub state: State,
    /// Whether it is the coordinator. Writes sent to it need not be forwarded.
    pub coordinates: bool,
    /// A random number, drawn when its process started.
    pub incarnation: u64,
    /// The index up to which it has applied the log.
    pub index: u64,
    /// Its name, as configured.
    pub name: String,
}

/// All states. The position of a state is its byte on the wire.
const STATES: [State; 4] = [State::Serving, State::Draining, State::Unavailable, State::ReadOnly];

/// Whether a request that a servidor gives up may have been ordered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Ordered {
    /// No. This servidor did not forward it to any coordinator.
    No,
    /// Possibly. It may still take effect.
    Unknown,
}

impl ToBroker {
    /// Encodes the frames.
    pub fn encode(self) -> Vec<Vec<u8>> {
        match self {
            Self::Heartbeat(heartbeat) => {
                let header = heartbeat.header();
                vec![header, heartbeat.name.into_bytes()]
            }
            Self::Answer { ticket, index, payload } => {
                let mut header = Vec::with_capacity(18);
                header.extend([VERSION, ANSWER]);
                header.extend(ticket.to_le_bytes());
                header.extend(index.to_le_bytes());
                vec![header, payload]
            }
            Self::Elsewhere { ticket, ordered } => {
                let mut header = Vec::with_capacity(11);
                header.extend([VERSION, ELSEWHERE]);
                header.extend(ticket.to_le_bytes());
                header.push(ordered.to_byte());
                vec![header]
            }
        }
    }

    /// Decodes the frames from a servidor, without its identity frame.
    ///
    /// # Errors
    /// Returns an error if this release does not know such an envelope.
    pub fn decode(frames: impl IntoIterator<Item = Vec<u8>>) -> Result<Self, BadEnvelope> {
        let (header, body) = split(frames)?;
        let (kind, mut header) = Header::open(&header)?;
        match kind {
            HEARTBEAT => Ok(Self::Heartbeat(ServidorHeartbeat::read(&mut header, with_body(body)?)?)),
            ANSWER => {
                Ok(Self::Answer { ticket: header.u64()?, index: header.u64()?, payload: with_body(body)? })
            }
            ELSEWHERE => {
                without_body(body.as_ref())?;
                Ok(Self::Elsewhere { ticket: header.u64()?, ordered: Ordered::from_byte(header.u8()?)? })
            }
            _ => Err(BadEnvelope::Kind(kind)),
        }
    }
}

impl ServidorHeartbeat {
    fn header(&self) -> Vec<u8> {
        let state = STATES.iter().position(|state| *state == self.state).expect("all are listed") as u8;
        let mut header = Vec::with_capacity(20);
        header.extend([VERSION, HEARTBEAT, state, u8::from(self.coordinates)]);
        header.extend(self.incarnation.to_le_bytes());
        header.extend(self.index.to_le_bytes());
        header
    }

    fn read(header: &mut Header<'_>, name: Vec<u8>) -> Result<Self, BadEnvelope> {
        if name.is_empty() || name.len() > NAME_BYTES {
            return Err(BadEnvelope::Field("name"));
        }
        Ok(Self {
            state: *STATES.get(usize::from(header.u8()?)).ok_or(BadEnvelope::Field("state"))?,
            coordinates: match header.u8()? {
                0 => false,
                1 => true,
                _ => return Err(BadEnvelope::Field("coordinates")),
            },
            incarnation: header.u64()?,
            index: header.u64()?,
            name: String::from_utf8(name).map_err(|_| BadEnvelope::Field("name"))?,
        })
    }
}

impl Ordered {
    const fn to_byte(self) -> u8 {
        match self {
            Self::No => 0,
            Self::Unknown => 1,
        }
    }

    fn from_byte(byte: u8) -> Result<Self, BadEnvelope> {
        match byte {
            0 => Ok(Self::No),
            1 => Ok(Self::Unknown),
            _ => Err(BadEnvelope::Field("ordered")),
        }
    }
}
