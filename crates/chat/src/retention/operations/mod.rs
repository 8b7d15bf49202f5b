//! Each of these operations also has a line in [the list](crate::chat::operation).

pub(crate) mod retention;
