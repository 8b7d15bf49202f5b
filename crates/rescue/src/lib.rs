//! Reads a chat from the disk of one stopped servidor, so that an ordinary backup can be written when no cluster starts.
//!
//! Only the log and the bytes of files are read (`folder`), because views and snapshots may be what is broken. The log is replayed
//! into a temporary file (`replay`), and again up to the entry before if one panics or never ends (`attempts`). The result answers
//! the requests of the backup's writer as a running chat would (`chat`), and says what it lacks (`report`).
//!
//! **What the disk shows to be deleted stays deleted**, even if the replay ends before the deletion (`deletions`).

mod attempts;
mod chat;
mod deletions;
mod folder;
mod replay;
mod report;
#[cfg(test)]
mod tests;

pub use chat::RescuedChat;
pub use report::Report;
