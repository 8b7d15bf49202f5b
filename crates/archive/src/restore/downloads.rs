//! What a restore keeps for its next attempt.
//!
//! Every attempt reads the head anew, and replays from the first entry onto a new disk. It takes from here only what the archive
//! names, and checks it by the key or by its digest. So nothing here needs to be synced, and what another archive, key or plan
//! has left cannot reach the restored chat.
//!
//! Pieces are kept as the archive has them: compressed and encrypted. Chunks move from the abandoned disk to the new one, so that
//! they take their room only once.

use std::collections::HashMap;
use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use papo_protocol::log::{Blob, ClusterId, Index};

use super::{Count, Progress, Step};
use crate::format::LOG;
use crate::{Archive, ChunkRef, Folder, Place, random};

/// The folder of a data directory that has a file for each chunk.
const CHUNKS_OF_DISK: &str = "files";
/// That folder of the last attempt.
const UNSORTED: &str = "unsorted";
/// Has a folder for each digest, with the chunks that have it.
const CHUNKS: &str = "chunks";
/// The digests of chunks that were in a bucket, whose entries have a key instead.
const DIGESTS: &str = "digests";
/// The history that the chunks come from.
const SOURCE: &str = "source";
/// The random part of [`Downloads::history`].
const SEED: &str = "seed";

/// A folder on the disk that is being restored to. It must be deleted before the restored chat starts.
#[derive(Debug)]
pub struct Downloads(pub PathBuf);

impl Downloads {
    /// Moves the chunks out of the data directory of a failed attempt, which can then be deleted.
    ///
    /// # Errors
    /// If the disk fails.
    pub fn keep_chunks_of(&self, disk: &Path) -> io::Result<()> {
        let chunks = disk.join(CHUNKS_OF_DISK);
        if !chunks.exists() {
            return Ok(());
        }
        fs::create_dir_all(&self.0)?;
        remove_folder(&self.0.join(UNSORTED))?;
        fs::rename(chunks, self.0.join(UNSORTED))
    }

    /// Returns the same archive, of which each piece is downloaded only once.
    pub(super) fn caching(&self, archive: &Archive) -> Archive {
        let mut copies = archive.clone();
        copies.place = Arc::new(Folder(self.0.clone()));
        let mut caching = archive.clone();
        caching.place = Arc::new(PieceCache { origin: caching.place, dir: self.0.clone(), copies });
        caching
    }

    /// The history of the restored chat, which names its folder in the files' bucket, and so must be the same in each attempt.
    pub(super) fn history(&self) -> io::Result<ClusterId> {
        let path = self.0.join(SEED);
        if !fs::read(&path).is_ok_and(|seed| seed.len() == size_of::<u64>()) {
            let mut file = File::create(&path)?;
            file.write_all(&random().to_le_bytes())?;
            file.sync_all()?;
        }
        let mut seed = [0; size_of::<u64>()];
        let mut file = File::open(path)?;
        file.read_exact(&mut seed)?;
        // A copy of this folder becomes another chat, and must not share the files in the bucket.
        Ok(ClusterId(u64::from_le_bytes(seed) ^ file.metadata()?.ino()))
    }

    /// Prepares the chunks that earlier attempts have read from an archive of the history `source`.
    pub(super) fn chunks(&self, source: Option<ClusterId>, progress: Progress<'_>) -> io::Result<KeptChunks> {
        let sorted = self.0.join(CHUNKS);
        let unsorted = self.0.join(UNSORTED);
        let source = source.map(|it| it.to_string()).unwrap_or_default();
        fs::create_dir_all(&self.0)?;
        if !fs::read_to_string(self.0.join(SOURCE)).is_ok_and(|earlier| earlier == source) {
            // The chunks of another chat would only take room.
            remove_folder(&sorted)?;
            remove_folder(&unsorted)?;
            fs::write(self.0.join(SOURCE), source)?;
        }
        if unsorted.exists() {
            sort(&unsorted, &sorted, progress)?;
        }
        let mut journal = File::options().create(true).append(true).open(self.0.join(DIGESTS))?;
        let lines = fs::read(self.0.join(DIGESTS))?;
        let digests = String::from_utf8_lossy(&lines).lines().filter_map(parse_digest).collect();
        // The last line may be torn.
        journal.write_all(b"\n")?;
        Ok(KeptChunks { dir: sorted, digests, journal })
    }
}

/// Moves each chunk into the folder of its digest.
fn sort(unsorted: &Path, sorted: &Path, progress: Progress<'_>) -> io::Result<()> {
    let mut files = Vec::new();
    collect_files(unsorted, &mut files)?;
    for (done, file) in (1..).zip(&files) {
        let folder = sorted.join(Blob(fs::read(file)?.into()).digest());
        fs::create_dir_all(&folder)?;
        fs::rename(file, folder.join(random().to_string()))?;
        progress(Step::EarlierDownloads, Count { done, total: files.len() as u64 });
    }
    fs::remove_dir_all(unsorted)
}

fn collect_files(folder: &Path, files: &mut Vec<PathBuf>) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if entry.file_type()?.is_dir() {
            collect_files(&entry.path(), files)?;
        } else {
            files.push(entry.path());
        }
    }
    Ok(())
}

fn remove_folder(folder: &Path) -> io::Result<()> {
    if folder.exists() { fs::remove_dir_all(folder) } else { Ok(()) }
}

fn parse_digest(line: &str) -> Option<((Index, u64), blake3::Hash)> {
    let (index, rest) = line.split_once(' ')?;
    let (id, digest) = rest.split_once(' ')?;
    Some(((index.parse().ok()?, id.parse().ok()?), digest.parse().ok()?))
}

/// The chunks that earlier attempts have downloaded.
pub(super) struct KeptChunks {
    dir: PathBuf,
    digests: HashMap<(Index, u64), blake3::Hash>,
    journal: File,
}

impl KeptChunks {
    /// Removes a chunk from here, and returns it. `digest` is that in its entry, if there is one.
    pub(super) fn take(&self, chunk: &ChunkRef, digest: Option<&str>) -> Option<Vec<u8>> {
        let digest = match digest {
            Some(digest) => digest.parse().ok()?,
            None => *self.digests.get(&(chunk.index, chunk.id))?,
        };
        let file = fs::read_dir(self.dir.join(digest.to_string())).ok()?.next()?.ok()?.path();
        let bytes = fs::read(&file).ok()?;
        fs::remove_file(file).ok()?;
        (blake3::hash(&bytes) == digest).then_some(bytes)
    }

    /// Lets the next attempt find a chunk whose entry has no digest.
    pub(super) fn record_digest(&mut self, chunk: &ChunkRef, bytes: &Blob) -> io::Result<()> {
        if self.digests.contains_key(&(chunk.index, chunk.id)) {
            return Ok(());
        }
        self.journal.write_all(format!("{} {} {}\n", chunk.index, chunk.id, bytes.digest()).as_bytes())
    }

    /// Frees the room of the chunks that this attempt has not needed.
    pub(super) fn discard(self) -> io::Result<()> {
        remove_folder(&self.dir)
    }
}

struct PieceCache {
    origin: Arc<dyn Place>,
    dir: PathBuf,
    /// Reads `dir` with the archive's key.
    copies: Archive,
}

impl Place for PieceCache {
    fn get(&self, name: &str) -> io::Result<Option<Vec<u8>>> {
        if !Path::new(name).starts_with(LOG) {
            return self.origin.get(name);
        }
        if self.copies.get(name).is_ok() {
            return self.copies.place.get(name);
        }
        let piece = self.origin.get(name)?;
        if let Some(piece) = &piece {
            // A piece that cannot be kept is downloaded again. The store reports a disk that is full.
            drop(fs::create_dir_all(self.dir.join(LOG)).and_then(|()| fs::write(self.dir.join(name), piece)));
        }
        Ok(piece)
    }

    fn put(&self, name: &str, bytes: Vec<u8>) -> io::Result<()> {
        self.origin.put(name, bytes)
    }

    fn remove(&self, name: &str) -> io::Result<()> {
        self.origin.remove(name)
    }

    fn list(&self, folder: &str, each: &mut dyn FnMut(String, u64)) -> io::Result<()> {
        self.origin.list(folder, each)
    }
}
