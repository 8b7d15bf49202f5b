//! Compares the files in the ledgers with what the servidores give for them.

use std::collections::BTreeMap;
use std::fmt;

use papo_protocol::FileId;
use serde::{Deserialize, Serialize};

use crate::audit::checks::{Promise, Violation};
use crate::audit::event::Event;
use crate::audit::history::HistoryDump;
use crate::audit::ledger::Ledger;
use crate::evidence::FileCounts;

/// The size and the hash of a file's bytes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileContent {
    /// The number of bytes.
    pub size: u64,
    /// Their BLAKE3 hash, in hexadecimal.
    pub hash: String,
}

impl FileContent {
    /// Returns the size and the hash of these bytes.
    pub fn of(bytes: &[u8]) -> Self {
        Self { size: bytes.len() as u64, hash: blake3::hash(bytes).to_string() }
    }
}

impl fmt::Display for FileContent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} bytes with the hash {}", self.size, self.hash)
    }
}

/// What happened to a confirmed file, from best to worst. If several apply, the worst counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Fate {
    Kept,
    Erased,
    Unchecked,
    NotErased,
    Altered,
    Lost,
}

/// What the ledgers say about a confirmed file.
struct File<'a> {
    sent: &'a FileContent,
    erasure: Erasure,
    fate: Fate,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Erasure {
    NotRequested,
    /// The outcome is unknown, so the file may be there or not.
    Requested,
    /// It was acknowledged at this index.
    Done(u64),
}

/// The result of the comparison.
#[derive(Default)]
pub(crate) struct FileAudit {
    pub(crate) counts: FileCounts,
    pub(crate) violations: Vec<Violation>,
}

impl FileAudit {
    pub(crate) fn of(ledgers: &[Ledger], histories: &[HistoryDump]) -> Self {
        let mut audit = Self::default();
        for ledger in ledgers {
            for (id, mut file) in audit.replay(ledger) {
                if histories.is_empty() {
                    file.fate = file.fate.max(Fate::Unchecked);
                }
                for history in histories {
                    let is_behind = matches!(file.erasure, Erasure::Done(index) if index > history.upto);
                    match history.files.get(&id).filter(|_| !is_behind) {
                        Some(found) => audit.compare(id, &mut file, &history.servidor, found.as_ref()),
                        None => file.fate = file.fate.max(Fate::Unchecked),
                    }
                }
                audit.count(&file);
            }
        }
        audit
    }

    /// Returns the confirmed files of a ledger, and checks the downloads in it.
    fn replay<'a>(&mut self, ledger: &'a Ledger) -> BTreeMap<FileId, File<'a>> {
        let mut files = BTreeMap::new();
        for entry in ledger.entries() {
            match &entry.event {
                Event::FileConfirmed { file, content } => {
                    let erasure = Erasure::NotRequested;
                    files.insert(*file, File { sent: content, erasure, fate: Fate::Kept });
                }
                Event::FileRefused { .. } => self.counts.refused += 1,
                Event::FileRead { file: id, content } => {
                    if let Some(file) = files.get_mut(id) {
                        self.compare(
                            *id,
                            file,
                            &format!("the download of {}", entry.client),
                            content.as_ref(),
                        );
                    }
                }
                Event::FileErasing { file } => {
                    files.entry(*file).and_modify(|file| file.erasure = Erasure::Requested);
                }
                Event::FileErased { file, index } => {
                    files.entry(*file).and_modify(|file| file.erasure = Erasure::Done(*index));
                }
                _ => {}
            }
        }
        files
    }

    fn compare(&mut self, id: FileId, file: &mut File<'_>, place: &str, found: Option<&FileContent>) {
        let (fate, promise, sentence) = match (file.erasure, found) {
            (Erasure::Done(index), Some(_)) => (
                Fate::NotErased,
                Promise::Erased,
                format!("file {id} was erased at index {index}, and {place} still has it"),
            ),
            (Erasure::NotRequested, None) => (
                Fate::Lost,
                Promise::Durable,
                format!("file {id} was confirmed, and is missing from {place}"),
            ),
            (_, Some(found)) if found != file.sent => (
                Fate::Altered,
                Promise::Durable,
                format!("file {id} was confirmed as {}, and {place} has {found}", file.sent),
            ),
            (_, Some(_)) => return,
            (_, None) => return file.fate = file.fate.max(Fate::Erased),
        };
        file.fate = file.fate.max(fate);
        self.violations.push(Violation::new(promise, sentence));
    }

    fn count(&mut self, file: &File<'_>) {
        let counts = &mut self.counts;
        counts.confirmed += 1;
        counts.confirmed_bytes += file.sent.size;
        *match file.fate {
            Fate::Kept => &mut counts.kept,
            Fate::Erased => &mut counts.erased,
            Fate::Unchecked => &mut counts.unchecked,
            Fate::NotErased => &mut counts.not_erased,
            Fate::Altered => &mut counts.altered,
            Fate::Lost => &mut counts.lost,
        } += 1;
    }
}
