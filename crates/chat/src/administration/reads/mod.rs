//! Each of these reads also has a line in [the list](crate::query).

pub(crate) mod audit;
pub(crate) mod cluster;
pub(crate) mod departure;
pub(crate) mod greeting;
mod inspect_team;
pub(crate) mod takeout;
pub(crate) mod team;
