//! The operations of this subject.

pub(crate) mod allow_notify_anyway;
pub(crate) mod any_hour;
pub(crate) mod arrange;
pub(crate) mod keywords;
pub(crate) mod notify;
pub(crate) mod notify_default;
pub(crate) mod pause;
pub(crate) mod section;
pub(crate) mod set_status;
pub(crate) mod status_ended;
pub(crate) mod time_zone;
pub(crate) mod working_hours;
