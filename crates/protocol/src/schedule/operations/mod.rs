pub(crate) mod return_scheduled;
pub(crate) mod schedule;
pub(crate) mod unschedule;
