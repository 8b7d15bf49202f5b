//! The operations of this subject.

pub(crate) mod keep_traces;
pub(crate) mod twin;
