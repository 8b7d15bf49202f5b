//! Lets a write take effect only on what its author saw. Names are used again, texts are edited, and a restore gives an index to another
//! message.
//!
//! The expectation is logged with the write, and [checked](check) when that is applied. So no other write can come between the check and
//! the effect, and a retry gets the remembered outcome without another check.

mod check;
