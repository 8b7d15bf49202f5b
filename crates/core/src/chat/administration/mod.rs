pub(super) mod audit;
pub(super) mod deactivation;
pub(super) mod operations;
pub(super) mod reads;
pub(super) mod withdrawal;
