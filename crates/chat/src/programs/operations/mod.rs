//! Each of these operations also has a line in [the list](crate::operation).

pub(crate) mod read_token;
pub(crate) mod revoke_token;
pub(crate) mod token;
