pub(super) mod link;
pub(super) mod operations;
pub(super) mod reads;
