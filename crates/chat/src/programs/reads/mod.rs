//! Each of these reads also has a line in [the list](crate::query).

pub(crate) mod tokens;
