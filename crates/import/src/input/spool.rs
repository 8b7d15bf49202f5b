//! Keeps what has come through a pipe, so that it can be read again.

use std::fs::File;
use std::io::{self, Read, Write};
use std::os::unix::fs::FileExt;

use flate2::Compression;
use flate2::read::{DeflateDecoder, DeflateEncoder};
use papo_service::MessageReserve;

use crate::scratch::{folders, spare_bytes};

const BLOCK_BYTES: u64 = 256 << 10;
/// Files of this size are kept anywhere, even in memory.
const SMALL: u64 = 16 << 20;

/// The pipe is read only as far as somebody asks. Each block is kept after its length, and whether it is compressed.
pub(crate) struct Spool {
    input: Box<dyn Read>,
    /// It has no name. Without it, blocks are kept in `memory`.
    file: Option<File>,
    memory: Vec<u8>,
    /// The position after the last block that is kept.
    kept: u64,
    /// The position of the next block of the pipe.
    next: u64,
    /// What happens to the blocks that are still in the pipe.
    pub(crate) mode: Mode,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mode {
    Compress,
    /// For files, most of which are compressed already.
    Keep,
    /// Only one reader gets them.
    Pass,
}

impl Spool {
    /// Uses the first writable folder, or else memory.
    pub(crate) fn new(input: impl Read + 'static) -> Self {
        Self::with(input, folders().find_map(|folder| tempfile::tempfile_in(folder).ok()))
    }

    pub(crate) fn with(input: impl Read + 'static, file: Option<File>) -> Self {
        Self { input: Box::new(input), file, memory: Vec::new(), kept: 0, next: 0, mode: Mode::Compress }
    }

    /// How many bytes of files may be kept. The disk may be a servidor's, which needs room for the same files and for messages.
    pub(crate) fn room_for_files(&self, reserve: MessageReserve) -> u64 {
        SMALL.max(self.file.as_ref().map_or(0, |file| spare_bytes(file, reserve)) / 3)
    }

    /// The block at `position`, which is empty at the end, and the position of the next.
    pub(crate) fn block(&mut self, position: u64) -> io::Result<(Vec<u8>, u64)> {
        if position < self.kept {
            return self.kept_block(position);
        }
        if position != self.next {
            return Err(io::Error::other("a pipe cannot be read twice"));
        }
        let mut block = Vec::new();
        self.input.by_ref().take(BLOCK_BYTES).read_to_end(&mut block)?;
        if block.is_empty() {
            // A terminal could be read again after its end.
            self.input = Box::new(io::empty());
        } else if self.mode == Mode::Pass {
            self.next += 1;
        } else {
            self.keep(&block).map_err(|error| {
                io::Error::other(format!(
                    "cannot keep a copy of it: {error}. Set TMPDIR to a folder with room"
                ))
            })?;
        }
        Ok((block, self.next))
    }

    fn keep(&mut self, block: &[u8]) -> io::Result<()> {
        let is_compressed = self.mode == Mode::Compress;
        let mut frame = vec![0, 0, 0, 0, u8::from(is_compressed)];
        if is_compressed {
            DeflateEncoder::new(block, Compression::fast()).read_to_end(&mut frame)?;
        } else {
            frame.extend(block);
        }
        let length = frame.len() as u32 - 5;
        frame[..4].copy_from_slice(&length.to_le_bytes());
        match &mut self.file {
            Some(file) => file.write_all(&frame)?,
            None => self.memory.extend(&frame),
        }
        self.kept += frame.len() as u64;
        self.next = self.kept;
        Ok(())
    }

    fn kept_block(&self, position: u64) -> io::Result<(Vec<u8>, u64)> {
        let read = |at: u64, to: &mut [u8]| match &self.file {
            Some(file) => file.read_exact_at(to, at),
            None => (&self.memory[at as usize..]).read_exact(to),
        };
        let mut head = [0; 5];
        read(position, &mut head)?;
        let [length @ .., is_compressed] = head;
        let mut block = vec![0; u32::from_le_bytes(length) as usize];
        read(position + 5, &mut block)?;
        let next = position + 5 + block.len() as u64;
        if is_compressed == 1 {
            let packed = std::mem::take(&mut block);
            DeflateDecoder::new(packed.as_slice()).read_to_end(&mut block)?;
        }
        Ok((block, next))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_are_not_kept_in_the_reserve_that_the_operator_has_set() {
        let spool = Spool::with(io::empty(), tempfile::tempfile().ok());
        let room = |bytes| spool.room_for_files(MessageReserve { message_reserve: Some(bytes) });
        assert!(room(0) > SMALL, "the disk is full");
        assert_eq!(room(u64::MAX), SMALL);
    }
}
