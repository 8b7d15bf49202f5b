//! Where backups are kept: in a folder, or under a prefix of a bucket.

use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
use std::path::{Path, PathBuf};

use papo_bucket::{Address, S3Settings};
use papo_import::Stored;
use papo_import::backup::mebibytes;
use papo_service::Failure;

use crate::s3::{self, Bucket, Upload};

const UNFINISHED: &str = "unfinished.part";

pub(super) enum Destination {
    Folder(PathBuf),
    Bucket(Bucket, Address),
}

/// A backup that is being written. It has no name yet, and leaves nothing behind if it is dropped.
pub(super) enum Draft {
    File(Unfinished),
    Object(Upload),
}

pub(super) struct Unfinished {
    file: BufWriter<File>,
    path: PathBuf,
    /// It is locked.
    folder: File,
}

impl Destination {
    pub(super) fn open(argument: &Path, settings: &S3Settings) -> Result<Self, Failure> {
        Ok(match s3::address(argument.as_os_str())? {
            Some(address) => Self::Bucket(Bucket::open(settings, &address)?, address),
            None => Self::Folder(argument.to_owned()),
        })
    }

    /// How messages call a backup, or the destination itself if `name` is empty.
    pub(super) fn show(&self, name: &str) -> String {
        match self {
            Self::Folder(dir) if name.is_empty() => dir.display().to_string(),
            Self::Folder(dir) => dir.join(name).display().to_string(),
            Self::Bucket(_, address) if name.is_empty() => address.to_string(),
            Self::Bucket(_, address) => format!("{address}/{name}"),
        }
    }

    pub(super) fn failed(&self, name: &str, error: &io::Error) -> Failure {
        Failure::disk(format!("{}: {error}", self.show(name)))
    }

    pub(super) fn names(&self) -> Result<Vec<String>, Failure> {
        let names = match self {
            Self::Folder(dir) => match fs::read_dir(dir) {
                Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(Vec::new()),
                entries => {
                    entries.map(|all| all.flatten().flat_map(|it| it.file_name().into_string()).collect())
                }
            },
            Self::Bucket(bucket, address) => bucket.names(&address.path),
        };
        names.map_err(|error| self.failed("", &error))
    }

    pub(super) fn read(&self, name: &str) -> Result<Stored, Failure> {
        let stored = match self {
            Self::Folder(dir) => File::open(dir.join(name)).map(Stored::file),
            Self::Bucket(bucket, address) => {
                bucket.object(&address.path.clone().join(name)).map(Stored::from)
            }
        };
        stored.map_err(|error| self.failed(name, &error))
    }

    pub(super) fn remove(&self, name: &str) -> Result<(), Failure> {
        let removed = match self {
            Self::Folder(dir) => fs::remove_file(dir.join(name)),
            Self::Bucket(bucket, address) => bucket.remove(&address.path.clone().join(name)),
        };
        removed.map_err(|error| self.failed(name, &error))
    }

    pub(super) fn begin(&self, name: &str) -> Result<Draft, Failure> {
        let failed = |error| self.failed("", &error);
        let dir = match self {
            Self::Folder(dir) => dir,
            Self::Bucket(bucket, address) => {
                return bucket.upload(&address.path.clone().join(name)).map(Draft::Object).map_err(failed);
            }
        };
        fs::DirBuilder::new().recursive(true).mode(0o700).create(dir).map_err(failed)?;
        let folder = File::open(dir).map_err(failed)?;
        // Some network file systems cannot lock a folder. There, two writers spoil the file, and it fails its check.
        if let Err(fs::TryLockError::WouldBlock) = folder.try_lock() {
            return Err(Failure::failed(format!("another backup is being written to {}", dir.display())));
        }
        let path = dir.join(UNFINISHED);
        let file = File::options().write(true).create(true).truncate(true).mode(0o600).open(&path);
        Ok(Draft::File(Unfinished { file: BufWriter::new(file.map_err(failed)?), path, folder }))
    }

    /// Gives a draft its name, and fails unless `verify` accepts what is read back.
    pub(super) fn finish<T>(
        &self,
        draft: Draft,
        name: &str,
        verify: impl FnOnce(&str) -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        let failed = |error| self.failed(name, &error);
        match draft {
            Draft::File(mut draft) => {
                draft.file.flush().and_then(|()| draft.file.get_ref().sync_all()).map_err(failed)?;
                let verified = verify(UNFINISHED)?;
                let path = draft.path.with_file_name(name);
                fs::rename(&draft.path, path).and_then(|()| draft.folder.sync_all()).map_err(failed)?;
                Ok(verified)
            }
            // S3 cannot rename an object, nor copy a large one at once. But it shows none before it has all of it.
            Draft::Object(upload) => {
                upload.complete().map_err(failed)?;
                verify(name).inspect_err(|_| drop(self.remove(name)))
            }
        }
    }
}

impl Draft {
    /// Prepares for about so many more bytes. Fails at once where they would fill the disk, which may be the chat's too.
    /// Returns false if only a new draft can take them.
    pub(super) fn expect(&mut self, bytes: u64) -> io::Result<bool> {
        match self {
            Self::Object(upload) => {
                upload.expect(bytes);
                Ok(upload.has_room_for(bytes))
            }
            Self::File(draft) => {
                let disk = rustix::fs::fstatvfs(&draft.folder)?;
                let free = disk.f_bavail.saturating_mul(disk.f_frsize);
                // Some network file systems tell no size.
                if disk.f_blocks > 0 && free < bytes {
                    return Err(io::Error::other(format!(
                        "no backup was made: its files need {}, and {} are free. Make the volume larger, lower --keep, \
                         back up to a bucket, or add --no-files",
                        mebibytes(bytes),
                        mebibytes(free)
                    )));
                }
                Ok(true)
            }
        }
    }

    pub(super) fn writer(&mut self) -> &mut dyn Write {
        match self {
            Self::File(draft) => &mut draft.file,
            Self::Object(upload) => upload,
        }
    }
}

impl Drop for Unfinished {
    fn drop(&mut self) {
        // It is gone if it has got its name.
        drop(fs::remove_file(&self.path));
    }
}
