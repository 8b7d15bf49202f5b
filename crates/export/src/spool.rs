//! Temporary files. They have no names, so nothing stays behind however the process ends.

use std::fs::File;
use std::io;
use std::marker::PhantomData;
use std::ops::ControlFlow;
use std::path::PathBuf;

use papo_import_formats::sorter::{self, Key, Sorter};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// Records that come back in the order of their keys.
pub(crate) struct Spool<T> {
    sorter: Sorter,
    len: u64,
    records: PhantomData<T>,
}

impl<T: Serialize + DeserializeOwned> Spool<T> {
    pub(crate) fn new() -> Self {
        Self { sorter: Sorter::new(folders()), len: 0, records: PhantomData }
    }

    pub(crate) const fn len(&self) -> u64 {
        self.len
    }

    pub(crate) fn push(&mut self, key: Key, record: &T) -> io::Result<()> {
        self.len += 1;
        self.sorter.push(key, record).map_err(no_room)
    }

    pub(crate) fn each(self, mut take: impl FnMut(Key, T) -> io::Result<()>) -> io::Result<()> {
        self.sorter.finish()?.each(|key, bytes| {
            take(key, rmp_serde::from_slice(bytes).map_err(no_room)?).map(ControlFlow::Continue)
        })
    }
}

pub(crate) fn temporary_file() -> io::Result<File> {
    sorter::temporary_file(&folders()).map_err(no_room)
}

pub(crate) fn no_room(error: impl std::error::Error) -> io::Error {
    io::Error::other(format!("cannot use a temporary file: {error}. Set TMPDIR to a folder with room"))
}

fn folders() -> Vec<PathBuf> {
    papo_import::scratch_folders().map(PathBuf::from).collect()
}
