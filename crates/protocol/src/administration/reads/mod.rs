pub(crate) mod audit;
pub(crate) mod cluster;
pub(crate) mod departure;
pub(crate) mod greeting;
pub(crate) mod inspect_team;
pub(crate) mod takeout;
pub(crate) mod team;
