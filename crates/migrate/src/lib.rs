//! Reads the disks and the login tokens of release 3e71388. In this crate, "old" means "of that release".
//!
//! Later releases have today's formats. `CHANGELOG.md` has the procedure.

pub mod disk;
pub mod sessions;

#[cfg(test)]
mod tests;
