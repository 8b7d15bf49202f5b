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
//! not end before the point that two tiny files (`log.mark` and `log.note`) record as durable. An entry that is damaged or missing is a
//! [`ReadError::DamagedEntry`], until the writer gets a good copy. If the file itself is damaged, [`Store::open`] refuses it, and
//! [`Store::open_or_salvage`] copies what can be read. The file `lock` keeps a second process out.
//!
//! **The end of the disk** has a [reserve](DiskSpace::reserve), which the store's owner must keep free, and a [`Ballast`].
//!
//! A servidor starts with [`Store::open_or_salvage`], then [`LogReader::examine`] to rebuild its state in memory, then [`Store::start`]. Then it indexes
//! the entries after [`Store::indexed`] into the views. A rescue reads a [`StoppedLog`] into a [`ScratchLog`] instead.
//!
//! # What is not done
//!
//! * No entry leaves the log, because it is the history. Only the room of erased texts is freed ([`Writer::rewrite_for`]).
//! * Rows are read only through SQLite. A damaged page of its tree hides all rows below it.
//! * A disk that acknowledges an fsync and then loses the data is noticed only if `log.mark` survived.
//! * Files that were set aside keep texts that are erased later, until somebody deletes the files.

mod aside;
mod ballast;
mod checkpoint;
mod chunk_thread;
mod damaged;
mod directory;
mod disk_error;
mod error;
mod event;
mod log;
mod mark;
mod meta;
mod note;
mod presence;
mod reader_thread;
mod rewrite;
mod room;
#[cfg(feature = "sabotage")]
pub mod sabotage;
mod search;
mod snapshot;
mod sqlite;
mod stopped;
mod store;
mod views;
mod wipe;
mod writer;

pub use aside::{
    ClaimedDisk, StopRequest, had_earlier_log, has_lost_log, may_have_entries, put_back, set_aside,
};
pub use ballast::{BALLAST, Ballast};
pub use chunk_thread::{Checked, ChunkThread, Examined};
pub use damaged::DAMAGED;
pub use directory::{
    DiskUsage, NOTE, PROBE, RESTORING, disk_usage, has_entries, refuse_unfinished_restore, restrict_data,
};
pub use error::{DiskErrorKind, OpenError, ReadError, SetAsideError, damage_advice};
pub use event::StoreEvent;
pub use log::LogReader;
pub use reader_thread::ReaderThread;
pub use rewrite::{RewriteStatus, is_rewrite_due};
pub use room::DiskSpace;
pub use snapshot::{SnapshotFolder, SnapshotSender, Snapshots};
pub use stopped::StoppedLog;
pub use store::{Store, StoreThreads};
pub use views::{PageQuery, Records, RecordsQuery, ScratchLog, Since, SinceQuery, TimelinePage, Views};
pub use writer::Writer;
