//! The replicated log: its entries, the recent ones in memory, and the writes that the core requests from the
//! disk.
//!
//! Each [`Entry`] has an [`Index`] and the [`Epoch`] in which it was appended. If two logs hold the same
//! [`Position`] (both numbers), they are equal up to it. This is Raft's log matching property (Ongaro 2014,
//! section 3.5). [`LogWindow`] keeps the newest entries in memory: some may still be dropped, and slightly
//! lagging replicas will request others. A [`DiskWrite`] is one request to the disk. The disk carries out
//! these requests in order.
//!
//! Entries refer to users and channels by id ([`NameRef`]). User-written text is stored separately; the entry
//! keeps only its salted hash ([`Text`]).
//!
//! # Limitations
//!
//! The log is never compacted, because it is the history that users read. Entries that have left the window
//! are read back from the disk.

mod blob;
mod entry;
mod name;
mod payload;
mod persist;
mod text;
mod window;

pub use blob::Blob;
pub use entry::{Entry, Epoch, ErasableData, Index, Position, RequestId};
pub use name::{Name, NameKind, NameRef};
pub use payload::{Bootstrap, ClusterId, EntryPlaintexts, Payload};
pub use persist::{DiskWrite, Vote};
pub use text::{Salt, SaltedPlaintext, Text};
pub use window::{LogWindow, Merged};
