//! Why an export is refused, and the limits that it must keep.

use std::fmt::Display;
use std::io;

use crate::text::label;

/// What an export may unpack to, unless the operator allows more.
pub const DEFAULT_MAX_BYTES: u64 = 100 << 30;
/// How many times larger a zip or one of its files may become. Messages reach about 30, and zeros 1,000.
const RATIO: u64 = 500;
/// Up to this size, the ratio does not matter.
const HARMLESS_BYTES: u64 = 256 << 20;
/// One line, or one item of a list. In Mattermost's format, that is a whole thread.
pub(crate) const RECORD_BYTES: usize = 16 << 20;
/// The most people, and the most conversations. They are kept in memory.
pub(crate) const LISTED: usize = 200_000;

/// Whether something unpacks to far more than an export would.
pub(crate) const fn is_bomb(size: u64, packed: u64) -> bool {
    size > HARMLESS_BYTES && size / RATIO > packed
}

/// Why an export is refused. It never quotes a record.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// A file or a stream without content.
    #[error(
        "{0} is empty. The export, download or copy that should have filled it has probably failed: read its errors, and repeat it"
    )]
    Empty(String),
    /// The zip has no end.
    #[error("the zip is cut short or damaged: its list of files is missing. Download or copy it again")]
    Cut,
    /// A part, and what is wrong with it.
    #[error("{0} is damaged: {1}. Download or copy the export again")]
    Damaged(String, String),
    /// The place of a record that has neither become a message nor been named in the notes.
    #[error("a record in {0} would be lost without a reason. Nothing was imported: please report this bug")]
    Unaccounted(String),
    /// The system does not give a file.
    #[error("cannot read {0}: {1}")]
    Unreadable(String, io::Error),
    /// The zip needs a password.
    #[error("the zip is encrypted. Unpack it with its password, and import the folder")]
    Encrypted,
    /// The zip uses a method other than Deflate and Deflate64.
    #[error("the zip is compressed with the method {0}. Unpack it, and import the folder")]
    Method(String),
    /// The zip is spread over several files.
    #[error("this is one part of a split zip. Unpack all parts, and import the folder")]
    Split,
    /// The tar leaves out the zeros of a file, or stores equal files once.
    #[error("the tar has sparse files or hard links. Unpack it, and import the folder")]
    TarEntry,
    /// Each package holds only another one.
    #[error("it has too many packages inside each other. Unpack it, and import the folder")]
    Nested,
    /// A name in [`Options::public_teams`](crate::Options::public_teams), and the names that the export has.
    #[error("--public-team: the export has no channels of a team {0:?}. Its teams are {1:?}")]
    NoSuchTeam(String, Vec<String>),
    /// A path is absolute, or has `..`.
    #[error("the path {0} leaves the export")]
    Path(String),
    /// A symbolic link does not lead to a file of the export.
    #[error("{0} is a symbolic link that leaves the export, or cannot be followed")]
    Symlink(String),
    /// It is larger than [`Options::max_bytes`](crate::Options::max_bytes).
    #[error("the export expands beyond the limit of {0} bytes. If that is its real size, raise --max-size")]
    TooLarge(u64),
    /// It is packed too well for an export.
    #[error(
        "the zip expands beyond the limit of {RATIO} times its size, at {0}. If you trust it, unpack it, and import the folder"
    )]
    Ratio(String),
    /// A file has a record that does not end.
    #[error("a record in {0} expands beyond the limit of {limit} MiB", limit = RECORD_BYTES >> 20)]
    Record(String),
    /// It names too many people or conversations.
    #[error("the export is beyond the limit of {LISTED} people or conversations")]
    TooMany,
    /// A file that every export has is missing.
    #[error("this export of Slack is incomplete: {0} is missing")]
    Incomplete(&'static str),
    /// Two of the exports that lie side by side.
    #[error("there are several exports in it, such as {0} and {1}. Import one at a time")]
    Several(String, String),
    /// Somebody has edited Mattermost's file.
    #[error(
        "this export of Mattermost must have one JSON object on each line, and its version on the first. Use the original file"
    )]
    Misshapen,
    /// Mattermost has changed its format.
    #[error("this export of Mattermost does not have version 1 of the format, which is the only known one")]
    Version,
    /// The messages cannot be sorted, or an inner package cannot be unpacked.
    #[error("cannot use a temporary file: {0}. Set TMPDIR to a folder with room")]
    Scratch(io::Error),
}

impl Error {
    pub(crate) fn damaged(path: &str, why: impl Display) -> Self {
        Self::Damaged(label(path), why.to_string())
    }

    pub(crate) fn reading(path: &str, error: io::Error) -> Self {
        match error.raw_os_error() {
            Some(_) => Self::Unreadable(label(path), error),
            None => Self::damaged(path, error),
        }
    }
}
