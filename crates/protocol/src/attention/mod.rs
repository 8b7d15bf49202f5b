//! What each person has read, keeps for later, and is notified of.

pub(super) mod keywords;
pub mod operations;
pub(super) mod personal;
pub(super) mod preferences;
pub mod reads;
pub(super) mod subscriptions;
pub mod working_hours;
