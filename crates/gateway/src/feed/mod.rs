//! What happens in the chat.

pub(crate) mod arrivals;
pub(crate) mod backlog;
pub(crate) mod changes;
pub(crate) mod distribution;
pub(crate) mod handover;
pub(crate) mod lookups;
pub mod people;
pub(crate) mod position;
