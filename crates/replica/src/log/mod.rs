//! The replicated log: its entries, the recent ones in memory, and the writes that a replica requests from the
//! disk.
//!
//! Each [entry](LogEntry) has an [`Index`] and the [`Epoch`] in which it was appended. If two logs hold the same
//! [`Position`] (both numbers), they are equal up to it. This is Raft's log matching property (Ongaro 2014,
//! section 3.5). [`LogWindow`] keeps the newest entries in memory: some may still be dropped, and slightly
//! lagging replicas will request others. A [`DiskWrite`] is one request to the disk. The disk carries out
//! these requests in order.
//!
//! # Limitations
//!
//! The log is never compacted, because it is the history that clients read. Entries that have left the window
//! are read back from the disk.

mod control;
mod entry;
mod persist;
mod window;

pub use control::{Bootstrap, ClusterId, Control};
pub use entry::{Epoch, Header, Index, LogEntry, Position};
pub use persist::{DamageRecord, DiskWrite, Vote};
pub use window::{LogWindow, Merged};
