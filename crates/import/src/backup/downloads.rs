//! Copies the chat's files into a backup, a few chunks at a time.

use std::io;

use papo_protocol::log::Index;
use papo_protocol::operation::SetAvatar;
use papo_protocol::query::{DescribeFile, Download, FileState, Query, QueryReply};
use papo_protocol::wire::reply::{Answer, Reply};
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{CHUNK_BYTES, FileId, Operation, Refusal};
use papo_service::Failure;
use papo_service::stage::{Stage, note};

use super::FILES;
use super::earlier::EarlierBackups;
use super::file_lines::{Checksums, FileCount, FileLine, Header, Piece};
use super::format::{End, Sink};
use crate::chat::{Chat, Pages};

/// The files that an operation attaches to a message, or makes a profile picture, the team's picture or an emoji.
pub(crate) fn files_in(operation: &Operation) -> Vec<FileId> {
    match (operation, operation.extensions()) {
        (Operation::SetAvatar(SetAvatar { file }), _) => file.iter().copied().collect(),
        (Operation::SetTeamPicture(picture), _) => picture.file.into_iter().collect(),
        (Operation::AddEmoji(emoji), _) => vec![emoji.file],
        (Operation::ScheduleMessage(scheduled), _) => scheduled.0.files.clone(),
        (_, Some(extensions)) => extensions.files.iter().map(|file| file.id).collect(),
        _ => Vec::new(),
    }
}

/// Writes the files of the records up to `end`, if that announces any. The log is read again, because a list of the files would
/// grow with their number.
pub fn write_files(
    chat: &mut dyn Chat,
    sink: &mut impl Sink,
    end: &End,
    mut earlier: EarlierBackups<'_>,
    failed: &impl Fn(io::Error) -> Failure,
) -> Result<FileCount, Failure> {
    let Some(total) = end.file_bytes else { return Ok(FileCount::default()) };
    let checksums = Checksums::new(end.checksum.as_deref().unwrap_or_default());
    let (count, stage) = (FileCount::default(), Stage::new("copying files", "MiB"));
    let mut copier = Copier { sink, failed, upto: end.end, checksums, number: 0, count, total, stage };
    let mut pages = Pages::new(0, end.end);
    while pages.after < end.end
        && let Some(page) = pages.next(chat)?
    {
        for record in page.entries.iter().filter(|record| record.index <= end.end) {
            for file in files_in(&record.operation) {
                copier.copy_with_thumbnail(chat, &mut earlier, record.index, file)?;
            }
        }
    }
    copier.write(Piece::Files(copier.number))?;
    Ok(copier.count)
}

/// What the chat has of a file, after it has applied `seen`.
pub(crate) fn describe(chat: &mut dyn Chat, file: FileId, seen: Index) -> Result<Option<FileState>, Failure> {
    match found(chat.reply(read(DescribeFile { file, backup: true }, seen))?)? {
        Some(Answer::Read(QueryReply::DescribeFile(state))) => Ok(Some(*state)),
        Some(_) => Err(Failure::failed("unexpected answer: not the description of a file")),
        None => Ok(None),
    }
}

/// How the download of a file has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Downloaded {
    /// All its bytes have come.
    Whole,
    /// It was deleted meanwhile.
    Deleted,
    /// No servidor has the rest.
    Lost,
}

/// Gives the chunks of a file to `take`, in order. `label` names the file in errors.
pub fn download(
    chat: &mut dyn Chat,
    file: FileId,
    size: u64,
    seen: Index,
    label: &str,
    mut take: impl FnMut(Vec<u8>) -> Result<(), Failure>,
) -> Result<Downloaded, Failure> {
    let mut copied = 0;
    while copied < size {
        let offsets: Vec<u64> = (copied..size).step_by(CHUNK_BYTES).take(chat.in_flight()).collect();
        let requests = offsets.iter().map(|&offset| read(Download { file, offset, backup: true }, seen));
        for (offset, reply) in offsets.iter().zip(chat.replies(requests.collect())) {
            // A servidor of another release may have chunks of another size.
            if *offset != copied {
                break;
            }
            if reply.as_ref().is_ok_and(says_lost) {
                return Ok(Downloaded::Lost);
            }
            let data = match reply.and_then(found).map_err(|why| unread(label, &why))? {
                Some(Answer::Read(QueryReply::Download(part))) => part.data,
                Some(_) => Vec::new(),
                None => return Ok(Downloaded::Deleted),
            };
            copied += data.len() as u64;
            if data.is_empty() || copied > size {
                return Err(unread(label, &Failure::failed(format!("it does not have {size} bytes"))));
            }
            take(data)?;
        }
    }
    Ok(Downloaded::Whole)
}

fn read(query: impl Into<Query>, seen: Index) -> Request {
    // A servidor that lags behind would take a new file for a deleted one.
    Request { seen, ..Request::new(Body::read(query)) }
}

fn says_lost(reply: &Reply) -> bool {
    reply.answer.as_ref().is_err_and(|refused| refused.reason == Refusal::FileLost.into())
}

/// The answer, or `None` if there is no such file.
fn found(reply: Reply) -> Result<Option<Answer>, Failure> {
    match reply.answer {
        Err(refused) if refused.reason == Refusal::NoSuchFile.into() => Ok(None),
        answer => answer.map(Some).map_err(|refused| Failure::failed(refused.to_string())),
    }
}

struct Copier<'a, S, F> {
    sink: &'a mut S,
    failed: &'a F,
    upto: Index,
    checksums: Checksums,
    /// That of the last header.
    number: u64,
    count: FileCount,
    /// The bytes that were announced.
    total: u64,
    stage: Stage,
}

impl<S: Sink, F: Fn(io::Error) -> Failure> Copier<'_, S, F> {
    fn copy_with_thumbnail(
        &mut self,
        chat: &mut dyn Chat,
        earlier: &mut EarlierBackups<'_>,
        index: Index,
        file: FileId,
    ) -> Result<(), Failure> {
        let upto = self.upto;
        let look_up = |chat: &mut dyn Chat, file| {
            describe(chat, file, upto).map_err(|why| unread(&label(index, file), &why))
        };
        let Some(state) = look_up(chat, file)? else { return Ok(()) };
        if let Some(thumbnail) = state.info.thumbnail
            && let Some(thumbnail) = look_up(chat, thumbnail)?
        {
            self.copy(chat, earlier, index, thumbnail)?;
        }
        self.copy(chat, earlier, index, state)
    }

    fn copy(
        &mut self,
        chat: &mut dyn Chat,
        earlier: &mut EarlierBackups<'_>,
        index: Index,
        state: FileState,
    ) -> Result<(), Failure> {
        let (file, size, name, thumbnail) =
            (state.info.id, state.info.size, state.info.name, state.info.thumbnail);
        self.number += 1;
        let header = Header { number: self.number, index, id: file, name, size, thumbnail };
        self.write(Piece::File(header.clone()))?;
        let mut copied = 0;
        let downloaded = download(chat, file, size, self.upto, &label(index, file), |data| {
            copied += data.len() as u64;
            self.stage.reached((self.count.bytes + copied) >> 20, Some(self.total >> 20));
            self.write(Piece::Data(data))
        })?;
        match downloaded {
            Downloaded::Whole => self.count.add(size),
            Downloaded::Deleted => self.write(Piece::Deleted(file))?,
            Downloaded::Lost => self.finish_lost(earlier, &header, copied)?,
        }
        Ok(())
    }

    /// Ends a file of which the chat has given only the first `copied` bytes.
    fn finish_lost(
        &mut self,
        earlier: &mut EarlierBackups<'_>,
        file: &Header,
        copied: u64,
    ) -> Result<(), Failure> {
        let Some(backup) = earlier.find(file)? else {
            note(format_args!("{file} is lost, so the backup lacks its bytes"));
            self.count.lost += 1;
            return self.write(Piece::Lost(file.id));
        };
        backup.read(file, copied, |bytes| self.write(Piece::Data(bytes.to_vec())))?;
        note(format_args!("{file} is lost in the chat, and was taken from an earlier backup"));
        self.count.add(file.size);
        Ok(())
    }

    fn write(&mut self, piece: Piece) -> Result<(), Failure> {
        let end = matches!(piece, Piece::Files(_)).then_some(self.upto);
        let lost = matches!(piece, Piece::Lost(_));
        let line = FileLine { end, lost, checksum: self.checksums.add(&piece), piece };
        self.sink.line(FILES, &line).map_err(self.failed)
    }
}

fn label(index: Index, file: FileId) -> String {
    format!("file {file} of record {index}")
}

fn unread(label: &str, why: &Failure) -> Failure {
    Failure::failed(format!(
        "cannot read {label}: {why}\nTry again when all servidores and their bucket answer; --no-files leaves all files out"
    ))
}
