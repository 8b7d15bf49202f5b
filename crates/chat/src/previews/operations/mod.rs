//! Each of these operations also has a line in [the list](crate::operation).

pub(crate) mod add_preview;
pub(crate) mod remove_preview;
