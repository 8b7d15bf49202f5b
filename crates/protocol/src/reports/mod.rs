pub(super) mod operations;
pub(super) mod state;
