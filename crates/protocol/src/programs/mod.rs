pub(super) mod operations;
pub(super) mod reads;
pub(super) mod tokens;
