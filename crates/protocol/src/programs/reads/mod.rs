pub(crate) mod read_tokens;
pub(crate) mod tokens;
