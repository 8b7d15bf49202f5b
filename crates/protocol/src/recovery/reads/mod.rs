pub(crate) mod review;
pub(crate) mod suspensions;
