//! People and channels as a reader sees them. These reads combine most other subjects.

mod name_holder;
pub(crate) mod reads;

pub use self::name_holder::name_holder;
pub use self::reads::about::*;
