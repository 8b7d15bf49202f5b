pub(crate) mod scheduled;
