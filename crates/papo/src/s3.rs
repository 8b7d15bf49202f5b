//! Blocking access to the objects of an S3 bucket.

use std::ffi::OsStr;
use std::io::{self, Write};
use std::rc::Rc;

use papo_bucket::object_store::aws::AmazonS3;
use papo_bucket::object_store::path::Path;
use papo_bucket::object_store::{self, GetOptions, MultipartUpload, ObjectMeta, ObjectStore, ObjectStoreExt};
use papo_bucket::{Address, BucketError, S3Settings};
use papo_import::Stored;
use papo_service::Failure;
use tokio::runtime::Runtime;

/// What one request reads, at first and at most. Providers charge for it, and some readers need only the records at the start.
const RANGE_BYTES: (u64, u64) = (64 << 10, 4 << 20);
/// What one request writes, at least. S3 takes no part below 5 MiB.
const PART_BYTES: usize = 8 << 20;
/// S3 takes 10,000. The rest is left for a wrong estimate.
const MAX_PARTS: u64 = 8_000;

/// The address in an argument, or `None` if it is a path.
pub(crate) fn address(argument: &OsStr) -> Result<Option<Address>, Failure> {
    let Some(text) = argument.to_str().filter(|text| text.contains("://")) else { return Ok(None) };
    text.parse().map(Some).map_err(|why| Failure::usage(format!("the bucket's address is wrong: {why}")))
}

#[derive(Clone)]
pub(crate) struct Bucket {
    runtime: Rc<Runtime>,
    store: AmazonS3,
}

impl Bucket {
    pub(crate) fn open(settings: &S3Settings, address: &Address) -> Result<Self, Failure> {
        let store = settings.open(address).map_err(|error| Failure::config(format!("{address}: {error}")))?;
        Ok(Self {
            runtime: Rc::new(tokio::runtime::Builder::new_current_thread().enable_all().build()?),
            store,
        })
    }

    fn wait<T>(&self, request: impl Future<Output = object_store::Result<T>>) -> io::Result<T> {
        self.runtime.block_on(request).map_err(|error| io::Error::other(BucketError::from(error)))
    }

    /// The names of the objects directly under `prefix`.
    pub(crate) fn names(&self, prefix: &Path) -> io::Result<Vec<String>> {
        let objects = self.wait(self.store.list_with_delimiter(Some(prefix)))?.objects;
        Ok(objects.iter().filter_map(|object| object.location.filename()).map(str::to_owned).collect())
    }

    pub(crate) fn object(&self, path: &Path) -> io::Result<Object> {
        let head = self.runtime.block_on(self.store.head(path));
        let meta = head.map_err(|error| match BucketError::from(error) {
            // The answer to a HEAD has no body that could tell the cause. That to a listing has.
            error @ (BucketError::NoSuchObject | BucketError::Endpoint(..) | BucketError::Credentials(_)) => {
                self.names(path).err().unwrap_or_else(|| io::Error::other(error))
            }
            error => io::Error::other(error),
        })?;
        Ok(Object { meta, bucket: self.clone() })
    }

    pub(crate) fn remove(&self, path: &Path) -> io::Result<()> {
        self.wait(self.store.delete(path))
    }

    pub(crate) fn upload(&self, path: &Path) -> io::Result<Upload> {
        let upload = self.wait(self.store.put_multipart(path))?;
        Ok(Upload {
            bucket: self.clone(),
            upload,
            part: Vec::new(),
            part_bytes: PART_BYTES,
            has_sent: false,
            is_complete: false,
        })
    }
}

/// An object that is read in ranges, so that no connection has to wait for a slow reader.
pub(crate) struct Object {
    bucket: Bucket,
    meta: ObjectMeta,
}

impl Object {
    /// Some bytes from `offset` on; none at the end. Fails if the object has been replaced.
    fn read_at(&self, offset: u64) -> io::Result<Vec<u8>> {
        let ObjectMeta { location, size, e_tag, .. } = &self.meta;
        if offset >= *size {
            return Ok(Vec::new());
        }
        let length = offset.clamp(RANGE_BYTES.0, RANGE_BYTES.1);
        let range = Some((offset..(offset + length).min(*size)).into());
        let options = GetOptions { range, if_match: e_tag.clone(), ..GetOptions::default() };
        let bytes = async { self.bucket.store.get_opts(location, options).await?.bytes().await };
        self.bucket.wait(bytes).map(Vec::from)
    }
}

impl From<Object> for Stored {
    fn from(object: Object) -> Self {
        Self::remote(move |offset| object.read_at(offset))
    }
}

/// An object that does not exist until it is [complete](Upload::complete). Dropping it earlier removes its parts.
pub(crate) struct Upload {
    bucket: Bucket,
    upload: Box<dyn MultipartUpload>,
    part: Vec<u8>,
    part_bytes: usize,
    has_sent: bool,
    is_complete: bool,
}

impl Upload {
    /// Makes the parts large enough for an object of about this size, unless one is sent: R2 refuses parts of different sizes.
    pub(crate) fn expect(&mut self, bytes: u64) {
        if !self.has_sent {
            self.part_bytes = self.part_bytes.max(part_bytes_for(bytes));
        }
    }

    /// Whether its parts are large enough for an object of about this size.
    pub(crate) fn has_room_for(&self, bytes: u64) -> bool {
        self.part_bytes >= part_bytes_for(bytes)
    }

    fn send_part(&mut self) -> io::Result<()> {
        self.has_sent = true;
        let part = std::mem::take(&mut self.part);
        self.bucket.wait(async { self.upload.put_part(part.into()).await })
    }

    pub(crate) fn complete(mut self) -> io::Result<()> {
        self.send_part()?;
        self.bucket.wait(self.upload.complete())?;
        self.is_complete = true;
        Ok(())
    }
}

fn part_bytes_for(object: u64) -> usize {
    (object / MAX_PARTS).min(1 << 30) as usize
}

impl Write for Upload {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.part.len() == self.part_bytes {
            self.send_part()?;
        }
        // Some servers need parts of one size.
        let taken = bytes.len().min(self.part_bytes - self.part.len());
        self.part.extend(&bytes[..taken]);
        Ok(taken)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Drop for Upload {
    fn drop(&mut self) {
        if !self.is_complete
            && let Err(error) = self.bucket.wait(self.upload.abort())
        {
            tracing::warn!("the parts of an unfinished backup stay in the bucket: {error}");
        }
    }
}

#[cfg(test)]
mod tests {
    use papo_kit::s3::S3;

    use super::*;

    #[test]
    fn parts_grow_only_before_the_first_is_sent() {
        let Some(server) = S3::start() else { return };
        let (address, variables) =
            (server.address("backup").parse().expect("an address"), server.variables());
        let variable = |name: &str| variables.iter().find(|it| it.0 == name).map(|it| it.1.clone());
        let store = S3Settings::default().open_with(&address, &variable).expect("settings");
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
        let bucket = Bucket { runtime: Rc::new(runtime), store };
        for (written, grows) in [(PART_BYTES, true), (PART_BYTES + 1, false)] {
            let mut upload = bucket.upload(&address.path).expect("it begins");
            upload.write_all(&vec![0; written]).expect("written");
            upload.expect(100 << 30);
            assert_eq!((upload.part_bytes > PART_BYTES, upload.has_room_for(100 << 30)), (grows, grows));
        }
    }
}
