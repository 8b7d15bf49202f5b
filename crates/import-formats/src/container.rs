//! The files of a zip, a tar or a folder. Nothing is unpacked to the disk, and their list is read anew for each walk.

mod tar;
mod zip;

use std::fs::{self, File};
use std::io::{self, BufRead, Read};
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

use rawzip::{CompressionMethod, FileReader, RangeReader, ZipArchiveEntryWayfinder};
use unicode_normalization::UnicodeNormalization;

use crate::error::is_bomb;
use crate::text::label;
use crate::{Error, json, spellings};

pub(crate) use self::tar::Tar;
pub(crate) use self::zip::Zip;

/// How many folders may be around an unpacked export.
const WRAPPERS: usize = 4;

pub(crate) enum Container {
    Zip(Zip),
    Tar(Tar),
    /// Its canonical path.
    Folder(PathBuf),
    /// A file of lines, with the canonical path of its folder.
    Bare(FileReader, Option<PathBuf>),
}

/// Where a file is in its container.
#[derive(Clone)]
pub(crate) enum Entry {
    Zipped {
        at: ZipArchiveEntryWayfinder,
        method: CompressionMethod,
    },
    Loose(Box<Path>, u64),
    /// A part of a tar, or all of a bare file.
    Slice {
        start: u64,
        size: u64,
    },
}

type Visit<'a> = &'a mut dyn FnMut(&str, Entry) -> Result<(), Error>;

impl Entry {
    /// Reading never gives more.
    pub(crate) fn size(&self) -> u64 {
        match self {
            Self::Zipped { at, .. } => at.uncompressed_size_hint(),
            Self::Loose(_, size) | Self::Slice { size, .. } => *size,
        }
    }

    /// The regular file at a path, if that stays inside `root`.
    pub(crate) fn inside(root: &Path, path: &Path) -> Option<Self> {
        let real = path.canonicalize().ok().filter(|real| real.starts_with(root))?;
        let size = real.metadata().ok().filter(fs::Metadata::is_file)?.len();
        Some(Self::Loose(real.into(), size))
    }
}

impl Container {
    /// Visits every file, with its [`normal`] path.
    pub(crate) fn walk(&self, visit: Visit<'_>) -> Result<(), Error> {
        match self {
            Self::Zip(zip) => zip.walk(visit),
            Self::Tar(tar) => tar.walk(visit),
            Self::Folder(root) => walk_folder(root, root, "", None, visit),
            Self::Bare(..) => Ok(()),
        }
    }

    /// The files with such a name, in lower case, that have the fewest folders around them. A folder is not refused, as it may be no export.
    pub(crate) fn outermost(&self, is_wanted: impl Fn(&str) -> bool) -> Result<Vec<(String, Entry)>, Error> {
        let mut found = Vec::new();
        let mut least = usize::MAX;
        for limit in 0..=WRAPPERS {
            let visit: Visit<'_> = &mut |path, entry| {
                let depth = path.matches('/').count();
                if depth <= least && is_wanted(&split(path).1.to_ascii_lowercase()) {
                    if depth < least {
                        least = depth;
                        found.clear();
                    }
                    found.extend((found.len() < 1000).then(|| (path.to_owned(), entry)));
                }
                Ok(())
            };
            let Self::Folder(root) = self else {
                self.walk(visit)?;
                break;
            };
            walk_folder(root, root, "", Some(limit), visit).unwrap_or_default();
            if !found.is_empty() {
                break;
            }
        }
        Ok(found)
    }

    /// Judges by the stated sizes, and that of the outermost package. One that lies is found when its file is read.
    pub(crate) fn require_within(&self, max_bytes: u64, outer_bytes: u64) -> Result<(), Error> {
        let mut total = 0_u64;
        self.walk(&mut |path, entry| {
            total = total.saturating_add(entry.size());
            match &entry {
                _ if total > max_bytes => Err(Error::TooLarge(max_bytes)),
                Entry::Zipped { at, .. }
                    if is_bomb(entry.size(), at.compressed_size_hint()) || is_bomb(total, outer_bytes) =>
                {
                    Err(Error::Ratio(label(path)))
                }
                _ => Ok(()),
            }
        })
    }

    /// Enough of a file to recognise it.
    pub(crate) fn head(&self, path: &str, entry: &Entry) -> Result<Vec<u8>, Error> {
        let mut head = Vec::new();
        self.read(path, entry)?
            .take(64 << 10)
            .read_to_end(&mut head)
            .map_err(|error| Error::reading(path, error))?;
        Ok(head)
    }

    pub(crate) fn read(&self, path: &str, entry: &Entry) -> Result<Box<dyn Read + '_>, Error> {
        Ok(match (self, entry) {
            (_, Entry::Loose(real, size)) => {
                Box::new(File::open(real).map_err(|error| Error::reading(path, error))?.take(*size))
            }
            (Self::Bare(file, _) | Self::Tar(Tar { file, .. }), Entry::Slice { start, size }) => {
                Box::new(RangeReader::new(file, *start..start + size))
            }
            (Self::Zip(zip), Entry::Zipped { at, method }) => {
                zip.read(*at, *method).map_err(|error| Error::damaged(path, error))?
            }
            _ => unreachable!("an entry is read from its own container"),
        })
    }

    pub(crate) fn text(&self, path: &str, entry: &Entry) -> Result<Box<dyn BufRead + '_>, Error> {
        json::decoded(self.read(path, entry)?).map_err(|error| Error::reading(path, error))
    }

    /// Compares a file with its checksum, if it has one.
    pub(crate) fn verify(&self, path: &str, entry: &Entry) -> Result<(), Error> {
        if let Self::Zip(_) = self {
            io::copy(&mut self.read(path, entry)?, &mut io::sink())
                .map_err(|error| Error::reading(path, error))?;
        }
        Ok(())
    }
}

/// The [`normal`] path of an entry of a zip or a tar; `None` for folders and litter.
fn path_of_file(name: &str) -> Result<Option<String>, Error> {
    let path = normal(name)?;
    match name.as_bytes() {
        [b'/' | b'\\', _, ..] | [_, b':', b'/' | b'\\', ..] => Err(Error::Path(label(name))),
        [.., b'/' | b'\\'] => Ok(None),
        _ if path.split('/').any(is_litter) => Ok(None),
        _ => Ok(Some(path)),
    }
}

/// With a `depth`, it goes no deeper, and skips the symbolic links that it would refuse.
fn walk_folder(
    root: &Path,
    folder: &Path,
    prefix: &str,
    depth: Option<usize>,
    visit: Visit<'_>,
) -> Result<(), Error> {
    let names = fs::read_dir(folder).and_then(|all| all.map(|it| Ok(it?.file_name())).collect());
    let mut names: Vec<_> = names.map_err(|error| Error::reading(&folder.to_string_lossy(), error))?;
    names.sort_unstable();
    for name in names.iter().filter(|name| !name.to_string_lossy().split('\\').any(is_litter)) {
        let real = folder.join(name);
        let path = normal(&format!("{prefix}/{}", spellings::decode(name.as_bytes())))?;
        let metadata = real.symlink_metadata().map_err(|error| Error::reading(&path, error))?;
        if metadata.is_file() {
            visit(&path, Entry::Loose(real.into(), metadata.len()))?;
        } else if metadata.is_dir() && depth != Some(0) {
            walk_folder(root, &real, &path, depth.map(|depth| depth - 1), visit)?;
        } else if metadata.is_symlink() {
            match Entry::inside(root, &real) {
                Some(entry) => visit(&path, entry)?,
                None if depth.is_none() => return Err(Error::Symlink(label(&path))),
                None => {}
            }
        }
    }
    Ok(())
}

/// What file managers and file systems add.
fn is_litter(name: &str) -> bool {
    matches!(
        name,
        "__MACOSX" | ".DS_Store" | "Thumbs.db" | "desktop.ini" | "lost+found" | ".AppleDouble" | "@eaDir"
    ) || name.starts_with("._")
        || name.ends_with("Zone.Identifier")
}

/// A relative path with `/`, in NFC.
pub(crate) fn normal(path: &str) -> Result<String, Error> {
    let parts: Vec<_> = path.split(['/', '\\']).filter(|part| !matches!(*part, "" | ".")).collect();
    if parts.contains(&"..") {
        return Err(Error::Path(label(path)));
    }
    Ok(if path.is_ascii() { parts.join("/") } else { parts.join("/").nfc().collect() })
}

/// The folder with its `/`, and the name.
pub(crate) fn split(path: &str) -> (&str, &str) {
    path.split_at(path.rfind('/').map_or(0, |at| at + 1))
}
