pub(crate) mod accept_clock;
