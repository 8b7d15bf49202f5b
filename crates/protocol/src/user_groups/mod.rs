pub(crate) mod id;
pub(crate) mod operations;
pub(crate) mod reads;
