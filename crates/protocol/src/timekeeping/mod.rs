pub(super) mod logged_clock;
pub(super) mod operations;
