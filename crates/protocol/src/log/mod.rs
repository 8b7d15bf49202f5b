//! The chat's entries in the [replicated log](papo_replica::log).
//!
//! Entries refer to users and channels by id ([`NameRef`]). User-written text is stored separately; the entry
//! keeps only its salted hash ([`Text`]).

mod blob;
mod entry;
mod extras;
mod name;
mod payload;
mod request_key;
mod text;
mod write_request;

pub use blob::Blob;
pub use entry::{Entry, ErasableData, RequestId};
pub use extras::MessageExtras;
pub use name::{Name, NameKind, NameRef};
pub use papo_replica::log::{Bootstrap, ClusterId, DamageRecord, Epoch, Index, Position, Vote};
pub use payload::{EntryPlaintexts, Payload};
pub use request_key::RequestKey;
pub use text::{Salt, SaltedPlaintext, Text};
pub use write_request::WriteRequest;

/// A write that the replica requests from the disk.
pub type DiskWrite = papo_replica::log::DiskWrite<Entry>;

/// An entry as a disk returns it.
pub type StoredEntry = papo_replica::repair::StoredEntry<Entry>;

/// What a disk can read of some consecutive entries.
pub type Findings = papo_replica::repair::Findings<Entry>;

/// The log in memory.
pub type LogWindow = papo_replica::log::LogWindow<Entry>;

/// What merging entries into a [`LogWindow`] changed.
pub type Merged = papo_replica::log::Merged<Entry>;
