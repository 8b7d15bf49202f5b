//! Publications, as subscribers receive them: exactly two frames, `[topic, payload]`.

use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::clock::{Lamport, WallTime};
use crate::codec::{FieldError, Map, encode_named};
use crate::log::{Epoch, Index};
use crate::wire::limits::{self, Exceeded, Limits};
use crate::wire::message::{self, BadMessage, Stamps};
use crate::wire::record::{self, Flat};
use crate::wire::stamp::Stamp;
use crate::wire::topic::Topic;
use crate::{ConversationName, ConversationTopic, Delivery, Operation, Record, Signal};

/// One publication.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(clippy::large_enum_variant, reason = "most publications are records")]
pub enum Publication {
    /// A record of a channel or of a private conversation.
    ///
    /// A message is published on the topic of its channel or user. Everything else is published on the topic of tips,
    /// because clients of the old system treat every publication as a message. They do not know that topic.
    Happened {
        /// The topic on which it is published.
        topic: Topic,
        /// The record.
        record: Record,
        /// Index of the record before it in the same conversation, or 0.
        previous: Index,
    },
    /// The last index of a conversation, in case its publication was lost.
    Tip(Tip),
    /// A signal, on the topic of tips. It has no `index`, so clients of earlier releases drop it.
    Signal(ConversationTopic, Signal),
    /// There is a new coordinator.
    Coordinator(Announcement),
}

/// The last index of a topic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tip {
    /// The topic of the messages.
    pub of: ConversationTopic,
    /// Index of the last message.
    pub index: Index,
    /// The servidor's time.
    pub time: WallTime,
    /// The servidor's Lamport clock.
    pub clock: Lamport,
}

/// The announcement of a new coordinator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Announcement {
    /// Name of the servidor.
    pub coordinator: String,
    /// Its epoch; 0 in the old system, which has none.
    pub epoch: Epoch,
    /// When it first announced this epoch. Epochs are used again after older disks are put back; times are not.
    pub since: Option<WallTime>,
    /// Its time.
    pub time: WallTime,
    /// Its Lamport clock.
    pub clock: Lamport,
}

/// The frames are not a publication.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum BadPublication {
    /// The payload exceeds a limit, or is not MessagePack.
    #[error(transparent)]
    Exceeded(#[from] Exceeded),
    /// Papo does not publish on this topic.
    #[error("unknown topic")]
    Topic,
    /// The payload is MessagePack, but not the map expected on this topic.
    #[error("not the map expected on this topic")]
    NotAMap,
    /// A key is missing, or its value cannot be used.
    #[error(transparent)]
    Field(#[from] FieldError),
}

impl From<BadMessage> for BadPublication {
    fn from(error: BadMessage) -> Self {
        match error {
            BadMessage::Exceeded(error) => Self::Exceeded(error),
            BadMessage::Field(error) => Self::Field(error),
            BadMessage::NotAMap | BadMessage::UnknownService(_) => Self::NotAMap,
        }
    }
}

/// The keys of a tip.
#[derive(Serialize, Deserialize)]
struct TipKeys {
    index: u64,
}

/// The keys of an announcement.
#[derive(Serialize, Deserialize)]
struct AnnouncementKeys {
    coordinator: String,
    #[serde(default)]
    epoch: u64,
    #[serde(default, with = "message::time", skip_serializing_if = "Option::is_none")]
    since: Option<WallTime>,
}

impl Publication {
    /// Returns the publications for one delivery, each with its stamp for the proxy.
    ///
    /// Proxies of earlier releases forward each index only once, so the copy is stamped as unordered. Clients recognize it by its index.
    pub fn all_of(delivery: Delivery) -> Vec<(Self, Stamp)> {
        let Delivery { record, topic, previous, copy, aliases } = delivery;
        let kind = if record.operation.text().is_some() { Topic::Messages } else { Topic::Tips };
        let stamp = Stamp::Index(record.index);
        let copy = copy.map(|(topic, previous)| {
            (Self::Happened { topic: kind(topic), record: record.clone(), previous }, Stamp::Unordered)
        });
        let under_alias = |topic: ConversationTopic| {
            let mut record = record.clone();
            if let Operation::SendToChannel(message) = &mut record.operation {
                message.channel = topic.of.name().into();
            }
            (Self::Happened { topic: kind(topic), record, previous }, stamp)
        };
        let aliases: Vec<_> = aliases.into_iter().map(under_alias).collect();
        let first = (Self::Happened { topic: kind(topic), record, previous }, stamp);
        [first].into_iter().chain(copy).chain(aliases).collect()
    }

    /// Returns the topic on which it is published.
    pub fn topic(&self) -> Topic {
        match self {
            Self::Happened { topic, .. } => topic.clone(),
            Self::Tip(Tip { of, .. }) | Self::Signal(of, _) => Topic::Tips(of.clone()),
            Self::Coordinator(_) => Topic::Servers,
        }
    }

    /// Encodes the two frames: topic and payload.
    pub fn encode(&self) -> (Vec<u8>, Vec<u8>) {
        #[derive(Serialize)]
        struct Stamped {
            #[serde(flatten)]
            tip: TipKeys,
            #[serde(flatten)]
            stamps: Stamps,
        }
        let payload = match self {
            Self::Happened { record, previous, .. } => encode_named(&Flat::new(record, Some(*previous))),
            Self::Tip(Tip { index, time, clock, .. }) => {
                let (tip, stamps) = (TipKeys { index: *index }, Stamps::new(*time, *clock));
                encode_named(&Stamped { tip, stamps })
            }
            Self::Signal(_, signal) => encode_named(signal),
            Self::Coordinator(Announcement { coordinator, epoch, since, time, clock }) => {
                let keys =
                    AnnouncementKeys { coordinator: coordinator.clone(), epoch: *epoch, since: *since };
                message::write("election", &keys, *time, *clock)
            }
        };
        (self.topic().to_bytes(), payload)
    }

    /// Decodes a publication. `index` and `previous` are 0 if they are missing.
    ///
    /// # Errors
    /// Returns an error if the frames are not a publication.
    pub fn decode(topic: &[u8], payload: &[u8]) -> Result<Self, BadPublication> {
        let topic = Topic::parse(topic).ok_or(BadPublication::Topic)?;
        limits::check(payload, &Limits::SMALL)?;
        let map = Map::parse(payload).ok_or(BadPublication::NotAMap)?;
        match topic {
            Topic::Tips(topic) if map.get("service").is_none() => last_index(&map, topic),
            Topic::Tips(topic) if is_signal(&map) => Ok(Self::Signal(topic, map.read()?)),
            Topic::Messages(topic) => decode_record(&map, topic, Topic::Messages),
            Topic::Tips(topic) => decode_record(&map, topic, Topic::Tips),
            Topic::Servers => decode_announcement(payload),
        }
    }
}

/// Decodes a record of a conversation.
///
/// Messages of the old system name neither their service nor their channel or recipient, so these are taken from the
/// topic. An operation that only a later release knows becomes a tip, which says that something happened.
fn decode_record(
    map: &Map<'_>,
    topic: ConversationTopic,
    kind: fn(ConversationTopic) -> Topic,
) -> Result<Publication, BadPublication> {
    let (service, field, name) = match &topic.of {
        ConversationName::Channel(channel) => ("publish", "channel", channel),
        ConversationName::User(user) => ("message", "dst", user),
    };
    let mut named = map.clone();
    if map.get(field).is_none() {
        named.insert(field, name);
    }
    Ok(match record::read(&named, service)? {
        Some((record, previous)) => {
            Publication::Happened { topic: kind(topic), record, previous: previous.unwrap_or(0) }
        }
        None => last_index(map, topic)?,
    })
}

fn is_signal(map: &Map<'_>) -> bool {
    let service = map.get("service").and_then(|service| service.read::<&str>().ok());
    service.is_some_and(|service| Signal::WIRE_NAMES.contains(&service))
}

fn last_index(map: &Map<'_>, of: ConversationTopic) -> Result<Publication, BadPublication> {
    let (TipKeys { index }, stamps) = (map.read()?, map.read::<Stamps>()?);
    Ok(Publication::Tip(Tip { of, index, time: stamps.time(), clock: stamps.clock }))
}

fn decode_announcement(payload: &[u8]) -> Result<Publication, BadPublication> {
    let opened = message::Opened::open(payload, &Limits::SMALL)?;
    let (AnnouncementKeys { coordinator, epoch, since }, stamps) = (opened.read()?, opened.stamps());
    let (time, clock) = (stamps.time(), stamps.clock);
    Ok(Publication::Coordinator(Announcement { coordinator, epoch, since, time, clock }))
}
