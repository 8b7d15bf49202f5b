//! The operations on the clock.

pub(crate) mod accept_clock;
