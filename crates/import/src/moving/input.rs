//! Tells the export of another chat from everything else that can be imported.

use std::fs::File;
use std::io::{self, Cursor, Read, Seek};
use std::path::{Path, PathBuf};

use papo_import_formats::{Error, Export, Input, Options, may_be_export};
use papo_service::stage::Stage;
use papo_service::{Failure, MessageReserve};

use super::MovingSettings;
use crate::backup::STREAM;
use crate::input::source::{Source, Stored};
use crate::input::spool::Spool;
use crate::scratch::{folders, spare_bytes};

const HEAD_BYTES: u64 = 4096;
const TABLE_BYTES: u64 = 16 << 20;

/// What a path has turned out to hold.
pub enum Opened {
    /// An export of Slack or Mattermost.
    Export(Box<Export>),
    /// A backup, or the files of the old system.
    Other(Source),
}

/// Opens a folder, a file or standard input.
pub fn open(path: &Path, settings: &MovingSettings, reserve: MessageReserve) -> Result<Opened, Failure> {
    let is_stdin = path.as_os_str() == STREAM;
    let name = if is_stdin { "standard input".to_owned() } else { path.display().to_string() };
    let unreadable = |error: io::Error| Failure::failed(format!("cannot read {name}: {error}"));
    let refused = |error: Error| Failure::failed(format!("{error}\nNothing was imported."));
    let unless_blank = |source: Source| match &source {
        Source::Stream(_, stored) if stored.is_blank()? => Err(refused(Error::Empty(name.clone()))),
        _ => Ok(Opened::Other(source)),
    };
    let (input, other) = if !is_stdin && path.is_dir() {
        (Input::Folder(path.to_owned()), Source::open(path)?)
    } else if !is_stdin && path.is_file() {
        let folder = path.parent().map(|folder| Path::new(".").join(folder));
        (Input::File(File::open(path).map_err(unreadable)?, folder), Source::open(path)?)
    } else {
        let (kind, mut pipe): (_, Box<dyn Read>) = if is_stdin {
            ("standard input", Box::new(io::stdin()))
        } else {
            ("backup", Box::new(File::open(path).map_err(unreadable)?))
        };
        let mut head = Vec::new();
        pipe.by_ref().take(HEAD_BYTES).read_to_end(&mut head).map_err(unreadable)?;
        let (is_export, pipe) = (may_be_export(&head), Cursor::new(head).chain(pipe));
        if !is_export {
            return unless_blank(Source::Stream(kind, Stored::pipe(Spool::new(pipe))));
        }
        let file = copy(pipe, reserve).map_err(unreadable)?;
        (Input::File(file.try_clone().map_err(unreadable)?, None), Source::Stream(kind, Stored::file(file)))
    };
    let probe = folders().find_map(|folder| tempfile::tempfile_in(folder).ok());
    let options = Options {
        max_bytes: settings.max_size.0,
        scratch: folders().map(PathBuf::from).collect(),
        scratch_bytes: probe.map_or(0, |file| spare_bytes(&file, reserve).max(TABLE_BYTES)),
        public_teams: settings.public_team.clone(),
    };
    let mut stage = Stage::new("reading the export", "messages");
    match Export::open(input, &options, &mut |messages| stage.reached(messages, None)) {
        Ok(Some(export)) => Ok(Opened::Export(Box::new(export))),
        Ok(None) => unless_blank(other),
        Err(error) => Err(refused(error)),
    }
}

/// A zip is read from its end. The disk may be a servidor's, which must not be filled.
fn copy(mut pipe: impl Read, reserve: MessageReserve) -> io::Result<File> {
    let no_room = || io::Error::other("there is no room for a copy of it. Set TMPDIR to a folder with room");
    let mut file = folders().find_map(|folder| tempfile::tempfile_in(folder).ok()).ok_or_else(no_room)?;
    io::copy(&mut pipe.by_ref().take(spare_bytes(&file, reserve).max(TABLE_BYTES)), &mut file)?;
    if pipe.read(&mut [0])? > 0 {
        return Err(no_room());
    }
    file.rewind().map(|()| file)
}

pub(super) fn read_table(path: &Path) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    if File::open(path)?.take(TABLE_BYTES + 1).read_to_end(&mut bytes)? as u64 > TABLE_BYTES {
        return Err(io::Error::other("a table of people has at most 16 MiB"));
    }
    Ok(bytes)
}
