//! Tells the operator what a backup from a disk lacks, or may have too much.

use std::fmt;

use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::Index;

/// How many lines of a list are kept.
const MAX_LINES: usize = 1000;

/// Why a replay ends before an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    Asked,
    Unreadable(String),
    Panic,
    Endless,
}

impl fmt::Display for Cause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Asked => "--stop-before names that entry",
            Self::Unreadable(damage) => damage,
            Self::Panic => "applying that entry panics, which is a bug",
            Self::Endless => "applying that entry does not end within --timeout",
        })
    }
}

#[derive(Debug, Default)]
pub(crate) struct Lines {
    first: Vec<String>,
    count: usize,
}

impl Lines {
    pub(crate) fn add(&mut self, line: String) {
        self.count += 1;
        if self.first.len() < MAX_LINES {
            self.first.push(line);
        }
    }

    fn write(&self, f: &mut fmt::Formatter<'_>, heading: &str) -> fmt::Result {
        if self.count > 0 {
            writeln!(f, "{heading}:\n  {}", self.first.join("\n  "))?;
        }
        if self.count > MAX_LINES {
            writeln!(f, "  and {} more", self.count - MAX_LINES)?;
        }
        Ok(())
    }
}

/// What was found on a disk. It is displayed as lines for the operator.
#[derive(Debug, Default)]
pub struct Report {
    /// The last entry that was replayed, and its time.
    pub(crate) last: Index,
    pub(crate) time: WallTime,
    /// Why no later one was, unless the log ends there.
    pub(crate) cause: Option<Cause>,
    /// The last readable one of the later entries; 0 if there is none.
    pub(crate) last_on_disk: Index,
    pub(crate) committed: Index,
    /// How many deletions were added to the replayed entries.
    pub(crate) deletions: usize,
    /// Those of them that repeat a later entry.
    pub(crate) repeated: Lines,
    pub(crate) has_unfinished_deletion: bool,
    pub(crate) withdrawals: Lines,
    pub(crate) lost_files: Lines,
    /// The subfolders that have logs of their own.
    pub(crate) set_aside: Option<String>,
}

impl Report {
    /// Whether the backup has everything that this servidor had stored.
    pub const fn is_complete(&self) -> bool {
        self.cause.is_none() && self.lost_files.count == 0 && !self.has_unfinished_deletion
    }

    pub(crate) fn why_empty(&self) -> String {
        let why = self.cause.as_ref().map_or_else(|| "the log is empty".to_owned(), Cause::to_string);
        let other = self.set_aside.as_deref().unwrap_or("the folder of another servidor");
        format!("not even the first entry can be saved: {why}. Try {other}")
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { last, last_on_disk, committed, deletions, .. } = *self;
        writeln!(f, "The log is saved up to entry {last}, of {}.", timestamp::format(self.time))?;
        if let Some(cause) = &self.cause {
            writeln!(f, "Everything from entry {} on is missing: {cause}.", last + 1)?;
            if last_on_disk > last {
                writeln!(f, "The last readable entry on this disk is {last_on_disk}.")?;
            }
            writeln!(f, "Texts and passwords that the missing entries have replaced may be missing too.")?;
        }
        if let Some(Cause::Unreadable(_)) = self.cause {
            writeln!(
                f,
                "Unreadable entries may have deleted something, or taken away access. Repeat that after the import."
            )?;
        }
        if deletions > 0 {
            writeln!(f, "Later or unfinished deletions that are carried out in the backup: {deletions}.")?;
        }
        self.repeated.write(f, "Among them are")?;
        if self.has_unfinished_deletion {
            writeln!(
                f,
                "The deletion of all messages of a person could not be finished. Repeat it after the import."
            )?;
        }
        self.withdrawals.write(f, "The backup lacks these later requests, which may include refused ones. Repeat those that should hold")?;
        self.lost_files.write(f, "These files are missing, but their messages are saved")?;
        if committed < last {
            writeln!(
                f,
                "What follows entry {committed} is in the backup, but may not have been confirmed to its authors."
            )?;
        }
        if let Some(folders) = &self.set_aside {
            writeln!(f, "Earlier data of this servidor was not read. To save that, give {folders}.")?;
        }
        write!(
            f,
            "This servidor may have been behind the others. Compare the result with those of their folders."
        )
    }
}
