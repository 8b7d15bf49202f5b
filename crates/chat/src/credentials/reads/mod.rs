pub(crate) mod devices;
pub(crate) mod login_rules;
pub(crate) mod push;
pub(crate) mod read_tokens;
pub(crate) mod second_factor;
