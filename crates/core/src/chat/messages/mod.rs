pub(super) mod authored;
pub(super) mod operations;
pub(super) mod reactions;
pub(super) mod reads;
pub(super) mod revisions;
