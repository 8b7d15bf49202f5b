pub(crate) mod read_token;
pub(crate) mod revoke_token;
pub(crate) mod token;
