//! Reads the bytes, lines and records of a backup, or of the files of the old system.

pub(crate) mod files;
pub(crate) mod shape;
pub(crate) mod source;
pub(crate) mod spool;
