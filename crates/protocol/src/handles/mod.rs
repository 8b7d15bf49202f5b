pub(super) mod operations;
pub(super) mod reads;
