//! `log.db`: the log, and the other data that must survive, such as the identity of the disk and its last vote.

pub(crate) mod chunks;
mod connections;
pub(crate) mod copy;
mod open;
pub(crate) mod readable;
mod reader;
pub(crate) mod repack;
pub(crate) mod repair;
mod row;
pub(crate) mod salvage;
pub(crate) mod schema;
pub(crate) mod values;
pub(crate) mod version;
pub(crate) mod words;
pub(crate) mod writable;

pub(crate) use chunks::Chunks;
pub(crate) use connections::ReadConnections;
pub(crate) use open::{OpenLog, open};
pub use reader::LogReader;
pub(crate) use reader::{chunks_after, entry_at, last};
pub(crate) use row::{Encoded, Encoder, Stamp};
