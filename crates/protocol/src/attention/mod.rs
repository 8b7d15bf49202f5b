//! What each person has read, keeps for later, and is notified of.

pub mod operations;
pub mod reads;
