//! Reads a chunk of a file from the disk.

use papo_chat::views::Tables;
use papo_protocol::log::{Blob, Index};

/// What the disk has of a chunk.
pub(crate) enum Chunk {
    Bytes(Blob),
    /// The key of its object in the bucket.
    Key([u8; 32]),
    Erased,
    Damaged,
}

/// Omits the key.
impl std::fmt::Debug for Chunk {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Chunk(..)")
    }
}

pub(super) fn read_chunk(tables: &dyn Tables, index: Index) -> Chunk {
    let Some(entry) = tables.entry(index) else { return Chunk::Damaged };
    let found = match entry.chunk().filter(|chunk| chunk.seal.as_str().is_some()) {
        None => Some(Chunk::Erased),
        Some(chunk) if chunk.in_bucket => chunk.bucket_key().map(Chunk::Key),
        Some(_) => tables.bytes(&entry).map(Chunk::Bytes),
    };
    found.unwrap_or(Chunk::Damaged)
}
