//! Finds a file that the chat has lost in earlier backups. The new backup takes it over, so rotation never drops the last copy.

use std::collections::HashMap;

use papo_protocol::FileId;
use papo_service::Failure;

use super::attachments::Pieces;
use super::file_lines::{Header, Piece};
use crate::input::source::Source;

/// The earlier backups of a chat. None is opened before a file is lost.
pub struct EarlierBackups<'a> {
    unopened: Box<dyn Iterator<Item = Result<Source, Failure>> + 'a>,
    opened: Vec<Earlier>,
}

pub(super) struct Earlier {
    source: Source,
    files: HashMap<FileId, Held>,
    /// Files are mostly wanted in their order, so one reader serves many.
    pieces: Pieces,
}

#[derive(Clone, Copy)]
enum Held {
    Whole { size: u64 },
    Lost,
}

impl<'a> EarlierBackups<'a> {
    /// These backups, the newest first.
    pub fn new(backups: impl Iterator<Item = Result<Source, Failure>> + 'a) -> Self {
        Self { unopened: Box::new(backups), opened: Vec::new() }
    }

    /// For a backup that is not part of a series.
    pub fn none() -> Self {
        Self::new(std::iter::empty())
    }

    /// Returns the newest backup that has all of a file.
    pub(super) fn find(&mut self, file: &Header) -> Result<Option<&mut Earlier>, Failure> {
        for at in 0.. {
            if at == self.opened.len() {
                let Some(source) = self.unopened.next() else { break };
                self.opened.push(Earlier::open(source?)?);
            }
            match self.opened[at].files.get(&file.id).copied() {
                Some(Held::Whole { size }) if size == file.size => return Ok(self.opened.get_mut(at)),
                // The older backups were searched when this one was written.
                Some(Held::Lost) => break,
                Some(Held::Whole { .. }) | None => {}
            }
        }
        Ok(None)
    }
}

impl Earlier {
    fn open(source: Source) -> Result<Self, Failure> {
        let mut files = HashMap::new();
        let mut pieces = Pieces::of_single_files(&source);
        while let Some(header) = pieces.next_header() {
            let mut size = 0;
            while size < header.size {
                match pieces.next() {
                    Some(Ok(Piece::Data(bytes))) => size += bytes.len() as u64,
                    Some(Ok(Piece::Lost(file))) => {
                        files.insert(file, Held::Lost);
                        break;
                    }
                    _ => break,
                }
            }
            if size == header.size {
                files.insert(header.id, Held::Whole { size });
            }
        }
        source.require_read()?;
        Ok(Self { source, files, pieces })
    }

    /// Passes on the bytes of a file from `offset` on.
    pub(super) fn read(
        &mut self,
        file: &Header,
        offset: u64,
        mut take: impl FnMut(&[u8]) -> Result<(), Failure>,
    ) -> Result<(), Failure> {
        if !self.skip_to(file.id) {
            self.pieces = Pieces::of_single_files(&self.source);
            self.skip_to(file.id);
        }
        let mut position = 0;
        while position < file.size {
            let Some(Ok(Piece::Data(bytes))) = self.pieces.next() else {
                self.source.require_read()?;
                return Err(Failure::failed("an earlier backup has changed while it was read: try again"));
            };
            let skipped = offset.saturating_sub(position) as usize;
            if skipped < bytes.len() {
                take(&bytes[skipped..])?;
            }
            position += bytes.len() as u64;
        }
        Ok(())
    }

    fn skip_to(&mut self, file: FileId) -> bool {
        std::iter::from_fn(|| self.pieces.next_header()).any(|header| header.id == file)
    }
}
