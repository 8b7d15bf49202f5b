use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::{FileId, Operation};
use serde::Deserialize;
use serde::de::Error;
use serde_json::{Map, Value};

use crate::audit::act::Act;
use crate::audit::event::{RequestId, Topic};
use crate::audit::files::FileContent;

/// The history of one servidor, or a part of it, read to its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryDump {
    /// The servidor's name, or how the history was read.
    pub servidor: String,
    /// Which records it contains.
    pub scope: Scope,
    /// The dump starts after this index.
    pub after: u64,
    /// The dump is complete up to this index, inclusive.
    pub upto: u64,
    /// The records exactly as they were received, in the same order.
    pub records: Vec<Record>,
    /// The files that were read from the servidor. `None` if it has no such file.
    pub files: BTreeMap<FileId, Option<FileContent>>,
    /// The files without content that the servidor still lists, and calls lost.
    pub lost_files: BTreeSet<FileId>,
}

/// The records that a [`HistoryDump`] contains.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Scope {
    /// All records, as `export` returns them.
    Everything,
    /// Only the messages of these topics, as `history` returns them.
    Topics(Vec<Topic>),
}

/// One record of the history: an operation and its position in the log.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(try_from = "FlatRecord")]
pub struct Record {
    /// Its index.
    pub index: u64,
    /// The operation and its author.
    pub act: Act,
    /// Its time in RFC 3339, as the servidor wrote it.
    pub timestamp: String,
    /// Its Lamport clock.
    pub clock: u64,
    /// The id that its author gave the request, if any.
    pub request_id: Option<RequestId>,
    /// All other keys. They have no meaning here, but are compared between servidores.
    pub rest: Map<String, Value>,
}

/// A [`Record`] as it is encoded: one flat map that includes the operation's fields.
#[derive(Deserialize)]
struct FlatRecord {
    index: u64,
    service: String,
    #[serde(default)]
    timestamp: String,
    #[serde(default)]
    clock: u64,
    #[serde(default)]
    request_id: Option<RequestId>,
    #[serde(flatten)]
    rest: Map<String, Value>,
}

impl TryFrom<FlatRecord> for Record {
    type Error = serde_json::Error;

    fn try_from(told: FlatRecord) -> Result<Self, Self::Error> {
        let FlatRecord { index, service, timestamp, clock, request_id, mut rest } = told;
        let operation = Operation::read(&service, &rest)
            .map_err(Error::custom)?
            .ok_or_else(|| Self::Error::custom(format_args!("there is no operation {service:?}")))?;
        if let Value::Object(fields) = serde_json::to_value(operation.fields())? {
            rest.retain(|key, _| !fields.contains_key(key));
        }
        let author = rest.remove("src").or_else(|| rest.remove("user"));
        let author = author.map(serde_json::from_value).transpose()?.unwrap_or_default();
        Ok(Self { index, act: Act { author, operation }, timestamp, clock, request_id, rest })
    }
}

/// The digest of a servidor's state, as its `status` reports it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StateDigest {
    /// The servidor's name.
    pub servidor: String,
    /// The last index that it had applied.
    pub applied: u64,
    /// The digest, in hexadecimal.
    pub digest: String,
}

/// The data of one reply to `export`.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct ExportPage {
    /// The records, in log order.
    pub entries: Vec<Record>,
    /// The last index that this page covers. The next page starts after it.
    pub upto: u64,
    /// Whether more pages follow.
    pub more: bool,
}

// === impl HistoryDump ===

impl HistoryDump {
    /// Returns an empty dump of everything that `servidor` has after index `after`.
    pub fn everything(servidor: impl Into<String>, after: u64) -> Self {
        let (records, files) = Default::default();
        let lost_files = BTreeSet::new();
        Self {
            servidor: servidor.into(),
            scope: Scope::Everything,
            after,
            upto: after,
            records,
            files,
            lost_files,
        }
    }

    /// Returns an empty dump of the messages of `topics` after index `after`.
    pub fn of_topics(servidor: impl Into<String>, topics: Vec<Topic>, after: u64) -> Self {
        Self { scope: Scope::Topics(topics), ..Self::everything(servidor, after) }
    }

    /// Adds the next page. Returns the `after` of the next request, or `None` if the dump is complete.
    pub fn add(&mut self, page: ExportPage) -> Option<u64> {
        self.records.extend(page.entries);
        self.upto = self.upto.max(page.upto);
        page.more.then_some(self.upto)
    }

    /// Whether this dump would contain a record of `act` at `index`.
    pub fn covers(&self, act: &Act, index: u64) -> bool {
        index > self.after && index <= self.upto && self.would_hold(act)
    }

    /// Whether this dump contains every message of `topic` in its range.
    pub fn covers_topic(&self, topic: &Topic) -> bool {
        match &self.scope {
            Scope::Everything => true,
            Scope::Topics(topics) => topics.iter().any(|held| held.includes(topic)),
        }
    }

    fn would_hold(&self, act: &Act) -> bool {
        match &self.scope {
            Scope::Everything => true,
            Scope::Topics(topics) => topics.iter().any(|topic| act.is_in(topic)),
        }
    }
}

// === impl Record ===

impl Record {
    /// Describes the record for a sentence, such as `publish geral "olá" by ana at index 7`.
    pub fn describe(&self) -> String {
        format!("{} at index {}", self.act, self.index)
    }

    /// Whether both records are equal, apart from a text that is erased in one of them.
    pub(crate) fn agrees_with(&self, other: &Self) -> bool {
        let without_words =
            |record: &Self| Self { act: record.act.clone().without_words(), ..record.clone() };
        self == other
            || (self.act.is_erased() != other.act.is_erased() && without_words(self) == without_words(other))
    }
}
