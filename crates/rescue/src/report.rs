//! Tells the operator what a backup from disks lacks, or may have too much.

use std::collections::BTreeMap;
use std::fmt;

use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::{ErasableData, Index};

/// How many lines of a list are kept.
const MAX_LINES: usize = 1000;

/// Why a replay ends before an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    Asked,
    Lost,
    /// The last readable entry may not have been the last one, for this reason.
    UnknownEnd(String),
    Panic,
    Endless,
}

impl fmt::Display for Cause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Asked => "--stop-before names that entry",
            Self::Lost => "no folder has a readable copy of that entry",
            Self::UnknownEnd(why) => why,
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

    pub(crate) const fn is_empty(&self) -> bool {
        self.count == 0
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

/// What was found on the disks. It is displayed as lines for the operator.
#[derive(Debug, Default)]
pub struct Report {
    /// The last entry that was replayed, and its time.
    pub(crate) last: Index,
    pub(crate) time: WallTime,
    /// Why no later one was, unless the log ends there.
    pub(crate) cause: Option<Cause>,
    /// The last readable one of the later entries; 0 if there is none.
    pub(crate) last_on_disk: Index,
    /// The last entry that is known to have existed.
    pub(crate) end: Index,
    pub(crate) committed: Index,
    pub(crate) has_one_folder: bool,
    /// A sentence for each folder that is left out, in whole or in part.
    pub(crate) left_out: Vec<String>,
    /// The lost entries that the replay has gone past.
    pub(crate) skipped: Lines,
    /// The entries that are refused without those.
    pub(crate) dependent: Lines,
    /// The texts that are missing although the replayed entries do not erase them, each with a line that names it.
    pub(crate) lost_texts: BTreeMap<ErasableData, String>,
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
    /// Whether the backup has everything that these servidores had stored.
    pub fn is_complete(&self) -> bool {
        self.cause.is_none()
            && self.skipped.is_empty()
            && self.lost_texts.is_empty()
            && self.lost_files.is_empty()
            && !self.has_unfinished_deletion
    }

    pub(crate) fn why_empty(&self) -> String {
        let why = self.cause.as_ref().map_or_else(|| "the log is empty".to_owned(), Cause::to_string);
        let other = self.set_aside.as_deref().unwrap_or("the folder of another servidor");
        let failure = format!("not even the first entry can be saved: {why}. Try {other}");
        [&[failure], &self.left_out[..]].concat().join("\n")
    }

    fn write_missing_entries(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { last, last_on_disk, end, .. } = *self;
        self.skipped.write(f, "No folder has these entries, and the backup goes on without them")?;
        self.dependent.write(f, "These entries depend on them, and are missing too")?;
        if let Some(cause) = &self.cause {
            let verb = if let Cause::UnknownEnd(_) = cause { "may be" } else { "is" };
            writeln!(f, "Everything from entry {} on {verb} missing: {cause}.", last + 1)?;
            if end > last_on_disk.max(last) {
                writeln!(f, "The log went up to entry {end}.")?;
            }
            if last_on_disk > last {
                writeln!(f, "The last readable entry is {last_on_disk}.")?;
            }
            if *cause == Cause::Lost {
                writeln!(
                    f,
                    "Add the folder of another servidor, or one that `papo restore` has made from the archive."
                )?;
            }
            if *cause == Cause::Lost && last_on_disk > last {
                writeln!(f, "If there is none, --skip-lost saves the later entries.")?;
            }
        }
        if self.cause.is_some() || !self.skipped.is_empty() {
            writeln!(f, "Texts and passwords that the missing entries have replaced may be missing too.")?;
        }
        if matches!(self.cause, Some(Cause::Lost | Cause::UnknownEnd(_))) || !self.skipped.is_empty() {
            writeln!(
                f,
                "Unreadable entries may have deleted something, or taken away access. Repeat that after the import."
            )?;
        }
        Ok(())
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { last, committed, deletions, .. } = *self;
        self.left_out.iter().try_for_each(|line| writeln!(f, "{line}"))?;
        writeln!(f, "The log is saved up to entry {last}, of {}.", timestamp::format(self.time))?;
        self.write_missing_entries(f)?;
        let mut lost_texts = Lines::default();
        self.lost_texts.values().for_each(|line| lost_texts.add(line.clone()));
        lost_texts.write(f, "These texts are missing, but the rest of their entries is saved")?;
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
            writeln!(f, "Data that was set aside is not read by itself. To save that, give {folders}.")?;
        }
        f.write_str(if self.has_one_folder {
            "This servidor may have been behind the others. Repeat --from-disk for each of their folders."
        } else {
            "A servidor whose folder was not given may have later entries."
        })
    }
}
