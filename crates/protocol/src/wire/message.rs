//! Messages of clients: MessagePack maps of the shape `{"service": ..., "data": {..., "timestamp": ..., "clock": ...}}`.

pub(crate) use crate::clock::timestamp::optional as time;
use serde::{Deserialize, Deserializer, Serialize};
use thiserror::Error;

use crate::clock::{Lamport, WallTime};
use crate::codec::{FieldError, Map, Value, encode_named};
use crate::wire::limits::{self, Exceeded, Limits};

/// A message that cannot be read. It had no effect.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum BadMessage {
    /// The message exceeds a limit, or is not MessagePack.
    #[error(transparent)]
    Exceeded(#[from] Exceeded),
    /// The message is MessagePack, but not a map.
    #[error("not a map")]
    NotAMap,
    /// There is no such service. The name is cut to 64 characters.
    #[error("unknown service {0:?}")]
    UnknownService(String),
    /// A key is missing, or its value cannot be used.
    #[error(transparent)]
    Field(#[from] FieldError),
}

impl BadMessage {
    /// A label for metrics, out of a small fixed set.
    pub const fn reason(&self) -> &'static str {
        match self {
            Self::Exceeded(Exceeded::Bytes(_)) => "too_large",
            Self::Exceeded(Exceeded::Depth) => "too_deep",
            Self::Exceeded(Exceeded::Items) => "too_many_items",
            Self::Exceeded(Exceeded::Malformed(_)) => "not_msgpack",
            Self::NotAMap => "not_a_map",
            Self::UnknownService(_) => "unknown_service",
            Self::Field(FieldError::Missing(_)) => "missing_field",
            Self::Field(FieldError::Type(_)) => "wrong_type",
            Self::Field(FieldError::NotUtf8(_)) => "not_utf8",
            Self::Field(FieldError::Range(_)) => "out_of_range",
        }
    }

    /// The error message for users, in Portuguese.
    pub fn description(&self) -> String {
        match self {
            Self::Exceeded(Exceeded::Bytes(_)) => {
                format!("O pedido é grande demais: o máximo é {} bytes.", limits::REQUEST_BYTES)
            }
            Self::Exceeded(Exceeded::Depth) => "O pedido tem níveis demais.".to_owned(),
            Self::Exceeded(Exceeded::Items) => "O pedido tem itens demais.".to_owned(),
            Self::Exceeded(Exceeded::Malformed(_)) => "O pedido não é MessagePack válido.".to_owned(),
            Self::NotAMap => "O pedido deve ser um mapa com `service` e `data`.".to_owned(),
            Self::UnknownService(_) => "Serviço não encontrado".to_owned(),
            Self::Field(FieldError::Missing(field)) => format!("Falta o campo `{field}`."),
            Self::Field(FieldError::Type(field)) => format!("O campo `{field}` é de um tipo errado."),
            Self::Field(FieldError::NotUtf8(field)) => format!("O campo `{field}` não é UTF-8."),
            Self::Field(FieldError::Range(field)) => format!("O campo `{field}` está fora do intervalo."),
        }
    }

    /// Encodes the reply that refuses the message.
    pub fn encode_refusal(&self, time: WallTime, clock: Lamport) -> Vec<u8> {
        #[derive(Serialize)]
        struct Refusal<'a> {
            status: &'a str,
            description: &'a str,
            message: &'a str,
        }
        let text = &self.description();
        write("erro", &Refusal { status: "erro", description: text, message: text }, time, clock)
    }
}

/// A message whose outer map has been read: its service, and its `data`.
#[derive(Clone, Debug)]
pub(crate) struct Opened<'a> {
    pub(crate) service: &'a str,
    /// An error is reported only when a field is read, so that the reply can name the service.
    data: Result<Map<'a>, FieldError>,
}

impl<'a> Opened<'a> {
    /// Reads the outer map of a payload, after checking it against `limits`.
    pub(crate) fn open(payload: &'a [u8], limits: &Limits) -> Result<Self, BadMessage> {
        #[derive(Deserialize)]
        struct Named<'a> {
            service: &'a str,
        }
        limits::check(payload, limits)?;
        let message = Map::parse(payload).ok_or(BadMessage::NotAMap)?;
        let Named { service } = message.read()?;
        // Some clients leave out `data` for services without fields.
        let data = message.get("data").map_or_else(|| Ok(Map::default()), Value::map);
        Ok(Self { service, data: data.map_err(|_| FieldError::Type("data".to_owned())) })
    }

    /// Returns the fields of `data`.
    pub(crate) fn data(&self) -> Result<&Map<'a>, FieldError> {
        self.data.as_ref().map_err(Clone::clone)
    }

    /// Returns [`BadMessage::UnknownService`] for this message's service.
    pub(crate) fn unknown<T>(&self) -> Result<T, BadMessage> {
        Err(BadMessage::UnknownService(self.service.chars().take(64).collect()))
    }

    /// Reads the fields of `data` that `T` has.
    pub(crate) fn read<T: Deserialize<'a>>(&self) -> Result<T, FieldError> {
        self.data()?.read()
    }

    /// The sender's time and Lamport clock.
    pub(crate) fn stamps(&self) -> Stamps {
        self.read().unwrap_or_default()
    }
}

/// The sender's time and Lamport clock, which are part of every message. They are merged, never relied on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Stamps {
    #[serde(with = "time")]
    pub(crate) timestamp: Option<WallTime>,
    #[serde(deserialize_with = "clock")]
    pub(crate) clock: Lamport,
}

impl Stamps {
    pub(crate) const fn new(time: WallTime, clock: Lamport) -> Self {
        Self { timestamp: Some(time), clock }
    }

    /// The time, or the Unix epoch if none was sent.
    pub(crate) fn time(self) -> WallTime {
        self.timestamp.unwrap_or(WallTime::UNIX_EPOCH)
    }
}

/// Encodes a message of `service` with the fields of `data`, the time and the clock.
pub(crate) fn write(service: &str, data: &impl Serialize, time: WallTime, clock: Lamport) -> Vec<u8> {
    #[derive(Serialize)]
    struct Message<'a, T> {
        service: &'a str,
        data: Stamped<'a, T>,
    }
    #[derive(Serialize)]
    struct Stamped<'a, T> {
        #[serde(flatten)]
        data: &'a T,
        #[serde(flatten)]
        stamps: Stamps,
    }
    encode_named(&Message { service, data: Stamped { data, stamps: Stamps::new(time, clock) } })
}

/// For messages without fields of their own.
#[derive(Serialize)]
pub(crate) struct Nothing {}

/// Reads the sender's Lamport clock. An invalid clock counts as not sent.
pub(crate) fn clock<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Lamport, D::Error> {
    let clock = u64::deserialize(deserializer).ok().filter(|clock| *clock < Lamport::LIMIT);
    Ok(Lamport::new(clock.unwrap_or(0)))
}

/// Whether a key can be left out, since a missing one reads as this value.
pub(crate) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}
