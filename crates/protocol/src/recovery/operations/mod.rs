pub(crate) mod reinstate;
