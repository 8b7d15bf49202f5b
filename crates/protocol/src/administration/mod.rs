pub(super) mod archives;
pub(super) mod operations;
pub(super) mod reads;
