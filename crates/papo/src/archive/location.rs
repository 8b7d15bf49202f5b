//! The arguments that name an archive.

use std::fs::File;
use std::io::Read;
use std::path::PathBuf;
use std::sync::Arc;

use papo_archive::{Archive, BucketPlace, Error, Folder, Key, Place};
use papo_bucket::object_store::aws::AmazonS3;
use papo_bucket::{Address, BucketError, S3Settings};
use papo_service::Failure;

use crate::s3;

/// Far more than a key with its comments.
const KEY_FILE_BYTES: u64 = 64 << 10;

#[derive(clap::Args)]
pub(crate) struct Location {
    /// A folder, or s3://BUCKET/PREFIX. The credentials are AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY
    #[arg(value_name = "DIR|s3://...")]
    pub(crate) place: PathBuf,
    /// The archive's key, from `papo archive-key`
    #[arg(long, value_name = "FILE", hide_env_values = true, required = true)]
    key: Option<PathBuf>,
    #[command(flatten)]
    pub(crate) server: S3Settings,
}

impl Location {
    pub(crate) fn open(
        &self,
        client: fn(&S3Settings, &Address) -> Result<AmazonS3, BucketError>,
    ) -> Result<Archive, Failure> {
        let place: Arc<dyn Place> = match s3::address(self.place.as_os_str())? {
            Some(address) => {
                let store = client(&self.server, &address)
                    .map_err(|why| Failure::config(format!("{address}: {why}")))?;
                Arc::new(BucketPlace::new(store, address.path)?)
            }
            None => Arc::new(Folder(self.place.clone())),
        };
        Ok(Archive::new(place, self.key()?))
    }

    fn key(&self) -> Result<Key, Failure> {
        let missing = || Failure::usage("--key <FILE> is required: give the file with the archive's key");
        let file = self.key.as_ref().ok_or_else(missing)?;
        let path = file.display().to_string();
        if path.contains("AGE-SECRET-KEY-") {
            return Err(Failure::config("key: give the path of the key's file, not the key itself"));
        }
        let mut bytes = Vec::new();
        let read = File::open(file).and_then(|file| file.take(KEY_FILE_BYTES).read_to_end(&mut bytes));
        let key = read.map_err(|error| error.to_string()).and_then(|_| Ok(Key::parse(&bytes)?));
        key.map_err(|why| Failure::config(format!("key: {path}: {why}")))
    }

    /// Fails for a path that leads through a file, which the archiver would take for an outage.
    pub(super) fn refuse_file(&self) -> Result<(), Failure> {
        match self.place.ancestors().find(|path| path.exists() && !path.is_dir()) {
            Some(file) => Err(Failure::config(format!(
                "{} cannot be a folder: {} is a file",
                self.place.display(),
                file.display()
            ))),
            None => Ok(()),
        }
    }

    /// Restricts to its owner what an earlier release has written to a folder.
    pub(super) fn restrict_folder(&self) {
        let folder = Folder(self.place.clone());
        papo_service::restrict_existing(&self.place, |name| folder.has_made(name));
    }

    pub(crate) fn explain(&self, error: &Error) -> Failure {
        match (error, &self.key) {
            (Error::NoFolder(why), _) => {
                Failure::config(format!("{} cannot be a folder: {why}", self.place.display()))
            }
            (Error::Target(_), _) => Failure::disk(error.to_string()),
            (Error::WrongKey, Some(key)) => {
                Failure::failed(format!("{}: {error} ({})", self.place.display(), key.display()))
            }
            _ => Failure::failed(format!("{}: {error}", self.place.display())),
        }
    }
}
