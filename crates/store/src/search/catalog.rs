//! The segments in the folder. They do not overlap, and there may be gaps between them.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io;
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, AtomicU64};
use std::sync::{Mutex, MutexGuard, Once, PoisonError};

use papo_chat::search::terms::Posting;
use papo_protocol::log::Index;
use rustix::io::Errno;

use super::segment::{self, Header};
use crate::directory::create_subfolder;
use crate::disk_error::DiskError;
use crate::views::ViewsReader;

/// The name of a segment while it is written.
const UNFINISHED: &str = "unfinished";

/// The folder, as both threads see it.
#[derive(Debug)]
pub(crate) struct Catalog {
    folder: PathBuf,
    /// By their first entries. Files are opened and removed under this lock.
    segments: Mutex<BTreeMap<Index, Header>>,
    first_load: Once,
    /// How many entries are covered, for a thread that must not wait for the disk.
    pub(crate) indexed: AtomicU64,
    /// Asks the indexer to build all segments again.
    pub(crate) is_outdated: AtomicBool,
}

impl Catalog {
    pub(crate) fn new(folder: PathBuf) -> Self {
        let (segments, indexed, is_outdated) = Default::default();
        Self { folder, segments, first_load: Once::new(), indexed, is_outdated }
    }

    /// All segments, oldest first.
    pub(super) fn segments(&self) -> Vec<Header> {
        self.lock().values().copied().collect()
    }

    /// The stretches up to `applied` that no segment covers, oldest first.
    pub(super) fn gaps(&self, applied: Index) -> Vec<RangeInclusive<Index>> {
        let (mut gaps, mut next) = (Vec::new(), 1);
        for header in self.lock().values() {
            gaps.push(next..=applied.min(header.first - 1));
            next = header.last + 1;
        }
        gaps.push(next..=applied);
        gaps.retain(|gap| !gap.is_empty());
        gaps
    }

    pub(super) fn missing(&self, applied: Index) -> Index {
        self.gaps(applied).iter().map(|gap| gap.end() + 1 - gap.start()).sum()
    }

    /// Opens the segment that covers an entry.
    pub(super) fn open(&self, entry: Index) -> Option<(Header, File)> {
        let segments = self.lock();
        let header = *segments.range(..=entry).next_back().filter(|(_, header)| entry <= header.last)?.1;
        let opened = File::open(self.folder.join(header.file_name()));
        drop(segments);
        opened.map(|file| (header, file)).map_err(|error| self.discard_damaged(&header, &error.into())).ok()
    }

    /// Removes a segment that cannot be read, so that it is built again.
    pub(super) fn discard_damaged(&self, header: &Header, error: &DiskError) {
        if !is_temporary(error) {
            tracing::warn!(segment = header.file_name(), %error, "rebuilding a part of the search index");
            // The indexer finds a file that stays.
            let _ = self.discard(header);
        }
    }

    pub(super) fn discard(&self, header: &Header) -> io::Result<()> {
        let mut segments = self.lock();
        if segments.get(&header.first) != Some(header) {
            return Ok(());
        }
        segments.remove(&header.first);
        remove(&self.folder.join(header.file_name()))
    }

    /// Removes all segments, also those that were not loaded.
    pub(super) fn clear(&self) -> io::Result<()> {
        let mut segments = self.lock();
        segments.clear();
        remove(&self.folder)
    }

    /// Writes a segment, which replaces all that it overlaps.
    pub(super) fn add(&self, mut header: Header, postings: &[Posting]) -> io::Result<()> {
        let unfinished = self.folder.join(UNFINISHED);
        create_subfolder(&self.folder)?;
        let written = File::create(&unfinished).and_then(|file| segment::write(file, &mut header, postings));
        let added = written.and_then(|()| {
            let mut segments = self.lock();
            for old in overlapping(&segments, &header) {
                segments.remove(&old.first);
                remove(&self.folder.join(old.file_name()))?;
            }
            fs::rename(&unfinished, self.folder.join(header.file_name()))?;
            segments.insert(header.first, header);
            Ok(())
        });
        added.or_else(|error| remove(&unfinished).and(Err(error)))
    }

    /// Reads the folder, unless that was done before. After a failure, [`Catalog::reconcile`] tries again.
    pub(super) fn load_once(&self, views: &ViewsReader) {
        self.first_load.call_once(|| drop(self.reconcile(views)));
    }

    /// Reads the folder if files have come or gone. Removes all that is no segment of this log.
    pub(super) fn reconcile(&self, views: &ViewsReader) -> Result<(), DiskError> {
        let files = match fs::read_dir(&self.folder) {
            Ok(files) => files.map(|file| Ok(file?.path())).collect::<io::Result<Vec<_>>>()?,
            Err(error) if error.kind() == io::ErrorKind::NotFound => Vec::new(),
            Err(error) if error.kind() == io::ErrorKind::NotADirectory => return Ok(remove(&self.folder)?),
            Err(error) => return Err(error.into()),
        };
        if files.len() == self.lock().len() {
            return Ok(());
        }
        let (mut segments, mut unusable) = (BTreeMap::new(), 0);
        for path in files {
            let header = File::open(&path).map_err(DiskError::from).and_then(|file| Header::read(&file));
            let header = match header {
                Ok(header) if views.has_log(header.log, header.as_of)? => Some(header),
                Err(error) if is_temporary(&error) => return Err(error),
                _ => None,
            };
            // A power cut can bring back a file that was replaced.
            match header.filter(|it| path.ends_with(it.file_name()) && overlapping(&segments, it).is_empty())
            {
                Some(header) => drop(segments.insert(header.first, header)),
                None => {
                    unusable += 1;
                    remove(&path)?;
                }
            }
        }
        if unusable > 0 {
            tracing::warn!(
                files = unusable,
                "removed from the search index: damaged, or of another log or version"
            );
        }
        *self.lock() = segments;
        Ok(())
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<Index, Header>> {
        self.segments.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn overlapping(segments: &BTreeMap<Index, Header>, with: &Header) -> Vec<Header> {
    let earlier = segments.range(..=with.last).rev().map(|(_, header)| *header);
    earlier.take_while(|header| header.last >= with.first).collect()
}

/// Whether the process has run out of open files, which says nothing about the segment.
fn is_temporary(error: &DiskError) -> bool {
    matches!(error, DiskError::Io(error) if matches!(Errno::from_io_error(error), Some(Errno::MFILE | Errno::NFILE)))
}

fn remove(path: &Path) -> io::Result<()> {
    match if path.is_dir() { fs::remove_dir_all(path) } else { fs::remove_file(path) } {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        removed => removed,
    }
}
