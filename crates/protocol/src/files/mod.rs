//! Files: who owns them, where they were sent, and which entries hold their bytes.

mod info;
mod limits;
mod losses;
pub mod operations;
pub(super) mod reads;

use serde::{Deserialize, Serialize};

use crate::clock::WallTime;
use crate::log::Index;
use crate::voters::ServerName;

pub use self::info::{Attachment, BadFileId, FileId, FileInfo, Media, with_links};
pub use self::limits::FileLimits;
pub use self::losses::LostFile;

/// The size of every chunk of a file but the last. It is part of the format: it says which chunk holds an offset.
pub const CHUNK_BYTES: usize = 256 * 1024;
/// The most files in one message.
pub const MAX_FILES: usize = 20;
/// How many files an account may have uploaded and not sent.
pub const MAX_UNSENT: usize = 100;
/// The largest profile picture, in bytes.
pub const AVATAR_BYTES: u64 = 1 << 20;

/// What servidores write about files by themselves.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum FileUpkeep {
    /// Tells how much the disk of a servidor can hold.
    Room {
        /// The servidor.
        name: ServerName,
        /// The total size of the files for which it has room, including those that it has.
        bytes: u64,
    },
    /// Ends the unsent uploads that have been idle since before this time.
    Expire(WallTime),
    /// Tells that the objects of an ended file are removed from the bucket. The index is that of its upload.
    Swept(FileId, Index),
    /// Ends a lost file, at an operator's request.
    Delete(FileId),
}
