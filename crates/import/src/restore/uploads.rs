//! Sends the files of a backup to the chat, each just before its message.

use std::collections::HashSet;
use std::iter::Peekable;

use papo_protocol::log::Index;
use papo_protocol::operation::{CancelUpload, StartUpload, UploadChunk};
use papo_protocol::{CHUNK_BYTES, FileId, Operation, Refusal};
use papo_service::Failure;
use papo_service::stage::note;

use crate::backup::attachments::Pieces;
use crate::backup::downloads::{describe, files_in};
use crate::backup::file_lines::{FileCount, Header, Piece, mebibytes};
use crate::chat::Chat;
use crate::input::files::SourceLocation;
use crate::input::source::Source;
use crate::send::{Import, send_upload};
use crate::stopped;

/// What the chat has of a file after its upload.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Arrival {
    Whole,
    /// Its name and size, so that its message shows it as lost.
    Lost,
}

/// Goes through the files once, since they are in the order of their records.
pub(super) struct Uploads<'a> {
    source: &'a Source,
    pieces: Option<Peekable<Pieces>>,
    /// Whether a damaged file is left out, and does not stop the restore.
    is_partial: bool,
    /// The chat had applied this before the restore.
    seen: Index,
    /// The files that are complete, and wait for the last record.
    unsent: Vec<(Header, Arrival)>,
    taken: FileCount,
    present: u64,
    /// Files of restored messages that were not restored.
    left_out: u64,
    /// The records with files that the chat lacks, until those are sent.
    pub(super) lacking: HashSet<Index>,
}

impl<'a> Uploads<'a> {
    pub(super) fn new(source: &'a Source, pieces: Option<Pieces>, is_partial: bool, seen: Index) -> Self {
        let (pieces, taken) = (pieces.map(Iterator::peekable), FileCount::default());
        Self {
            source,
            pieces,
            is_partial,
            seen,
            unsent: Vec::new(),
            taken,
            present: 0,
            left_out: 0,
            lacking: HashSet::new(),
        }
    }

    /// Uploads the files of the record that had this index. Those of earlier records are skipped: the chat has their messages,
    /// and so has the files or has deleted them.
    pub(super) fn prepare(
        &mut self,
        chat: &mut dyn Chat,
        place: SourceLocation,
        index: Index,
        of: &Import,
    ) -> Result<(), Failure> {
        while let Some(mut header) = self.next_file(index)? {
            if header.index < index {
                self.skip(&header);
                continue;
            }
            header.thumbnail = header.thumbnail.filter(|id| self.is_unsent(*id));
            if let Some(arrival) = self.upload(chat, &header, of)? {
                self.unsent.push((header, arrival));
            }
        }
        self.lacking.remove(&index);
        // A backup has no bytes of the pictures that were replaced.
        if is_message(&of.operation) {
            let mut missing = files_in(&of.operation);
            missing.retain(|id| !self.is_unsent(*id));
            self.left_out += missing.len() as u64;
            for id in missing.iter().filter(|_| self.pieces.is_some()) {
                note(format_args!(
                    "{place}: file {id} is left out, because the backup lacks its bytes, or its id is taken here"
                ));
            }
        }
        Ok(())
    }

    /// Call it when the record has been answered. If that is not new, nothing has taken its files.
    pub(super) fn settle(&mut self, chat: &mut dyn Chat, of: &Import, is_new: bool) -> Result<(), Failure> {
        let mut used = if is_new { files_in(&of.operation) } else { Vec::new() };
        for (file, arrival) in std::mem::take(&mut self.unsent).into_iter().rev() {
            if used.contains(&file.id) {
                used.extend(file.thumbnail);
                match arrival {
                    Arrival::Whole => self.taken.add(file.size),
                    Arrival::Lost => self.taken.lost += 1,
                }
            } else {
                cancel(chat, file.id, of)?;
            }
        }
        Ok(())
    }

    /// Reads the rest, in which damage may still show. Returns a summary if there were files.
    pub(super) fn finish(mut self) -> Result<Option<String>, Failure> {
        while let Some(header) = self.next_file(Index::MAX)? {
            self.skip(&header);
        }
        let Self { taken: FileCount { files, bytes, lost }, present, left_out, .. } = self;
        let losses = if lost > 0 { format!(", {lost} lost") } else { String::new() };
        let summary = format!(
            "files: {files} taken ({}), {present} there already, {left_out} left out{losses}",
            mebibytes(bytes)
        );
        Ok((files + present + left_out + lost > 0).then_some(summary))
    }

    fn skip(&mut self, file: &Header) {
        if self.lacking.contains(&file.index) {
            self.left_out += 1;
        } else {
            self.present += 1;
        }
    }

    fn is_unsent(&self, file: FileId) -> bool {
        self.unsent.iter().any(|(unsent, _)| unsent.id == file)
    }

    /// Skips to the next file, unless that belongs to a record after `upto`.
    fn next_file(&mut self, upto: Index) -> Result<Option<Header>, Failure> {
        let is_later = |piece: &Result<_, _>| matches!(piece, Ok(Piece::File(header)) if header.index > upto);
        while let Some(piece) = self.pieces.as_mut().and_then(|all| all.next_if(|piece| !is_later(piece))) {
            if let Some(Piece::File(header)) = self.intact(piece)? {
                return Ok(Some(header));
            }
        }
        Ok(None)
    }

    /// The next piece of the file, or `None` if that is damaged.
    fn next_piece(&mut self) -> Result<Option<Piece>, Failure> {
        let piece = self.pieces.as_mut().and_then(Iterator::next);
        piece.map_or(Ok(None), |piece| self.intact(piece))
    }

    fn intact(&self, piece: Result<Piece, String>) -> Result<Option<Piece>, Failure> {
        // A bucket that does not answer has not lost the file.
        self.source.require_read().map_err(|failure| stopped("files", &failure))?;
        match piece {
            Err(damage) if !self.is_partial => Err(Failure::failed(format!(
                "{damage}\nThe import has stopped here. Continue it with a whole copy of the backup, or with --partial"
            ))),
            piece => Ok(piece.ok()),
        }
    }

    /// Goes on where an earlier import has stopped. Returns `None` if the file is left out.
    fn upload(
        &mut self,
        chat: &mut dyn Chat,
        header: &Header,
        of: &Import,
    ) -> Result<Option<Arrival>, Failure> {
        let Header { id, name, size, thumbnail, .. } = header;
        let stopped = |why: &dyn std::fmt::Display| stopped(format_args!("file {id}"), why);
        let require = |chat: &mut dyn Chat, operation| match send_upload(
            chat,
            operation,
            of.author.as_ref(),
            of.clock,
        )
        .map_err(|why| stopped(&why))?
        {
            Err(refused) if refused.reason == Refusal::NoRoom.into() => Err(Failure::failed(format!(
                "file {id} ({}): the chat has no room for it. Give the servidores larger disks or a bucket, and run the \
                 same command again to continue. With --no-files the remaining messages arrive without their files, for good",
                mebibytes(*size)
            ))),
            answer => answer.map_err(|refused| stopped(&refused)),
        };
        let mut sent = match describe(chat, *id, self.seen).map_err(|why| stopped(&why))? {
            Some(state) if state.info.size != *size => return Ok(None),
            Some(state) => state.received,
            None => {
                let start = StartUpload {
                    id: Some(*id),
                    thumbnail: *thumbnail,
                    ..StartUpload::new(name, Some(*size))
                };
                require(chat, start.into())?;
                0
            }
        };
        let (mut read, mut buffer) = (0, Vec::new());
        while sent < *size {
            let bytes = match self.next_piece()? {
                Some(Piece::Data(bytes)) => bytes,
                Some(Piece::Lost(_)) => {
                    note(format_args!("{header} was lost before the backup was made"));
                    if !can_show_as_lost(*id, &of.operation) {
                        return cancel(chat, *id, of).map(|()| None);
                    }
                    for offset in (sent..*size).step_by(CHUNK_BYTES) {
                        let len = (size - offset).min(CHUNK_BYTES as u64);
                        require(
                            chat,
                            UploadChunk::lost(*id, offset, len as u32, offset + len == *size).into(),
                        )?;
                    }
                    return Ok(Some(Arrival::Lost));
                }
                _ => return cancel(chat, *id, of).map(|()| None),
            };
            let known = sent.saturating_sub(read).min(bytes.len() as u64);
            read += bytes.len() as u64;
            buffer.extend(&bytes[known as usize..]);
            while buffer.len() >= CHUNK_BYTES || (read == *size && !buffer.is_empty()) {
                let rest = buffer.split_off(buffer.len().min(CHUNK_BYTES));
                let (offset, chunk) = (sent, std::mem::replace(&mut buffer, rest));
                sent += chunk.len() as u64;
                require(chat, UploadChunk::new(*id, offset, chunk, sent == *size).into())?;
            }
        }
        Ok(Some(Arrival::Whole))
    }
}

fn is_message(operation: &Operation) -> bool {
    operation.text().is_some() || matches!(operation, Operation::ScheduleMessage(_))
}

/// Only an attachment is shown as lost. The chat does without a thumbnail, a profile picture or an emoji.
fn can_show_as_lost(file: FileId, operation: &Operation) -> bool {
    is_message(operation) && files_in(operation).contains(&file)
}

/// A refusal is fine: the upload is gone, or expires.
fn cancel(chat: &mut dyn Chat, file: FileId, of: &Import) -> Result<(), Failure> {
    send_upload(chat, CancelUpload { file }.into(), of.author.as_ref(), of.clock).map(drop)
}
