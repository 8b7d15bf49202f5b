//! The operations on the clock.

pub(in crate::chat) mod accept_clock;
