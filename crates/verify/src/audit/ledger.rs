use std::io::{BufRead, BufReader, Read, Write};

use papo_protocol::FileId;

use crate::audit::event::{Entry, Event};

/// Everything that one observer saw, in order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ledger {
    entries: Vec<Entry>,
}

/// Why a ledger could not be read.
#[derive(Debug, thiserror::Error)]
pub enum LoadError {
    /// The file could not be read.
    #[error("cannot read the ledger")]
    Io(#[from] std::io::Error),
    /// A line is not an entry. An incomplete *last* line is no error: the tester died while it wrote it.
    #[error("line {line} of the ledger is not an entry")]
    Line {
        /// Counted from 1.
        line: usize,
        /// What is wrong with it.
        source: serde_json::Error,
    },
}

impl Ledger {
    /// Returns all entries in order.
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Whether it has no entries.
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Returns the files that were confirmed, including those that were erased later.
    pub fn files(&self) -> impl Iterator<Item = FileId> {
        self.entries.iter().filter_map(|entry| match entry.event {
            Event::FileConfirmed { file, .. } => Some(file),
            _ => None,
        })
    }

    /// Appends an entry.
    pub fn push(&mut self, entry: Entry) {
        self.entries.push(entry);
    }

    /// Reads a ledger as JSONL. An incomplete last line, which the tester's death leaves, is ignored.
    ///
    /// # Errors
    /// If the source fails, or a complete line is not an entry.
    pub fn load(source: impl Read) -> Result<Self, LoadError> {
        let mut source = BufReader::new(source);
        let mut entries = Vec::new();
        let mut text = Vec::new();
        for line in 1.. {
            text.clear();
            source.read_until(b'\n', &mut text)?;
            if text.last() != Some(&b'\n') {
                break;
            }
            entries.push(serde_json::from_slice(&text).map_err(|source| LoadError::Line { line, source })?);
        }
        Ok(Self { entries })
    }

    /// Writes the ledger as JSONL, with one line per entry.
    ///
    /// # Errors
    /// If the destination fails.
    pub fn save(&self, mut destination: impl Write) -> std::io::Result<()> {
        for entry in &self.entries {
            destination.write_all(&line(entry))?;
        }
        destination.flush()
    }
}

impl FromIterator<Entry> for Ledger {
    fn from_iter<T: IntoIterator<Item = Entry>>(entries: T) -> Self {
        Self { entries: entries.into_iter().collect() }
    }
}

/// Encodes an entry as a line of JSONL, including the line break.
pub(crate) fn line(entry: &Entry) -> Vec<u8> {
    let mut line = serde_json::to_vec(entry).expect("an entry has string keys and finite numbers only");
    line.push(b'\n');
    line
}
