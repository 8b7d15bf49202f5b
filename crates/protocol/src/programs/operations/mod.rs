pub(crate) mod bot;
pub(crate) mod hook;
pub(crate) mod read_token;
pub(crate) mod revoke_token;
pub(crate) mod token;
