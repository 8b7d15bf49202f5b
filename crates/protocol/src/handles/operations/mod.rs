pub(crate) mod free_handle;
pub(crate) mod handle;
