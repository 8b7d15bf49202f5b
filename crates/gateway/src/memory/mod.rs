//! Rations the memory.

pub(crate) mod buffers;
pub(crate) mod capacity;
pub(crate) mod charge;
pub(crate) mod fan_out;
pub(crate) mod http2;
pub(crate) mod pool;
pub(crate) mod sessions;
