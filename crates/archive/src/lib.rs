//! The archive: a continuous, encrypted copy of a chat's committed log and files (promise P15).
//!
//! An archive always holds a prefix of one log. Its *pieces* are ranges of entries, and never change: merging or erasing writes
//! new ones. Its *head* lists them up to a few minutes ago, and is the only object that is replaced. Later pieces are found by
//! listing the place. Whatever the head names is written before it, and whatever it no longer names is removed after it, so the
//! archiver may die between any two steps.
//!
//! | module | what |
//! |---|---|
//! | `key`, `place` | encryption; folders and buckets |
//! | `format`, `objects`, `chain`, `reader` | what is stored, and reading it |
//! | `archiver` | copying, merging, erasing and repairing |
//! | `inspection` | finding damage, and what is due to be erased |
//! | `restore` | checking an archive, and making a servidor's disk from it |
//!
//! Nothing relies on conditional writes, which several S3 servers ignore or refuse.
//!
//! An archive holds entries, not database pages. Entries are the same on every servidor, so the archiver can continue at any of them,
//! and a text can be erased from an entry.

mod archiver;
mod chain;
mod error;
mod format;
mod inspection;
mod key;
mod objects;
mod place;
mod reader;
mod replay;
mod restore;

pub use archiver::{Archiver, Job, JobResult, Policy, Source, Turn};
pub use error::{Damage, Error, Fault};
pub use format::ChunkRef;
pub use key::Key;
pub use objects::{Archive, PARALLEL, in_parallel};
pub use place::{BucketPlace, Folder, Place};
pub use restore::{
    Count, Downloads, FilesBucket, Outage, Patience, Plan, Report, Step, Target, check, restore, resume,
};

fn random() -> u64 {
    getrandom::u64().expect("the system has random numbers")
}
