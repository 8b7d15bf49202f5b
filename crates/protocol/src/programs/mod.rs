pub(super) mod operations;
pub(super) mod tokens;
