//! Finds an export inside its packaging, such as a zip in a zip, or a compressed tar.

use std::fs::File;
use std::io::{self, Read, Write};
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use flate2::read::MultiGzDecoder;
use rawzip::{FileReader, RangeReader};

use crate::container::{Container, Entry, Tar, Zip, split};
use crate::error::is_bomb;
use crate::text::label;
use crate::{Error, Format, Input, Options, mattermost, slack};

const THE_FILE: &str = "the file";
const HEAD_BYTES: u64 = 4096;
/// How often an export may have been packed. A zip can contain itself.
const LAYERS: usize = 4;
const PACKAGE_ENDINGS: [&str; 5] = [".zip", ".tar", ".tgz", ".tar.gz", ".jsonl.gz"];

/// An export that has not been read yet.
pub(crate) struct Found {
    pub(crate) container: Container,
    pub(crate) format: Format,
    /// Slack's folder, or Mattermost's file.
    pub(crate) path: String,
    pub(crate) entry: Entry,
}

enum Kind {
    Zip,
    Tar,
    /// Mattermost's file by itself.
    Lines,
    /// Mattermost's file, reformatted or without its first line.
    Misshapen,
    /// One of the others, compressed.
    Gzip,
}

impl Kind {
    fn of(head: &[u8]) -> Option<Self> {
        if !head.starts_with(b"\x1f\x8b") {
            return Self::of_uncompressed(head);
        }
        let mut inner = Vec::new();
        let _cut_short = MultiGzDecoder::new(head).take(HEAD_BYTES).read_to_end(&mut inner);
        Self::of_uncompressed(&inner).map(|_| Self::Gzip)
    }

    fn of_uncompressed(head: &[u8]) -> Option<Self> {
        if Zip::begins(head) {
            Some(Self::Zip)
        } else if Tar::begins(head) {
            Some(Self::Tar)
        } else if mattermost::begins(head) {
            Some(Self::Lines)
        } else {
            mattermost::resembles(head).then_some(Self::Misshapen)
        }
    }
}

/// Whether a stream may be an export, by its first 4 KiB.
pub fn may_be_export(head: &[u8]) -> bool {
    Kind::of(head).is_some()
}

/// Returns `None` for anything but an export.
pub(crate) fn find(input: Input, options: &Options) -> Result<Option<Found>, Error> {
    match input {
        Input::Folder(path) => in_folder(&path, options),
        Input::File(file, folder) => in_file(file, folder, options),
    }
}

fn in_folder(path: &Path, options: &Options) -> Result<Option<Found>, Error> {
    let container =
        Container::Folder(path.canonicalize().map_err(|error| Error::reading("the folder", error))?);
    // A folder may be something else, to which no limit applies.
    let Some((format, path, entry)) = recognise(&container)? else { return Ok(None) };
    container.require_within(options.max_bytes, u64::MAX)?;
    Ok(Some(Found { container, format, path, entry }))
}

fn in_file(mut file: File, mut folder: Option<PathBuf>, options: &Options) -> Result<Option<Found>, Error> {
    let unreadable = |error| Error::reading(THE_FILE, error);
    let outer_bytes = file.metadata().map_err(unreadable)?.len();
    let mut copier = Copier { options, outer_bytes, room: options.scratch_bytes };
    for _ in 0..LAYERS {
        let size = file.metadata().map_err(unreadable)?.len();
        let mut head = vec![0; size.min(HEAD_BYTES) as usize];
        file.read_exact_at(&mut head, 0).map_err(unreadable)?;
        let container = match Kind::of(&head) {
            None if Zip::is_last_part(&file, size) => return Err(Error::Split),
            None => return Ok(None),
            Some(Kind::Misshapen) => return Err(Error::Misshapen),
            Some(Kind::Zip) => Container::Zip(Zip::open(file)?),
            Some(Kind::Tar) => Container::Tar(Tar::new(file, size)),
            Some(Kind::Gzip) => {
                let compressed = RangeReader::new(FileReader::from(file), 0..size);
                file = copier.copy(THE_FILE, MultiGzDecoder::new(compressed))?;
                continue;
            }
            Some(Kind::Lines) if size > options.max_bytes => return Err(Error::TooLarge(options.max_bytes)),
            Some(Kind::Lines) => {
                return Ok(Some(Found {
                    container: Container::Bare(file.into(), folder.and_then(|it| it.canonicalize().ok())),
                    format: Format::Mattermost,
                    path: THE_FILE.to_owned(),
                    entry: Entry::Slice { start: 0, size },
                }));
            }
        };
        container.require_within(options.max_bytes, outer_bytes)?;
        if let Some((format, path, entry)) = recognise(&container)? {
            return Ok(Some(Found { container, format, path, entry }));
        }
        let Some((path, entry)) = inner_package(&container)? else {
            return refuse_empty(&container).map(|()| None);
        };
        file = copier.copy(&path, container.read(&path, &entry)?)?;
        // The files beside the outer package are no part of the export.
        folder = None;
    }
    Err(Error::Nested)
}

/// Fails for a package whose only file of lines is empty, as a failed export of Mattermost leaves it.
fn refuse_empty(container: &Container) -> Result<(), Error> {
    match &container.outermost(|name| name.contains(".json"))?[..] {
        [(path, entry)] if container.head(path, entry)?.trim_ascii().is_empty() => {
            Err(Error::Empty(label(path)))
        }
        _ => Ok(()),
    }
}

fn inner_package(container: &Container) -> Result<Option<(String, Entry)>, Error> {
    let mut packages = container.outermost(|name| PACKAGE_ENDINGS.iter().any(|it| name.ends_with(it)))?;
    packages.retain(|(path, entry)| container.head(path, entry).is_ok_and(|head| may_be_export(&head)));
    match &packages[..] {
        [(one, _), (other, _), ..] => Err(Error::Several(label(one), label(other))),
        _ => Ok(packages.pop()),
    }
}

/// Unpacks inner packages into files without a name, because they are not read in order.
struct Copier<'a> {
    options: &'a Options,
    /// The size of the file that the operator gave.
    outer_bytes: u64,
    room: u64,
}

impl Copier<'_> {
    fn copy(&mut self, path: &str, mut bytes: impl Read) -> Result<File, Error> {
        let no_room = || Error::Scratch(io::ErrorKind::StorageFull.into());
        let mut file = crate::sorter::temporary_file(&self.options.scratch).map_err(Error::Scratch)?;
        let mut block = vec![0; 64 << 10];
        let mut size = 0;
        loop {
            let length = bytes.read(&mut block).map_err(|error| Error::reading(path, error))?;
            if length == 0 {
                return Ok(file);
            }
            size += length as u64;
            if size > self.options.max_bytes {
                return Err(Error::TooLarge(self.options.max_bytes));
            }
            if is_bomb(size, self.outer_bytes) {
                return Err(Error::Ratio(label(path)));
            }
            self.room = self.room.checked_sub(length as u64).ok_or_else(no_room)?;
            file.write_all(&block[..length]).map_err(Error::Scratch)?;
        }
    }
}

/// Finds Slack's folder or Mattermost's file. Files further inside may be attachments.
fn recognise(container: &Container) -> Result<Option<(Format, String, Entry)>, Error> {
    let mut found: Option<(Format, String, Entry)> = None;
    let mut candidates = container.outermost(|name| slack::is_list(name) || name.ends_with(".jsonl"))?;
    if candidates.is_empty() {
        // Mattermost's file has whatever name its operator has typed.
        candidates = container.outermost(|name| name.contains("json"))?;
    }
    for (path, entry) in &candidates {
        let head = match container.head(path, entry) {
            Err(_) if matches!(container, Container::Folder(_)) => continue,
            head => head?,
        };
        let (folder, name) = split(path);
        // The old system has the same two lists, and its messages beside them.
        let is_of_old_system = candidates.iter().any(|(other, _)| split(other) == (folder, "messages.jsonl"));
        let (format, path) = if !is_of_old_system && slack::begins(name, &head) {
            (Format::Slack, slack::root(folder))
        } else if mattermost::begins(&head) {
            (Format::Mattermost, path.as_str())
        } else {
            continue;
        };
        if let Some((_, other, _)) = found.as_ref().filter(|(_, other, _)| other != path) {
            return Err(Error::Several(label(&format!("./{other}")), label(&format!("./{path}"))));
        }
        found = Some((format, path.to_owned(), entry.clone()));
    }
    if found.is_none() {
        // Damage may be why nothing was recognised.
        let mut likely = candidates.iter().filter(|(path, _)| path.ends_with(".jsonl"));
        likely.try_for_each(|(path, entry)| container.verify(path, entry))?;
    }
    Ok(found)
}
