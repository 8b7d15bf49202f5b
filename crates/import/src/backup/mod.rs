//! The format of backups: how one is written, read and checked.
//!
//! `users.json`, `channels.json` and `messages.jsonl` have the old system's format: the first two are arrays with one
//! object per line, the third has one object per line for each message. `others.jsonl` has what the old system had no
//! file for, such as who joined which channel. All are in log order, so equal logs give equal files.
//!
//! A stream has one object per line for each record, with its `service`. The last line marks the end, since an
//! incomplete stream would otherwise look complete.
//!
//! `rest.jsonl` has that last line, and the records that only a restore needs (`format`).
//!
//! The chat's files follow the records in a stream, and are in `files.jsonl` in a directory (`file_lines`).

pub(crate) mod attachments;
pub(crate) mod downloads;
mod earlier;
pub(crate) mod file_lines;
mod format;
pub(crate) mod overlap;
pub(crate) mod read;
mod write;

pub use downloads::{Downloaded, download, write_files};
pub use earlier::EarlierBackups;
pub use file_lines::{FileCount, mebibytes};
pub use format::{End, Sink};
pub use overlap::{Loss, Overlap};
pub use read::{Inspection, RECORD_FILES, verify};
pub use write::{Stream, directory, stream, write_records};

pub(crate) const USERS: &str = "users.json";
pub(crate) const CHANNELS: &str = "channels.json";
pub(crate) const MESSAGES: &str = "messages.jsonl";
pub(crate) const OTHERS: &str = "others.jsonl";
pub(crate) const REST: &str = "rest.jsonl";
pub(crate) const FILES: &str = "files.jsonl";
/// Stands for standard output or input in place of a directory.
pub const STREAM: &str = "-";
