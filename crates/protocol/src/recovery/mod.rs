pub(super) mod operations;
mod own_tokens;
pub(super) mod reads;
