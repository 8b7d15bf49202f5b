//! Reads messages: as they were written, or as they are now with everything that is shown beside them.

pub(crate) mod reads;
