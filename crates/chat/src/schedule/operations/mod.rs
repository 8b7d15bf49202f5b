//! Each of these operations also has a line in [the list](crate::operation).

pub(crate) mod return_scheduled;
pub(crate) mod schedule;
pub(crate) mod unschedule;
