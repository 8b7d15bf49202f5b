pub(crate) mod keep_traces;
pub(crate) mod twin;
