//! Each of these reads also has a line in [the list](crate::query).

pub(crate) mod channels;
pub(crate) mod directory;
pub(crate) mod find_channels;
