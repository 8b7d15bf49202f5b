//! Why a disk was not converted, and what to do about it.

use std::io;
use std::path::{Path, PathBuf};

use papo_protocol::log::Index;
use papo_service::{Exit, Failure};
use papo_store::OpenError;
use rusqlite::ErrorCode;

#[derive(Debug, thiserror::Error)]
pub(crate) enum Cause {
    #[error("that needs --keys, with the same services.yaml for all servidores (`papo keys` creates it)")]
    NoSecret,
    #[error("it is in use by another servidor: stop that first")]
    InUse,
    #[error(
        "it is damaged: {0}. Keep it. Only if a majority of the disks is healthy, run `papo disk set-aside --force` on this one and start again: it then \
         copies the log from the others"
    )]
    Damaged(String),
    #[error("the disk is full: it needs free space of twice the size of log.db")]
    Full,
    #[error("entry {0} would lose its effect. This is a bug: keep running the old release")]
    Untranslatable(Index),
    #[error("it cannot be read or written: {0}")]
    Io(String),
}

impl Cause {
    pub(super) fn failure(self, dir: &Path) -> Failure {
        let exit = if matches!(self, Self::NoSecret) { Exit::Config } else { Exit::Disk };
        let dir = dir.display();
        Failure::new(
            exit,
            format!(
                "{dir} is a disk of the first release (0.1.0), and was not converted: {self}. Its data is unchanged"
            ),
        )
    }
}

/// With a new secret, `old` disks would hold another history than the converted ones, and could win the election.
pub(super) fn mixed(old: &[&PathBuf], is_majority_converted: bool) -> Failure {
    let names: Vec<_> = old.iter().map(|dir| dir.display().to_string()).collect();
    let remedy = if is_majority_converted {
        let commands: Vec<_> =
            names.iter().map(|dir| format!("`papo disk set-aside --force --data {dir}`")).collect();
        format!("Run {} and start again: the log is then copied from the others", commands.join(" and "))
    } else {
        "The converted disks are no majority. Put the missing ones back, or go back to the original on every disk \
         (CHANGELOG.md)"
            .to_owned()
    };
    Failure::disk(format!(
        "{}: a disk of the first release (0.1.0) cannot join disks that were converted earlier. Nothing was changed. {remedy}",
        names.join(", ")
    ))
}

impl From<io::Error> for Cause {
    fn from(error: io::Error) -> Self {
        if error.kind() == io::ErrorKind::StorageFull { Self::Full } else { Self::Io(error.to_string()) }
    }
}

impl From<OpenError> for Cause {
    fn from(error: OpenError) -> Self {
        if matches!(error, OpenError::Full { .. }) { Self::Full } else { Self::Io(error.to_string()) }
    }
}

impl From<rusqlite::Error> for Cause {
    fn from(error: rusqlite::Error) -> Self {
        match error.sqlite_error_code() {
            Some(ErrorCode::DiskFull) => Self::Full,
            // The SQL is fixed, so a missing column or a value of another type is damage too.
            None | Some(ErrorCode::DatabaseCorrupt | ErrorCode::NotADatabase | ErrorCode::Unknown) => {
                Self::Damaged(error.to_string())
            }
            Some(_) => Self::Io(error.to_string()),
        }
    }
}
