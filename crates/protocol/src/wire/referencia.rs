//! Messages between servidores and the referencia, on port 5560.

use serde::{Deserialize, Serialize};

use crate::clock::{Lamport, WallTime};

use crate::codec::FieldError;
use crate::wire::limits::{Limits, NAME_BYTES};
pub use crate::wire::message::BadMessage;
use crate::wire::message::{self, Nothing, Opened};

/// Longest address in the list, in bytes: a host name of 253 bytes, and a port.
const ADDRESS_BYTES: usize = 264;

/// A request from a servidor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReferenciaRequest {
    /// Which rank is mine?
    Rank {
        /// Name of the servidor.
        user: String,
        /// Its address for other servidores, as `host:port`.
        p2p_address: String,
        /// The rank that the servidor already has. This restores the ranks of a referencia that lost its memory.
        rank: Option<u64>,
    },
    /// I am alive.
    Heartbeat {
        /// Name of the servidor.
        user: String,
    },
    /// Who is alive?
    List,
}

/// A reply from the referencia.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReferenciaReply {
    /// The rank of the servidor, which never changes.
    Rank(u64),
    /// The heartbeat was noted.
    Heartbeat,
    /// The servidores that are alive.
    List(Vec<Listed>),
    /// The request was refused, and had no effect.
    Refused {
        /// The requested service; `erro` if there is no such service.
        service: String,
        /// Whether the heartbeat came from a servidor that the referencia does not know. The servidor should then ask for its rank again.
        unknown_servidor: bool,
        /// Why, in Portuguese.
        description: String,
    },
}

/// A servidor that is alive.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Listed {
    /// Its name.
    pub name: String,
    /// Its rank.
    pub rank: u64,
    /// Its address for other servidores, as `host:port`.
    pub address: String,
}

#[derive(Serialize, Deserialize)]
struct RequestFields {
    user: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    p2p_address: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    rank: Option<u64>,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct ReplyFields {
    #[serde(skip_serializing_if = "Option::is_none")]
    status: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    rank: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    list: Option<Vec<Listed>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    description: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    unknown: Option<bool>,
}

impl ReferenciaRequest {
    /// Encodes the request.
    pub fn encode(&self, time: WallTime, clock: Lamport) -> Vec<u8> {
        match self.clone() {
            Self::Rank { user, p2p_address, rank } => {
                let asked = RequestFields { user, p2p_address: Some(p2p_address), rank };
                message::write("rank", &asked, time, clock)
            }
            Self::Heartbeat { user } => message::write(
                "heartbeat",
                &RequestFields { user, p2p_address: None, rank: None },
                time,
                clock,
            ),
            Self::List => message::write("list", &Nothing {}, time, clock),
        }
    }

    /// Decodes a servidor's request, and its Lamport clock.
    ///
    /// # Errors
    /// Returns what is wrong with the payload. [`BadMessage::encode_refusal`] encodes the reply to it.
    pub fn decode(payload: &[u8]) -> Result<(Self, Lamport), BadMessage> {
        let opened = Opened::open(payload, &Limits::SMALL)?;
        let request = match opened.service {
            "rank" => {
                let RequestFields { user, p2p_address, rank } = opened.read()?;
                let address = p2p_address.ok_or_else(|| FieldError::Missing("p2p_address".to_owned()))?;
                Self::Rank {
                    user: bounded(user, "user", NAME_BYTES)?,
                    p2p_address: bounded(address, "p2p_address", ADDRESS_BYTES)?,
                    rank,
                }
            }
            "heartbeat" => {
                Self::Heartbeat { user: bounded(opened.read::<RequestFields>()?.user, "user", NAME_BYTES)? }
            }
            "list" => Self::List,
            _ => return opened.unknown(),
        };
        Ok((request, opened.stamps().clock))
    }
}

fn bounded(text: String, key: &str, most: usize) -> Result<String, FieldError> {
    let fits = (1..=most).contains(&text.len()) && !text.chars().any(char::is_control);
    if fits { Ok(text) } else { Err(FieldError::Range(key.to_owned())) }
}

impl ReferenciaReply {
    /// Encodes the reply.
    pub fn encode(&self, time: WallTime, clock: Lamport) -> Vec<u8> {
        let word = |word: &str| Some(word.to_owned());
        let (service, answered) = match self.clone() {
            Self::Rank(rank) => ("rank", ReplyFields { rank: Some(rank), ..ReplyFields::default() }),
            Self::Heartbeat => ("heartbeat", ReplyFields { status: word("OK"), ..ReplyFields::default() }),
            Self::List(list) => ("list", ReplyFields { list: Some(list), ..ReplyFields::default() }),
            Self::Refused { service, unknown_servidor, description } => {
                let refused = ReplyFields {
                    status: word("erro"),
                    message: Some(description.clone()),
                    description: Some(description),
                    unknown: Some(unknown_servidor),
                    ..ReplyFields::default()
                };
                return message::write(&service, &refused, time, clock);
            }
        };
        message::write(service, &answered, time, clock)
    }

    /// Decodes the referencia's reply, and its Lamport clock.
    ///
    /// # Errors
    /// Returns an error if the payload is not a reply from a referencia.
    pub fn decode(payload: &[u8]) -> Result<(Self, Lamport), BadMessage> {
        let opened = Opened::open(payload, &Limits::SMALL)?;
        let answered: ReplyFields = opened.read()?;
        let missing = |key: &str| FieldError::Missing(key.to_owned());
        let reply = match opened.service {
            service if answered.status.as_deref() == Some("erro") => Self::Refused {
                service: service.to_owned(),
                unknown_servidor: answered.unknown.unwrap_or(false),
                description: answered.description.unwrap_or_default(),
            },
            "rank" => Self::Rank(answered.rank.ok_or_else(|| missing("rank"))?),
            "heartbeat" => Self::Heartbeat,
            "list" => Self::List(answered.list.ok_or_else(|| missing("list"))?),
            _ => return opened.unknown(),
        };
        Ok((reply, opened.stamps().clock))
    }
}
