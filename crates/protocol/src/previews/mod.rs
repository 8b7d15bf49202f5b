pub(super) mod link;
pub(super) mod operations;
