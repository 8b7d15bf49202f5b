//! What each person has chosen: levels of notification, keywords, working hours, a status, and the sidebar.

pub(crate) mod keywords;
pub(crate) mod levels;
pub(crate) mod operations;
pub(crate) mod personal;
pub(crate) mod reads;
pub mod working_hours;
