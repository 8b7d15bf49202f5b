//! The lines of a backup.
//!
//! Readers of the first format expect one login a user, a text in every message, and no references. Records that they
//! cannot use travel under the key `also` of another line, which they ignore.
//!
//! A line has at most 32 MiB. Deleted channels, replaced read markers, the positions, interactions and views of bots, and the names and
//! pictures of removed emoji are left out.

use std::collections::{BTreeMap, HashSet};
use std::io;

use papo_protocol::log::Index;
use papo_protocol::operation::{Fields, Login, SetSubject};
use papo_protocol::wire::timestamp;
use papo_protocol::{Operation, Provenance, Record};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{CHANNELS, MESSAGES, OTHERS, REST, USERS};

/// The newest format. Backups without a number have the first.
pub(crate) const FORMAT: u32 = 2;
/// The key of the records that a line carries besides its own. They come before it in the log.
pub(crate) const ALSO: &str = "also";
/// A line carries no more once it has this much. Parsed, it takes about twenty times the memory.
const MAX_CARRIED_BYTES: usize = 256 << 10;

/// The line after the last record. Without it, an incomplete one would look complete.
#[derive(Serialize, Deserialize, Clone, PartialEq, Eq, Debug)]
pub struct End {
    /// All records up to this index are in the backup.
    pub end: Index,
    pub(crate) format: Option<u32>,
    /// How many records the backup has.
    pub records: Option<u64>,
    pub(crate) checksum: Option<String>,
    /// Present if files follow: their size, without thumbnails and profile pictures.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub file_bytes: Option<u64>,
}

/// Covers the values of records and not their bytes, so that other line ends or another encoding do no harm.
#[derive(Default)]
pub(crate) struct Checksum {
    hasher: blake3::Hasher,
    pub(crate) records: u64,
}

impl Checksum {
    /// Returns the length of the record as JSON.
    pub(crate) fn add(&mut self, mut record: Value) -> usize {
        record.sort_all_objects();
        let json = serde_json::to_vec(&record).expect("it is plain data");
        self.hasher.update(&json);
        self.records += 1;
        json.len()
    }

    /// It covers [`End::file_bytes`] too, without which nobody would miss the files.
    pub(crate) fn to_hex(&self, file_bytes: Option<u64>) -> String {
        let mut hasher = self.hasher.clone();
        if let Some(bytes) = file_bytes {
            hasher.update(&bytes.to_le_bytes());
        }
        hasher.finalize().to_hex()[..32].to_owned()
    }
}

/// Where the lines of a backup go.
pub trait Sink {
    /// Whether all lines go to one stream, and not to their files.
    const IS_STREAM: bool;

    /// Writes one line of that file.
    fn line(&mut self, file: &'static str, line: &impl Serialize) -> io::Result<()>;
}

/// A record as a flat JSON object.
#[derive(Serialize)]
struct Line<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    service: Option<&'static str>,
    #[serde(flatten)]
    author: Option<BTreeMap<&'static str, &'a str>>,
    #[serde(flatten)]
    fields: Fields<'a>,
    /// Earlier releases take a group for a private channel. Without its line they would make a public one.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    private: bool,
    timestamp: String,
    clock: u64,
    index: Index,
    #[serde(skip_serializing_if = "Option::is_none")]
    request_id: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    provenance: Option<&'a Provenance>,
}

#[derive(Serialize)]
struct Carrier<T> {
    #[serde(flatten)]
    line: T,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    also: Vec<Value>,
}

/// Turns records into lines.
pub(crate) struct Writer<'a, S> {
    sink: &'a mut S,
    /// The users seen so far.
    listed: HashSet<String>,
    carried: Vec<Value>,
    carried_bytes: usize,
    checksum: Checksum,
}

impl<'a, S: Sink> Writer<'a, S> {
    pub(crate) fn new(sink: &'a mut S) -> Self {
        Self {
            sink,
            listed: HashSet::new(),
            carried: Vec::new(),
            carried_bytes: 0,
            checksum: Checksum::default(),
        }
    }

    pub(crate) fn write(&mut self, record: &Record, provenance: Option<&Provenance>) -> io::Result<()> {
        if record.operation.is_blank() {
            return Ok(());
        }
        let (operation, file) = (&record.operation, self.file_of(record));
        let service = match (file, operation) {
            // A later login has replaced the password, with an invitation.
            (Some(OTHERS), Operation::Login(_)) => Some("password"),
            // The old system's files and keys already identify these.
            (Some(USERS | CHANNELS | MESSAGES), _) if !S::IS_STREAM => None,
            (_, Operation::CreateGroup(_)) => Some("channel"),
            _ => Some(operation.wire_name()),
        };
        let author = Some(record.from.as_str()).filter(|author| !author.is_empty());
        let line = Line {
            service,
            author: author.map(|author| BTreeMap::from([(operation.facts().author_key, author)])),
            fields: operation.fields(),
            private: matches!(operation, Operation::CreateGroup(_)),
            timestamp: timestamp::format(record.time),
            clock: record.clock.get(),
            index: record.index,
            request_id: record.request_id.as_deref(),
            provenance,
        };
        let value = serde_json::to_value(&line)?;
        let Some(file) = file else {
            self.carried_bytes += self.checksum.add(value.clone());
            self.carried.push(value);
            return if self.carried_bytes < MAX_CARRIED_BYTES { Ok(()) } else { self.carry(REST, ()) };
        };
        self.checksum.add(value);
        if S::IS_STREAM { self.carry(file, line) } else { self.sink.line(file, &line) }
    }

    /// Writes the line that ends the records, and returns it.
    pub(crate) fn finish(mut self, end: Index, file_bytes: Option<u64>) -> io::Result<End> {
        let (records, checksum) = (Some(self.checksum.records), Some(self.checksum.to_hex(file_bytes)));
        let end = End { end, format: Some(FORMAT), records, checksum, file_bytes };
        self.carry(REST, &end)?;
        Ok(end)
    }

    fn carry(&mut self, file: &'static str, line: impl Serialize) -> io::Result<()> {
        self.carried_bytes = 0;
        self.sink.line(file, &Carrier { line, also: std::mem::take(&mut self.carried) })
    }

    /// The file in which the record has a line of its own, if any.
    fn file_of(&mut self, record: &Record) -> Option<&'static str> {
        match &record.operation {
            Operation::Login(_) if self.listed.insert(record.from.clone()) => Some(USERS),
            Operation::Login(Login { hash, .. }) => hash.as_ref()?.as_str().map(|_| OTHERS),
            Operation::CreateChannel(_) | Operation::CreateGroup(_) => Some(CHANNELS),
            operation if operation.since_version() > 1 => None,
            Operation::DeleteAccount(_)
            | Operation::DeleteMessage(_)
            | Operation::SetSubject(SetSubject { subject: None, .. }) => None,
            operation => operation.text().map_or(Some(OTHERS), |text| text.as_str().map(|_| MESSAGES)),
        }
    }
}
