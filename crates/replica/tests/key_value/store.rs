//! A key-value store as a state machine. Values are not empty.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hash};

use papo_replica::log::{Control, Header, Index, LogEntry};
use papo_replica::voters::ServerName;
use papo_replica::{
    Admitted, Applied, HistoryDigest, Outcome, RecordedOutcome, RequestKey, StateMachine, Summary, WriteInfo,
};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Put {
    id: RequestKey,
    key: String,
    value: String,
}

impl Put {
    pub(crate) fn new(id: RequestKey, key: &str, value: &str) -> Self {
        Self { id, key: key.to_owned(), value: value.to_owned() }
    }

    /// Unknown once the value is erased.
    fn content_hash(&self) -> Option<u64> {
        (!self.value.is_empty()).then(|| hash(self))
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Entry {
    Control(Header, Control),
    Put(Header, Put),
}

impl Entry {
    pub(crate) fn value(&self) -> Option<&str> {
        if let Self::Put(_, put) = self { Some(&put.value) } else { None }
    }
}

impl LogEntry for Entry {
    /// The entry whose value is erased.
    type Erasure = Index;

    fn from_control(header: Header, control: Control) -> Self {
        Self::Control(header, control)
    }

    fn control(&self) -> Option<Control> {
        if let Self::Control(_, control) = self { Some(control.clone()) } else { None }
    }

    fn header(&self) -> Header {
        let (Self::Control(header, _) | Self::Put(header, _)) = self;
        *header
    }

    fn approximate_size(&self) -> usize {
        256 + self.value().map_or(0, str::len)
    }

    fn fingerprint(&self) -> HistoryDigest {
        let put = if let Self::Put(_, put) = self { Some((put.id, &put.key)) } else { None };
        HistoryDigest(u128::from(hash((self.header().position(), put))).to_be_bytes())
    }

    fn erase(&mut self, _: Index) {
        if let Self::Put(_, put) = self {
            put.value.clear();
        }
    }
}

/// Its members and its version are those of the founding. A value that is replaced is erased from the log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Store {
    /// Each value, with the entry that holds it.
    pub(crate) values: BTreeMap<String, (Index, String)>,
    requests: BTreeMap<RequestKey, Index>,
    members: BTreeSet<ServerName>,
    version: u32,
    last_applied: Index,
    digest: u64,
}

impl StateMachine for Store {
    type Entry = Entry;
    type Write = Put;
    type Refusal = std::convert::Infallible;
    type ContentHash = Option<u64>;
    type Effect = ();
    type Publication = ();

    fn apply(&mut self, entry: &Entry) -> Applied<Self> {
        let index = entry.header().index;
        let (mut key, mut first, mut erasures) = (None, index, Vec::new());
        match entry {
            Entry::Put(_, put) => {
                (key, first) = (Some(put.id), *self.requests.entry(put.id).or_insert(index));
                if first == index {
                    let replaced = self.values.insert(put.key.clone(), (index, put.value.clone()));
                    erasures.extend(replaced.map(|(index, _)| index));
                }
            }
            Entry::Control(_, Control::Bootstrap(bootstrap)) => {
                self.members = bootstrap.voters.iter().map(|voter| voter.id.name.clone()).collect();
                self.version = bootstrap.cluster_version;
            }
            Entry::Control(..) => {}
        }
        self.last_applied = index;
        self.digest = hash((self.digest, entry.header().position(), key));
        Applied { key, recorded: done(first), erasures, effect: (), publication: None }
    }

    fn summary(&self) -> Summary<'_> {
        Summary {
            last_applied: self.last_applied,
            digest: HistoryDigest(u128::from(self.digest).to_be_bytes()),
            cluster_version: self.version,
            desired_members: &self.members,
        }
    }

    fn describe(put: &Put) -> WriteInfo {
        WriteInfo { size: 256 + put.value.len(), ..WriteInfo::default() }
    }

    fn admit(&self, put: &mut Put) -> Admitted<Self> {
        let recorded = self.requests.get(&put.id).copied().map(done);
        Admitted { key: put.id, content_hash: put.content_hash(), recorded }
    }

    fn make_entry(&mut self, header: Header, put: Put) -> Option<Entry> {
        Some(Entry::Put(header, put))
    }

    fn content_hash_of(&self, entry: &Entry) -> Option<u64> {
        if let Entry::Put(_, put) = entry { put.content_hash() } else { None }
    }

    fn may_match(one: Option<u64>, other: Option<u64>) -> bool {
        one.zip(other).is_none_or(|(one, other)| one == other)
    }
}

fn done<R>(index: Index) -> RecordedOutcome<R> {
    RecordedOutcome { index, outcome: Outcome::Done }
}

fn hash(value: impl Hash) -> u64 {
    BuildHasherDefault::<DefaultHasher>::default().hash_one(value)
}
