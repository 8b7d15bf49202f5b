//! The directory that keeps data and logs between runs, and lists the running processes.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Read, Seek, SeekFrom};
use std::net::SocketAddr;
use std::os::fd::AsRawFd;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};

use papo_service::{Failure, keys};
use rustix::fs::{FlockOperation, flock, fstatvfs};
use serde::Serialize;

use super::system::servidor_name;

/// A log longer than this is rotated.
const LONG_LOG: u64 = 16 << 20;
/// So is one that takes more than this part of a small disk, whose end the servidores need.
const DISK_SHARE: u64 = 256;
/// How many bytes at the end of a log are searched for its last lines.
const TAIL: u64 = 8 << 10;
/// How many last lines of a log are searched for a failure. The next start may have added some.
const FAILURE_LINES: usize = 5;

/// The directory, locked by this process.
#[derive(Debug)]
pub(super) struct Home {
    path: PathBuf,
    folder: File,
    /// Stays open, so that the chat can be exported after the directory was deleted.
    operator_keys: File,
    _lock: File,
}

/// A running process, as listed in `processes.json` for scripts.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub(super) struct RunningProcess {
    pub(super) name: String,
    pub(super) pid: u32,
    pub(super) listens: Vec<(&'static str, SocketAddr)>,
}

/// The highest number of a servidor with data in `dir`.
pub(super) fn servidores_in(dir: &Path) -> u16 {
    (1..=9).rev().find(|number| dir.join(servidor_name(*number)).is_dir()).unwrap_or(0)
}

/// The error with which a service of the `papo local` in `dir` has ended, if that is among the last lines of its log.
pub(crate) fn last_failure(dir: &Path, name: &str) -> Option<String> {
    let program = name.split('-').next()?;
    let marker = format!("{program} ends: ");
    let lines = last_lines(&log_path(dir, name), FAILURE_LINES);
    lines.iter().rev().find_map(|line| line.split_once(&marker)).map(|(_, reason)| reason.to_owned())
}

/// Whether Papo has made this entry of the directory.
fn is_own(name: &str) -> bool {
    ["logs", "calls", "papo.lock", keys::FOLDER].contains(&name)
        || name.starts_with("processes.json")
        || (1..=9).any(|number| name == servidor_name(number))
}

fn log_path(dir: &Path, name: &str) -> PathBuf {
    dir.join("logs").join(format!("{name}.log"))
}

fn last_lines(log: &Path, count: usize) -> Vec<String> {
    let read = || -> io::Result<Vec<u8>> {
        let mut log = File::open(log)?;
        let length = log.metadata()?.len();
        log.seek(SeekFrom::Start(length.saturating_sub(TAIL)))?;
        let mut text = Vec::new();
        log.read_to_end(&mut text)?;
        Ok(text)
    };
    // An unreadable log counts as empty.
    let text = read().unwrap_or_default();
    let text = String::from_utf8_lossy(&text);
    let lines: Vec<&str> = text.lines().collect();
    lines[lines.len().saturating_sub(count)..].iter().map(|line| (*line).to_owned()).collect()
}

impl Home {
    /// Creates the directory if necessary, and locks it.
    pub(super) fn open(dir: &Path) -> Result<Self, Failure> {
        let failed = |error: io::Error| Failure::config(format!("data: {}: {error}", dir.display()));
        papo_service::restrict_existing(dir, is_own);
        fs::create_dir_all(dir.join("logs")).map_err(failed)?;
        // Children may have another working directory. Symbolic links stay in the path, so that servidores notice a changed one.
        let path = std::path::absolute(dir).map_err(failed)?;
        let lock = OpenOptions::new().create(true).truncate(false).write(true).open(path.join("papo.lock"));
        let lock = lock.map_err(failed)?;
        match flock(&lock, FlockOperation::NonBlockingLockExclusive) {
            Ok(()) => {
                keys::create(&path.join(keys::FOLDER))?;
                let folder = File::open(&path).map_err(failed)?;
                let operator_keys =
                    File::open(path.join(keys::FOLDER).join(keys::OPERATORS)).map_err(failed)?;
                Ok(Self { path, folder, operator_keys, _lock: lock })
            }
            Err(rustix::io::Errno::WOULDBLOCK) => Err(Failure::config(format!(
                "data: another `papo local` is using {}; stop it, or choose another --data",
                dir.display()
            ))),
            Err(error) => Err(failed(error.into())),
        }
    }

    pub(super) fn path(&self) -> &Path {
        &self.path
    }

    /// Whether the path no longer leads to this directory, or the directory was emptied.
    pub(super) fn is_gone(&self) -> bool {
        let identity = |found: io::Result<fs::Metadata>| found.ok().map(|file| (file.dev(), file.ino()));
        identity(self.path.metadata()) != identity(self.folder.metadata())
            || !self.path.join(keys::FOLDER).exists()
    }

    /// A path to the operator's keys for when the directory is gone. Only Linux has one to a deleted file.
    pub(super) fn open_keys(&self) -> PathBuf {
        if cfg!(target_os = "linux") {
            format!("/proc/{}/fd/{}", std::process::id(), self.operator_keys.as_raw_fd()).into()
        } else {
            Path::new("NEW_FOLDER").join(keys::FOLDER).join(keys::OPERATORS)
        }
    }

    /// Opens the log of a process for appending.
    pub(super) fn log(&self, name: &str) -> io::Result<File> {
        // Somebody may have deleted the logs to make room.
        fs::create_dir_all(self.path.join("logs"))?;
        OpenOptions::new().create(true).append(true).open(self.log_path(name))
    }

    /// Moves the lines of a long log to `NAME.log.1`. They are copied, since the process keeps its file open.
    pub(super) fn rotate_log(&self, name: &str) -> io::Result<()> {
        let path = self.log_path(name);
        let share =
            fstatvfs(&self.folder).map_or(LONG_LOG, |disk| disk.f_blocks * disk.f_frsize / DISK_SHARE);
        if fs::metadata(&path).is_ok_and(|log| log.len() > share.clamp(16 * TAIL, LONG_LOG)) {
            fs::copy(&path, path.with_extension("log.1"))?;
            OpenOptions::new().write(true).open(path)?.set_len(0)?;
        }
        Ok(())
    }

    pub(super) fn log_path(&self, name: &str) -> PathBuf {
        log_path(&self.path, name)
    }

    /// The last lines of a log.
    pub(super) fn last_lines(&self, name: &str, count: usize) -> Vec<String> {
        last_lines(&self.log_path(name), count)
    }

    /// Writes the list of running processes.
    pub(super) fn write_processes(&self, running: &[RunningProcess]) -> io::Result<()> {
        let path = self.path.join("processes.json");
        let unfinished = self.path.join("processes.json.unfinished");
        fs::write(&unfinished, serde_json::to_vec_pretty(running)?)?;
        fs::rename(unfinished, path)
    }

    /// Removes the list of running processes.
    pub(super) fn remove_processes(&self) -> io::Result<()> {
        if self.is_gone() {
            return Ok(());
        }
        match fs::remove_file(self.path.join("processes.json")) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
            removed => removed,
        }
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use super::*;

    #[test]
    fn only_one_process_can_use_a_data_directory() {
        let dir = tempfile::tempdir().expect("a directory");
        let home = Home::open(dir.path()).expect("free");
        let refused = Home::open(dir.path()).expect_err("held").to_string();
        assert!(refused.contains("another `papo local`"), "{refused}");
        drop(home);
        Home::open(dir.path()).expect("free again");
    }

    #[test]
    fn the_end_of_a_log_can_be_shown() {
        let dir = tempfile::tempdir().expect("a directory");
        let home = Home::open(dir.path()).expect("free");
        assert!(home.last_lines("x", 3).is_empty());
        for _ in 0..2 {
            let mut log = home.log("x").expect("a log");
            (0..2000).for_each(|number| writeln!(log, "line {number}").expect("written"));
        }
        assert_eq!(home.last_lines("x", 2), ["line 1998", "line 1999"]);
    }

    #[test]
    fn a_long_log_is_rotated_while_its_process_writes() {
        let dir = tempfile::tempdir().expect("a directory");
        let home = Home::open(dir.path()).expect("free");
        let mut log = home.log("x").expect("a log");
        log.set_len(LONG_LOG + 1).expect("there is room");
        for line in ["first", "second"] {
            home.rotate_log("x").expect("there is room");
            writeln!(log, "{line}").expect("written");
        }
        assert_eq!(fs::read_to_string(home.log_path("x")).expect("a log"), "first\nsecond\n");
        assert_eq!(fs::metadata(dir.path().join("logs/x.log.1")).expect("the old one").len(), LONG_LOG + 1);
    }

    #[test]
    fn the_data_shows_the_previous_number_of_servidores() {
        let dir = tempfile::tempdir().expect("a directory");
        assert_eq!(servidores_in(dir.path()), 0);
        fs::create_dir(dir.path().join("servidor-1")).expect("made");
        fs::create_dir(dir.path().join("servidor-3")).expect("made");
        assert_eq!(servidores_in(dir.path()), 3, "the second one lost its disk");
    }
}
