//! Reads the files of a backup, and checks them line by line.

use papo_service::Failure;
use serde_json::Value;

use super::FILES;
use super::file_lines::{Checksums, FileLine, Header, Piece};
use super::read::is_end;
use crate::input::files::{self, Item, Items};
use crate::input::source::Source;

/// The pieces of the files, or what is wrong. Each [`Piece::File`] is followed by exactly its bytes, unless a
/// [`Piece::Deleted`], a [`Piece::Lost`] or an error ends it. After an error it goes on with the next file.
pub(crate) struct Pieces {
    lines: Items<Value>,
    checksums: Checksums,
    /// The last header.
    file: Option<Header>,
    /// How many bytes of that file are still to come.
    left: u64,
    state: State,
    /// A header that has shown an error, and follows it.
    held: Option<Piece>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Reading,
    /// The rest of a damaged file is skipped.
    Skipping,
    AfterLastLine,
    Done,
}

impl Pieces {
    pub(crate) fn of(source: &Source, records_checksum: &str) -> Result<Self, Failure> {
        let lines: Items<Value> = match source {
            Source::Directory(dir) => {
                files::values(dir, FILES)?.unwrap_or_else(|| Box::new(std::iter::empty()))
            }
            Source::Stream(name, stored) => {
                let mut lines = files::lines(name, stored.read()?).peekable();
                let is = |item: &Item<Value>, test: fn(&Value) -> bool| item.record.as_ref().is_ok_and(test);
                // The line that ends the records may be damaged.
                while lines
                    .next_if(|item| !is(item, |it| it["file"].is_object()))
                    .is_some_and(|item| !is(&item, is_end))
                {}
                Box::new(lines)
            }
        };
        Ok(Self::in_lines(lines, records_checksum))
    }

    /// Reads the lines that follow the records.
    pub(crate) fn in_lines(lines: Items<Value>, records_checksum: &str) -> Self {
        let checksums = Checksums::new(records_checksum);
        Self { lines, checksums, file: None, left: 0, state: State::Reading, held: None }
    }

    /// For taking single files, which have checksums of their own. What is no backup at all has none.
    pub(super) fn of_single_files(source: &Source) -> Self {
        Self::of(source, "").unwrap_or_else(|_| Self::in_lines(Box::new(std::iter::empty()), ""))
    }

    /// Skips to the next file.
    pub(super) fn next_header(&mut self) -> Option<Header> {
        self.find_map(|piece| if let Ok(Piece::File(header)) = piece { Some(header) } else { None })
    }

    fn number(&self) -> u64 {
        self.file.as_ref().map_or(0, |file| file.number)
    }

    /// Returns `None` for what is skipped, and for the last line.
    fn accept(&mut self, value: Value) -> Result<Option<Piece>, String> {
        let FileLine { piece, lost, checksum, .. } =
            serde_json::from_value(value).map_err(|error| error.to_string())?;
        let was_skipping = self.state == State::Skipping;
        let is_intact = self.checksums.add(&piece) == checksum;
        let (before, lacks_bytes) = (self.number(), self.left > 0);
        let require_earlier = |number: u64| match () {
            () if was_skipping => Ok(()),
            () if lacks_bytes => Err("the file before it lacks bytes".to_owned()),
            () if number != before => Err("files before it are missing or out of order".to_owned()),
            () => Ok(()),
        };
        match &piece {
            Piece::Files(number) => {
                self.state = State::AfterLastLine;
                require_earlier(*number)?;
                // After other damage it cannot match.
                let matches = is_intact || was_skipping;
                matches.then_some(None).ok_or_else(|| "the checksum of all files does not match".to_owned())
            }
            Piece::Data(_) | Piece::Deleted(_) | Piece::Lost(_) if was_skipping => Ok(None),
            _ if !is_intact => Err("its checksum does not match, or a line before it is missing".to_owned()),
            Piece::File(header) => {
                (self.file, self.left, self.state) = (Some(header.clone()), header.size, State::Reading);
                if let Err(why) = require_earlier(header.number.wrapping_sub(1)) {
                    self.held = Some(piece);
                    return Err(why);
                }
                Ok(Some(piece))
            }
            Piece::Data(bytes) if lacks_bytes && bytes.len() as u64 <= self.left => {
                self.left -= bytes.len() as u64;
                Ok(Some(piece))
            }
            Piece::Deleted(file) if lacks_bytes => {
                self.left = 0;
                Ok(Some(if lost { Piece::Lost(*file) } else { piece }))
            }
            Piece::Data(_) | Piece::Deleted(_) | Piece::Lost(_) => {
                Err("it is beyond the end of its file".to_owned())
            }
        }
    }
}

impl Iterator for Pieces {
    type Item = Result<Piece, String>;

    fn next(&mut self) -> Option<Self::Item> {
        while self.held.is_none() && self.state != State::Done {
            let was_last = self.state == State::AfterLastLine;
            let Some(Item { place, record }) = self.lines.next() else {
                self.state = State::Done;
                let cut = format!(
                    "the backup is incomplete: it is cut off in its files, at number {}",
                    self.number()
                );
                return (!was_last).then_some(Err(cut));
            };
            if was_last {
                self.state = State::Done;
                return Some(Err(format!(
                    "{place}: this follows the end of the backup. Import each backup by itself"
                )));
            }
            let within =
                self.file.as_ref().filter(|_| self.left > 0).map(|file| format!(" (file {})", file.id));
            match record.and_then(|value| self.accept(value)) {
                Ok(None) => {}
                Ok(Some(piece)) => return Some(Ok(piece)),
                Err(why) => {
                    if self.held.is_none() && self.state == State::Reading {
                        (self.state, self.left) = (State::Skipping, 0);
                    }
                    return Some(Err(format!("{place} is damaged{}: {why}", within.unwrap_or_default())));
                }
            }
        }
        self.held.take().map(Ok)
    }
}
