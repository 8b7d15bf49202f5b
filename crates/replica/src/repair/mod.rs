//! What finding and repairing damaged copies needs, whatever they are copies of.
//!
//! A [`Scrub`] decides when the driver reads which part of the stored log, and the result is [`Findings`]. A
//! [replica](crate::replica) that is told of damage gets the entries from the others. [`Troubles`] decide when it tries again, and
//! an application can use them for copies of its own, such as files.

mod findings;
mod scrub;
mod troubles;

pub use findings::{Findings, StoredEntry};
pub use scrub::{Scrub, Sweep};
pub use troubles::{Condition, Troubles};
