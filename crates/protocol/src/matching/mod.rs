//! Which account belongs to a person whom a provider, a directory or an import describes, and which accounts are duplicates.

pub(crate) mod identify;
pub(crate) mod operations;
