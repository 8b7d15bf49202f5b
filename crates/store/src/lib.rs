//! The disk of a servidor: its log, and the views derived from it.
//!
//! A data directory holds two SQLite databases with different guarantees:
//!
//! * `log.db` holds the log, the only data that is ever acknowledged. One thread writes it ([`Writer`]), in batches of all queued writes,
//!   with one fsync each. Readers ([`LogReader`], [`ReaderThread`]) see only what is durable.
//! * `views.db` holds indices derived from the log, so that it can be read in pages ([`Views`]). It may be deleted at any time.
//!
//! The folder `files` holds the bytes that people have uploaded, which [`ChunkThread`] checks and replaces. The folders `snapshot`
//! ([`SnapshotFolder`]) and `search` ([`Views::search`]) are caches.
//!
//! The databases are separate because an acknowledgement must wait for as little as possible. The log grows at its end, so a batch of messages is a
//! few consecutive pages, while an index of conversations touches pages all over the file. In one transaction with the log, that index made
//! each message three times as expensive.
//!
//! **Damage is detected, and never repaired by guessing.** Every row has a checksum of its content, its index and its epoch. The log must
//! have no gap. It must not end before the point that a third, tiny file (`log.mark`) records as durable. If a check fails, the result is
//! [`OpenError::Corrupt`] or [`ReadError::Corrupt`], and the files stay as they are until an operator calls for [`set_aside`]. The file
//! `lock` keeps a second process out.
//!
//! A servidor starts with [`Store::open`], then [`LogReader::scan`] to rebuild its state in memory, then [`Store::start`]. Then it indexes
//! the entries after [`Store::indexed`] into the views. A rescue reads a [`StoppedLog`] into a [`ScratchLog`] instead.
//!
//! # What is not done
//!
//! * No entry leaves the log, because it is the history. Only the room of erased texts is freed ([`Writer::rewrite_for`]).
//! * A damaged log is not repaired from other servidores. A new disk copies the whole log instead.
//! * A disk that acknowledges an fsync and then loses the data is noticed only if `log.mark` survived.
//! * Files that were set aside keep texts that are erased later, until somebody deletes the files.

mod aside;
mod checkpoint;
mod chunk_thread;
mod directory;
mod disk_error;
mod error;
mod event;
mod log;
mod mark;
mod meta;
mod presence;
mod reader_thread;
mod rewrite;
#[cfg(feature = "sabotage")]
pub mod sabotage;
mod search;
mod snapshot;
mod sqlite;
mod stopped;
mod store;
mod views;
mod writer;

pub use aside::{had_earlier_log, has_lost_log, may_have_entries, put_back, set_aside};
pub use chunk_thread::{ChunkThread, Examined};
pub use directory::{
    DiskUsage, PROBE, RESTORING, disk_usage, has_entries, refuse_unfinished_restore, restrict_data,
};
pub use error::{DiskErrorKind, OpenError, ReadError, SetAsideError, damage_advice};
pub use event::StoreEvent;
pub use log::LogReader;
pub use reader_thread::ReaderThread;
pub use rewrite::{RewriteStatus, is_rewrite_due};
pub use snapshot::{SnapshotFolder, SnapshotSender, Snapshots};
pub use stopped::StoppedLog;
pub use store::{Store, StoreThreads};
pub use views::{PageQuery, Records, RecordsQuery, ScratchLog, Since, SinceQuery, TimelinePage, Views};
pub use writer::Writer;
