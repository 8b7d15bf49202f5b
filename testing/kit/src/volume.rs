//! A small file system in memory that can be full or read-only.
//!
//! It replaces a directory, including its content, only when that must be full or read-only. Until then the program writes to a
//! real disk with its real delays.

use std::ffi::OsStr;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use rustix::fs::statvfs;
use rustix::mount::{MountFlags, mount_remount};

/// How often shrinking a volume in use is tried.
const TRIES: usize = 10_000;
/// How long a volume may stay busy after its last file was closed.
const BUSY: Duration = Duration::from_secs(10);

/// A mounted volume. It is unmounted when this is dropped.
#[derive(Debug)]
pub struct Volume {
    path: PathBuf,
    size: u64,
}

impl Volume {
    /// Mounts a volume in `folder` as a test, and unmounts it.
    ///
    /// # Errors
    /// If volumes cannot be mounted here, with the reason.
    pub fn try_here(folder: &Path) -> io::Result<()> {
        let path = folder.join("volume");
        fs::create_dir_all(&path)?;
        let tried = Self::over(&path, 1 << 20).map(drop);
        fs::remove_dir_all(&path)?;
        tried
    }

    /// Mounts a volume of `size` bytes at the directory `path`, and moves the directory's content into it. No process may have a
    /// file there open.
    ///
    /// # Errors
    /// If that is not allowed, or the content does not fit. The directory is then unchanged.
    pub fn over(path: &Path, size: u64) -> io::Result<Self> {
        let before = beside(path, "before");
        fs::rename(path, &before)?;
        fs::create_dir(path)?;
        let options = format!("size={size},mode=700");
        if let Err(error) = run("mount", ["-t", "tmpfs", "-o", &options, "tmpfs"].map(OsStr::new), path) {
            fs::remove_dir(path)?;
            fs::rename(&before, path)?;
            return Err(error);
        }
        let volume = Self { path: path.to_owned(), size };
        // If this fails, dropping the volume puts back an incomplete copy, which is replaced below.
        if let Err(error) = copy(&before, path) {
            drop(volume);
            fs::remove_dir_all(path)?;
            fs::rename(&before, path)?;
            return Err(error);
        }
        fs::remove_dir_all(&before)?;
        Ok(volume)
    }

    /// Shrinks the volume until only `left` bytes are free.
    ///
    /// # Errors
    /// If the system refuses.
    pub fn leave(&self, left: u64) -> io::Result<()> {
        let shrink = || {
            let disk = statvfs(&self.path)?;
            let used = (disk.f_blocks - disk.f_bfree) * disk.f_frsize;
            // The size 0 would mean no limit.
            self.remount(MountFlags::empty(), &format!("size={}", (used + left).max(1)))
        };
        // The volume cannot be smaller than its content, and a process may write to it in the meantime.
        (0..TRIES).find_map(|_| shrink().ok()).map_or_else(shrink, Ok)
    }

    /// Makes the volume writable, and restores its full size.
    ///
    /// # Errors
    /// If the system refuses.
    pub fn relieve(&self) -> io::Result<()> {
        self.remount(MountFlags::empty(), &format!("size={}", self.size))
    }

    /// Makes the volume read-only. No process may have a file open for writing.
    ///
    /// # Errors
    /// If the system refuses.
    pub fn forbid_writing(&self) -> io::Result<()> {
        let deadline = Instant::now() + BUSY;
        loop {
            match self.remount(MountFlags::RDONLY, "") {
                // A program that another thread is starting shares this process's files for a moment.
                Err(error) if error.kind() == io::ErrorKind::ResourceBusy && Instant::now() < deadline => {
                    std::thread::yield_now();
                }
                result => return result,
            }
        }
    }

    /// Calls the system itself, because a busy volume grows in the time that the program `mount` takes to start.
    fn remount(&self, flags: MountFlags, options: &str) -> io::Result<()> {
        Ok(mount_remount(&self.path, flags, options)?)
    }
}

impl Drop for Volume {
    /// Keeps the content in the directory, so that it can be examined.
    fn drop(&mut self) {
        let after = beside(&self.path, "after");
        let copied = copy(&self.path, &after);
        let unmounted = run("umount", ["-l"].map(OsStr::new), &self.path);
        let moved =
            unmounted.and_then(|()| fs::remove_dir(&self.path)).and_then(|()| fs::rename(after, &self.path));
        if let Err(error) = copied.and(moved) {
            println!("{} stays as it is: {error}", self.path.display());
        }
    }
}

fn beside(path: &Path, what: &str) -> PathBuf {
    path.with_added_extension(what)
}

fn run<'a>(program: &str, arguments: impl IntoIterator<Item = &'a OsStr>, path: &Path) -> io::Result<()> {
    let ran = Command::new(program).args(arguments).arg(path).stdin(Stdio::null()).output()?;
    if ran.status.success() {
        return Ok(());
    }
    Err(io::Error::other(String::from_utf8_lossy(&ran.stderr).trim().to_owned()))
}

/// Copies a directory with everything in it but a servidor's ballast, which fits only the disk that it was made for.
pub fn copy(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for file in fs::read_dir(from)? {
        let file = file?;
        let to = to.join(file.file_name());
        if file.file_type()?.is_dir() {
            copy(&file.path(), &to)?;
        } else if file.file_name() != "ballast" {
            fs::copy(file.path(), to)?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_directory_moves_into_a_small_file_system_and_back() {
        let folder = tempfile::tempdir().expect("a folder");
        let path = folder.path().join("disk");
        fs::create_dir_all(path.join("data")).expect("a folder");
        let read = |name: &str| fs::read_to_string(path.join("data").join(name));
        fs::write(path.join("data/old"), "kept").expect("there is room");
        {
            let volume = Volume::over(&path, 1 << 20).expect("it was tried");
            assert_eq!(read("old").expect("it moved"), "kept");
            volume.leave(4096).expect("it is as small as it should be");
            let error = fs::write(path.join("data/big"), [0; 100_000]).expect_err("there is no room");
            assert_eq!(error.kind(), io::ErrorKind::StorageFull);
            volume.forbid_writing().expect("nobody writes");
            let error = fs::write(path.join("data/new"), "x").expect_err("nothing may be written");
            assert_eq!(error.kind(), io::ErrorKind::ReadOnlyFilesystem);
            volume.relieve().expect("it has its room again");
            fs::write(path.join("data/new"), "kept, too").expect("there is room");
        }
        assert_eq!(
            (read("old").expect("old"), read("new").expect("new")),
            ("kept".into(), "kept, too".into())
        );
        assert_eq!(fs::read_dir(folder.path()).expect("a folder").count(), 1, "nothing else is left");
    }

    #[test]
    fn a_volume_shrinks_while_it_grows() {
        const SIZE: u64 = 256 << 20;
        let folder = tempfile::tempdir().expect("a folder");
        let path = folder.path().join("disk");
        fs::create_dir(&path).expect("a folder");
        let volume = Volume::over(&path, SIZE).expect("it was tried");
        let mut file = fs::File::create(path.join("log")).expect("there is room");
        let writer = std::thread::spawn(move || {
            (0..SIZE / 16).try_for_each(|_| io::Write::write_all(&mut file, &[0; 16]))
        });
        volume.leave(0).expect("it is ours");
        assert_eq!(
            writer.join().expect("it ends").expect_err("it is full").kind(),
            io::ErrorKind::StorageFull
        );
    }
}
