//! People and channels as a reader sees them. These reads combine most other subjects.

pub(crate) mod reads;
