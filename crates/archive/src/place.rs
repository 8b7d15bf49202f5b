//! Where an archive is kept.

use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::path::PathBuf;

use futures::TryStreamExt;
use papo_bucket::BucketError;
use papo_bucket::object_store::aws::AmazonS3;
use papo_bucket::object_store::path::Path;
use papo_bucket::object_store::{self, ObjectStore, ObjectStoreExt};
use tokio::runtime::Runtime;
use tracing::instrument::WithSubscriber;

use crate::Error;
use crate::format::{FILES, HEAD, LOG};

/// Far more than any object. A larger one is not read to its end, and so counts as changed.
const MAX_OBJECT: u64 = 64 << 20;
/// The subfolder in which a [`Folder`] writes an object before it gets its name.
pub(crate) const UNFINISHED: &str = "unfinished.papo";

/// A store of named objects. Each method fails if the place cannot be reached.
pub trait Place: Send + Sync {
    /// Reads an object, if it exists.
    fn get(&self, name: &str) -> io::Result<Option<Vec<u8>>>;

    /// Stores an object durably, and all at once.
    fn put(&self, name: &str, bytes: Vec<u8>) -> io::Result<()>;

    /// Removes an object, if it exists.
    fn remove(&self, name: &str) -> io::Result<()>;

    /// Passes on the whole name and the size of each object in a folder.
    fn list(&self, folder: &str, each: &mut dyn FnMut(String, u64)) -> io::Result<()>;

    /// Whether the place looks like the mount point of a disk that is away. It then takes no object until it is created.
    fn has_vanished(&self) -> bool {
        false
    }

    /// Prepares the place for a new archive.
    fn create(&self) -> Result<(), Error> {
        Ok(())
    }
}

/// A folder of this machine.
#[derive(Debug)]
pub struct Folder(pub PathBuf);

impl Folder {
    /// Whether an archive in this folder has made the entry with this name.
    pub fn has_made(&self, name: &str) -> bool {
        [HEAD, LOG, FILES, UNFINISHED].contains(&name) && self.0.join(HEAD).exists()
    }
}

fn unless_missing<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        result => result.map(Some),
    }
}

impl Place for Folder {
    fn get(&self, name: &str) -> io::Result<Option<Vec<u8>>> {
        let mut bytes = Vec::new();
        let read = File::open(self.0.join(name)).and_then(|it| it.take(MAX_OBJECT).read_to_end(&mut bytes));
        unless_missing(read.map(|_| bytes))
    }

    fn put(&self, name: &str, bytes: Vec<u8>) -> io::Result<()> {
        let (path, unfinished) = (self.0.join(name), self.0.join(UNFINISHED));
        let folder = path.parent().expect("it is in the archive");
        for missing in [folder, &unfinished].into_iter().filter(|it| !it.is_dir()) {
            if self.has_vanished() {
                return Err(io::Error::other("its folder is missing or empty"));
            }
            fs::create_dir_all(missing)?;
            File::open(&self.0)?.sync_all()?;
        }
        let unfinished = unfinished.join(format!("{:016x}", crate::random()));
        let mut file = File::create(&unfinished)?;
        let stored = file
            .write_all(&bytes)
            .and_then(|()| file.sync_all())
            .and_then(|()| fs::rename(&unfinished, &path));
        stored.inspect_err(|_| drop(fs::remove_file(&unfinished)))?;
        File::open(folder)?.sync_all()
    }

    fn remove(&self, name: &str) -> io::Result<()> {
        unless_missing(fs::remove_file(self.0.join(name))).map(drop)
    }

    fn list(&self, folder: &str, each: &mut dyn FnMut(String, u64)) -> io::Result<()> {
        for file in unless_missing(fs::read_dir(self.0.join(folder)))?.into_iter().flatten() {
            let file = file?;
            if let Some(metadata) = unless_missing(file.metadata())?.filter(|it| !it.is_dir()) {
                each(format!("{folder}/{}", file.file_name().display()), metadata.len());
            }
        }
        Ok(())
    }

    fn has_vanished(&self) -> bool {
        [HEAD, LOG, FILES, UNFINISHED].iter().all(|name| !self.0.join(name).exists())
    }

    fn create(&self) -> Result<(), Error> {
        fs::create_dir_all(&self.0).map_err(Error::NoFolder)?;
        Ok(fs::create_dir_all(self.0.join(UNFINISHED))?)
    }
}

/// A prefix in an S3 bucket.
pub struct BucketPlace {
    store: AmazonS3,
    prefix: Path,
    runtime: Runtime,
}

impl BucketPlace {
    /// Does not connect yet.
    ///
    /// # Errors
    /// If the system has no resources for it.
    pub fn new(store: AmazonS3, prefix: Path) -> io::Result<Self> {
        Ok(Self {
            store,
            prefix,
            runtime: tokio::runtime::Builder::new_current_thread().enable_all().build()?,
        })
    }

    fn path(&self, name: &str) -> Path {
        self.prefix.parts().chain(Path::from(name).parts()).collect()
    }

    fn wait<T>(&self, request: impl Future<Output = object_store::Result<T>>) -> io::Result<T> {
        // `object_store` would log every retry, with answers that can hold a session token.
        let result = self.runtime.block_on(request.with_subscriber(tracing::Dispatch::none()));
        result.map_err(|error| match BucketError::from(error) {
            error @ BucketError::NoSuchObject => io::Error::new(io::ErrorKind::NotFound, error),
            error => io::Error::other(error),
        })
    }
}

impl Place for BucketPlace {
    fn get(&self, name: &str) -> io::Result<Option<Vec<u8>>> {
        unless_missing(self.wait(async {
            let object = self.store.get(&self.path(name)).await?;
            Ok(if object.meta.size > MAX_OBJECT { Vec::new() } else { object.bytes().await?.into() })
        }))
    }

    fn put(&self, name: &str, bytes: Vec<u8>) -> io::Result<()> {
        self.wait(self.store.put(&self.path(name), bytes.into())).map(drop)
    }

    fn remove(&self, name: &str) -> io::Result<()> {
        unless_missing(self.wait(self.store.delete(&self.path(name)))).map(drop)
    }

    fn list(&self, folder: &str, each: &mut dyn FnMut(String, u64)) -> io::Result<()> {
        self.wait(async {
            let mut objects = self.store.list(Some(&self.path(folder)));
            while let Some(object) = objects.try_next().await? {
                let name = format!("{folder}/{}", object.location.filename().unwrap_or_default());
                // Another archive may lie further down.
                if self.path(&name) == object.location {
                    each(name, object.size);
                }
            }
            Ok(())
        })
    }
}
