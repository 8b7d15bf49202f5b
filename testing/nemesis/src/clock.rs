//! The wall clock that all processes share. libfaketime shifts it for them, so the machine's own clock stays right.

use std::path::{Path, PathBuf};
use std::{fs, io};

use papo_kit::cluster::Process;

/// Returns the path of libfaketime, if it is installed.
pub fn library() -> Option<PathBuf> {
    let debian = format!("/usr/lib/{}-linux-gnu", std::env::consts::ARCH);
    let folders = [debian.as_str(), "/usr/lib64", "/usr/lib", "/usr/local/lib"];
    let paths = folders.map(|folder| Path::new(folder).join("faketime/libfaketimeMT.so.1"));
    paths.into_iter().find(|path| path.exists())
}

/// A shifted wall clock.
#[derive(Debug)]
pub struct Clock {
    file: PathBuf,
    offset: i64,
    /// The ids of the processes that may have read it.
    pub readers: Vec<u32>,
}

impl Clock {
    /// Returns a clock that is right, and keeps its offset in `folder`.
    ///
    /// # Errors
    /// If the folder cannot be written.
    pub fn new(folder: &Path) -> io::Result<Self> {
        let mut clock = Self { file: folder.join("clock"), offset: 0, readers: Vec::new() };
        clock.set(0)?;
        Ok(clock)
    }

    /// Makes a process read this clock from its next start on.
    pub fn install(&self, library: &Path, process: &mut Process) {
        process.set_variable("LD_PRELOAD", &library.to_string_lossy());
        process.set_variable("FAKETIME_TIMESTAMP_FILE", &self.file.to_string_lossy());
        process.set_variable("FAKETIME_CACHE_DURATION", "1");
        process.set_variable("FAKETIME_DONT_FAKE_MONOTONIC", "1");
        process.set_variable("FAKETIME_FORCE_MONOTONIC_FIX", "0");
        process.set_variable("NO_FAKE_STAT", "1");
    }

    /// Returns how many seconds the clock is ahead of the machine's.
    pub fn offset(&self) -> i64 {
        self.offset
    }

    /// Changes the offset. Processes notice that within two seconds.
    ///
    /// # Errors
    /// If its folder cannot be written.
    pub fn set(&mut self, offset: i64) -> io::Result<()> {
        // No process may read half of the file.
        let draft = self.file.with_extension("new");
        fs::write(&draft, format!("{offset:+}\n"))?;
        fs::rename(draft, &self.file)?;
        self.offset = offset;
        Ok(())
    }
}

/// Removes the shared memory that libfaketime leaves behind when a process is killed.
impl Drop for Clock {
    fn drop(&mut self) {
        for pid in &self.readers {
            fs::remove_file(format!("/dev/shm/faketime_shm_{pid}")).ok();
            fs::remove_file(format!("/dev/shm/sem.faketime_sem_{pid}")).ok();
        }
    }
}
