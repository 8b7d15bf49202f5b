pub(super) mod operations;
pub(super) mod permissions;
pub(super) mod reads;
pub(super) mod rights;
pub(super) mod topic;
