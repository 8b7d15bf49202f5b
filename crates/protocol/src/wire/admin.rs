//! Requests of operators on a servidor's port 5570: list the voters and the desired members, and change them.
//!
//! They have the same format as the requests of clients. Only this port answers them, so the clients of a broker cannot use them.
//!
//! Services and operators send requests straight to a servidor's port 5570. It answers `clock`, `election`, `status`, `features`,
//! `export`, `users`, `channels` and a channel's `history` from its own state, even while it serves no clients. `members`, `admit`,
//! `dismiss`, `session-key`, `finish-upgrade`, `promote` and the archiver's `log` are accepted only there.

use std::fmt;

use papo_replica::replica;
use serde::de::{Error as _, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use strum::{EnumString, IntoStaticStr, VariantArray};

use crate::clock::{Lamport, WallTime};
use crate::codec::FieldError;
use crate::log::{Index, Payload};
use crate::wire::limits::Limits;
pub use crate::wire::message::BadMessage;
use crate::wire::message::{self, Nothing, Opened};
use crate::wire::reply::Role;
use crate::wire::text;
use crate::{ForkStep, Outcome, Refusal};

/// A request from an operator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AdminRequest {
    /// List the voters and the desired members, and how far each one's log reaches.
    Members,
    /// Raise the cluster version, if this servidor coordinates and all servidores support a newer one. The reply is that of
    /// [`AdminRequest::Members`]: repeat the request until it shows the new version.
    FinishUpgrade,
    /// Make a change.
    Change {
        /// The id of the request, the same for every retry.
        request_id: String,
        /// The change.
        change: Change,
    },
}

/// A change that operators ask for.
#[derive(Clone, PartialEq, Eq, Hash)]
pub enum Change {
    /// Add this servidor to the desired members.
    Admit(String),
    /// Remove this servidor from the desired members.
    Dismiss(String),
    /// Sign sessions with this key, in hexadecimal. All existing sessions end.
    SessionKey(String),
    /// End the rehearsal of a restored chat.
    Promote,
}

/// The reply to an [`AdminRequest`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AdminReply {
    /// The voters and the desired members.
    Members(Box<Membership>),
    /// The change is committed, at this log index. From now on the coordinator works towards it.
    Agreed(Index),
    /// The change failed, or its outcome is unknown.
    Refused(Reason),
}

/// Why a change failed. On the wire it is `data.reason`.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, EnumString, IntoStaticStr, VariantArray,
)]
#[strum(serialize_all = "snake_case")]
pub enum Reason {
    /// No servidor can have that name.
    BadName,
    /// The cluster already has the maximum number of members.
    TooMany,
    /// The last member cannot be removed.
    Last,
    /// The request id was used for something else.
    IdReused,
    /// Some members run a release that does not know this change.
    NotYet,
    /// This servidor cannot serve at the moment. Another one may.
    Elsewhere,
    /// It certainly did not take effect; trying again may succeed.
    NotOrdered,
    /// It may have taken effect, or may still do so. A retry with the same request id can tell.
    Unknown,
    /// The request is invalid, or this release does not know the reason.
    Other,
}

/// The members as one servidor sees them.
///
/// On the wire this is a map with named keys. Unknown keys are ignored, and missing ones read as zero or empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Membership {
    /// Name of the servidor that answers.
    pub name: String,
    /// Its role in the cluster. The coordinator knows best how far the logs of the others reach.
    pub role: Role,
    /// Identity of the cluster, in hexadecimal; empty before its founding.
    pub cluster: String,
    /// Name of the coordinator; empty if it knows none.
    pub coordinator: String,
    /// The current epoch.
    pub epoch: u64,
    /// The cluster version, which decides how entries are applied.
    pub cluster_version: u64,
    /// Index up to which it knows the log to be committed.
    pub commit: u64,
    /// Index up to which it has applied the log. The desired members are those at this index, without later changes.
    pub applied: u64,
    /// The voters, the desired members, and all other servidores that were heard from, by name.
    #[serde(deserialize_with = "servidores")]
    pub servidores: Vec<MemberStatus>,
}

/// The most servidores that a reply may list. A cluster has at most 7 members and few other servidores. An empty entry
/// takes one byte on the wire and a hundred in memory, so without this limit a forged reply could use up the memory.
const MOST_SERVIDORES: usize = 128;

/// Reads the servidores one by one, so that memory is reserved for the servidores present, not for the number that the reply claims.
fn servidores<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<MemberStatus>, D::Error> {
    struct ServidorList;

    impl<'de> Visitor<'de> for ServidorList {
        type Value = Vec<MemberStatus>;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            write!(f, "at most {MOST_SERVIDORES} servidores")
        }

        fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Self::Value, A::Error> {
            let mut servidores = Vec::new();
            while let Some(servidor) = list.next_element()? {
                if servidores.len() == MOST_SERVIDORES {
                    return Err(A::Error::invalid_length(MOST_SERVIDORES + 1, &self));
                }
                servidores.push(servidor);
            }
            Ok(servidores)
        }
    }

    deserializer.deserialize_seq(ServidorList)
}

/// One servidor.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct MemberStatus {
    /// Its name.
    pub name: String,
    /// Whether it is a member now: it votes, and its disk counts. Changes in progress do not count yet.
    pub is_voter: bool,
    /// Whether it is a desired member.
    pub desired: bool,
    /// Whether it was heard from recently.
    pub alive: bool,
    /// Its rank in the Bully election; 0 if it is not a member.
    pub rank: u64,
    /// Identity of its disk, in hexadecimal; empty if unknown. For a member this is the disk that counts, otherwise the one it reported.
    pub disk: String,
    /// The last index of its log, as far as is known.
    pub index: u64,
    /// Its address, as `host:port`; empty if unknown.
    pub address: String,
    /// The newest cluster version that its build supports; 0 if unknown.
    #[serde(skip_serializing_if = "message::is_default")]
    pub supported_version: u32,
}

impl Membership {
    /// Returns the servidor with that name, if it is listed.
    pub fn servidor(&self, name: &str) -> Option<&MemberStatus> {
        self.servidores.iter().find(|servidor| servidor.name == name)
    }

    /// Returns the voters that are no longer desired.
    pub fn leaving(&self) -> impl Iterator<Item = &MemberStatus> {
        self.servidores.iter().filter(|servidor| servidor.is_voter && !servidor.desired)
    }

    /// Returns the desired members that are not voters yet.
    pub fn awaited(&self) -> impl Iterator<Item = &MemberStatus> {
        self.servidores.iter().filter(|servidor| servidor.desired && !servidor.is_voter)
    }
}

impl Change {
    fn value(&self) -> &str {
        match self {
            Self::Admit(value) | Self::Dismiss(value) | Self::SessionKey(value) => value,
            Self::Promote => "",
        }
    }

    const fn service(&self) -> &'static str {
        match self {
            Self::Admit(_) => "admit",
            Self::Dismiss(_) => "dismiss",
            Self::SessionKey(_) => "session-key",
            Self::Promote => "promote",
        }
    }
}

impl fmt::Debug for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {self}", self.service())
    }
}

/// Shows what the change applies to. A session key is secret, so it is not shown.
impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Admit(name) | Self::Dismiss(name) => f.write_str(name),
            Self::SessionKey(_) => f.write_str("the session key"),
            Self::Promote => f.write_str("the chat"),
        }
    }
}

impl From<Change> for Payload {
    fn from(change: Change) -> Self {
        match change {
            Change::Admit(name) => Self::AddDesiredMember { name },
            Change::Dismiss(name) => Self::RemoveDesiredMember { name },
            Change::SessionKey(key) => Self::SessionKey(key.into_bytes()),
            Change::Promote => Self::Fork(ForkStep::Promote),
        }
    }
}

impl AdminRequest {
    /// Returns the name of the requested service.
    pub const fn service(&self) -> &'static str {
        match self {
            Self::Members => "members",
            Self::FinishUpgrade => "finish-upgrade",
            Self::Change { change, .. } => change.service(),
        }
    }

    /// Encodes the request.
    pub fn encode(&self, now: WallTime, clock: Lamport) -> Vec<u8> {
        match self {
            Self::Members | Self::FinishUpgrade => message::write(self.service(), &Nothing {}, now, clock),
            Self::Change { request_id, change } => {
                let asked = ChangeFields { request_id: request_id.clone(), name: change.value().to_owned() };
                message::write(self.service(), &asked, now, clock)
            }
        }
    }

    /// Decodes a request, and the sender's Lamport clock.
    ///
    /// # Errors
    /// Returns what is wrong with the payload, or [`BadMessage::UnknownService`] if it is another kind of request.
    pub fn decode(payload: &[u8]) -> Result<(Self, Lamport), BadMessage> {
        let opened = Opened::open(payload, &Limits::SMALL)?;
        let change = |change: fn(String) -> Change| -> Result<Self, BadMessage> {
            let ChangeFields { request_id, name } = opened.read()?;
            if !text::is_request_id(&request_id) {
                return Err(FieldError::Range("request_id".to_owned()).into());
            }
            Ok(Self::Change { request_id, change: change(name) })
        };
        let request = match opened.service {
            "members" => Self::Members,
            "finish-upgrade" => Self::FinishUpgrade,
            "admit" => change(Change::Admit)?,
            "dismiss" => change(Change::Dismiss)?,
            "session-key" => change(Change::SessionKey)?,
            "promote" => change(|_| Change::Promote)?,
            _ => return opened.unknown(),
        };
        Ok((request, opened.stamps().clock))
    }
}

/// The fields of a request for a change.
#[derive(Serialize, Deserialize)]
struct ChangeFields {
    request_id: String,
    name: String,
}

/// The fields of the reply to it.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct ChangeReplyFields {
    status: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    index: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    description: Option<String>,
}

impl From<replica::Answer<Refusal>> for AdminReply {
    fn from(answer: replica::Answer<Refusal>) -> Self {
        use replica::Answer;
        Self::Refused(match answer {
            Answer::Written { outcome: Outcome::Done, index } => return Self::Agreed(index),
            Answer::Written { outcome: Outcome::Refused(refusal), .. } => match refusal {
                Refusal::BadServerName => Reason::BadName,
                Refusal::TooManyMembers => Reason::TooMany,
                Refusal::LastMember => Reason::Last,
                _ => Reason::Other,
            },
            Answer::IdReused => Reason::IdReused,
            Answer::UnsupportedByCluster => Reason::NotYet,
            Answer::NotServing => Reason::Elsewhere,
            Answer::TimedOut | Answer::Overloaded => Reason::NotOrdered,
            Answer::Unknown => Reason::Unknown,
            Answer::Readable | Answer::BeyondLog { .. } => Reason::Other,
        })
    }
}

impl AdminReply {
    /// Encodes the reply to a request for `service`.
    pub fn encode(&self, service: &'static str, time: WallTime, clock: Lamport) -> Vec<u8> {
        #[derive(Serialize)]
        struct Members<'a> {
            status: &'a str,
            #[serde(flatten)]
            membership: &'a Membership,
        }
        let word = |word: &str| Some(word.to_owned());
        let answered = match self {
            Self::Members(membership) => {
                return message::write(service, &Members { status: "OK", membership }, time, clock);
            }
            Self::Agreed(index) => ChangeReplyFields {
                status: "sucesso".to_owned(),
                index: Some(*index),
                ..ChangeReplyFields::default()
            },
            Self::Refused(reason) => ChangeReplyFields {
                status: "erro".to_owned(),
                reason: word(reason.into()),
                description: word(reason.description()),
                ..ChangeReplyFields::default()
            },
        };
        message::write(service, &answered, time, clock)
    }

    /// Decodes a reply.
    ///
    /// # Errors
    /// Returns an error if the payload is not a reply to an [`AdminRequest`].
    pub fn decode(payload: &[u8]) -> Result<Self, BadMessage> {
        let opened = Opened::open(payload, &Limits::REPLY)?;
        let answered: ChangeReplyFields = opened.read()?;
        if answered.status == "erro" {
            return Ok(Self::Refused(answered.reason.as_deref().map_or(Reason::Other, Reason::parse)));
        }
        match opened.service {
            "members" | "finish-upgrade" => Ok(Self::Members(opened.read()?)),
            "admit" | "dismiss" | "session-key" | "promote" => {
                let index = answered.index.ok_or_else(|| FieldError::Missing("index".to_owned()))?;
                Ok(Self::Agreed(index))
            }
            _ => opened.unknown(),
        }
    }
}

impl Reason {
    /// Returns the reason with that name, or [`Reason::Other`] if this release does not know it.
    pub fn parse(word: &str) -> Self {
        word.parse().unwrap_or(Self::Other)
    }

    /// Whether a retry with the same request id may succeed.
    pub const fn is_worth_a_retry(self) -> bool {
        matches!(self, Self::Elsewhere | Self::NotOrdered | Self::Unknown)
    }

    /// The explanation for operators.
    pub const fn description(self) -> &'static str {
        match self {
            Self::BadName => "No servidor can have that name: use 1 to 63 letters, digits, `-`, `_` or `.`.",
            Self::TooMany => "There are 7 members at most: dismiss one first.",
            Self::Last => "The last member cannot be dismissed: admit another one first.",
            Self::IdReused => "That request id was used for something else.",
            Self::NotYet => {
                "Not every servidor is of a release that can do this: upgrade all of them first. Stopped ones count, too."
            }
            Self::Elsewhere => "This servidor does not serve at the moment: ask another one.",
            Self::NotOrdered => "There is no majority at the moment. Nothing was changed; try again.",
            Self::Unknown => {
                "It is not known whether it was agreed. Repeat it with the same request id to know."
            }
            Self::Other => "It could not be done.",
        }
    }
}
