//! Reads a chat from the disks of stopped servidores, so that an ordinary backup can be written when no cluster starts.
//!
//! Only the logs and the bytes of files are read (`folder`, `source`), because views and snapshots may be what is broken. A first pass
//! compares the logs, and finds the one history that they hold (`history`). Each entry of it is then taken from the logs that have it
//! (`texts`), and replayed into a temporary file (`replay`), and again up to the entry before if one panics or never ends (`attempts`). The
//! result answers the requests of the backup's writer as a running chat would (`chat`), and says what it lacks (`report`).
//!
//! **What any disk shows to be deleted stays deleted**, even if the replay ends before the deletion (`deletions`).
//!
//! The same comparison shows whether a stopped chat can spare a disk (`spare`).

mod attempts;
mod chat;
mod deletions;
mod folder;
mod history;
mod replay;
mod report;
mod source;
mod spare;
#[cfg(test)]
mod tests;
mod texts;

pub use chat::{Options, RescuedChat};
pub use report::Report;
pub use spare::check_others;
