//! `papo disk`: decisions about a servidor's data that only an operator should take.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::mpsc;

use papo_core::log::DiskWrite;
use papo_core::voters::DiskId;
use papo_service::{Boot, Failure, Settings};
use papo_store::{OpenError, SetAsideError, Store, StoreEvent};

/// Repairs a servidor's data directory. The servidor must be stopped.
#[derive(clap::Parser)]
#[command(name = "papo disk", version)]
pub(crate) struct Disk {
    #[command(subcommand)]
    action: Action,
}

#[derive(clap::Args)]
struct Data {
    /// The servidor's data directory
    #[arg(long, value_name = "DIR")]
    data: PathBuf,
}

#[derive(clap::Subcommand)]
enum Action {
    /// Moves a servidor's data into a new directory inside the data directory, and prints its path
    ///
    /// Use this if the servidor refuses to read its data (exit code 74). It then starts with an empty disk, and copies
    /// the log from the others before it becomes a voter again. Never do this on a majority of the servidores: their
    /// disks are the data.
    SetAside(Data),
    /// Gives a servidor's disk a new identity, because its content was restored
    ///
    /// A restored disk has forgotten its latest votes, so a majority that includes it could lose acknowledged messages.
    /// With a new identity the servidor must catch up with the others before it becomes a voter again. Run this after
    /// restoring a snapshot or a copy, before the servidor starts. Never do this on a majority of the servidores.
    Renew(Data),
}

impl Settings for Disk {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Disk>| match boot.settings.action {
        Action::SetAside(Data { data }) => set_aside(&data),
        Action::Renew(Data { data }) => {
            papo_legacy::disk::convert(&data, boot.context.previous_secret().as_deref())?;
            renew(&data)
        }
    })
}

fn set_aside(data: &Path) -> Result<(), Failure> {
    match papo_store::set_aside(data) {
        Ok(place) => {
            println!("moved to {}", place.display());
            Ok(())
        }
        Err(error @ SetAsideError::Io { .. }) => Err(Failure::disk(error)),
        Err(SetAsideError::Claim(error)) => Err(unopened(error)),
        Err(error) => Err(Failure::failed(error)),
    }
}

fn renew(data: &Path) -> Result<(), Failure> {
    let (old, new) = renew_disk(data)?;
    println!("disk {old} is now disk {new}");
    Ok(())
}

fn renew_disk(data: &Path) -> Result<(DiskId, DiskId), Failure> {
    let new = DiskId(fastrand::u64(1..));
    Ok((replace_disk_id(data, new)?, new))
}

/// Returns the identity that the disk had.
pub(crate) fn replace_disk_id(data: &Path, new: DiskId) -> Result<DiskId, Failure> {
    let empty = || Failure::failed(format!("{} holds no database", data.display()));
    if !data.is_dir() {
        return Err(empty());
    }
    let store = Store::open(data).map_err(unopened)?;
    if store.is_new() {
        return Err(empty());
    }
    let old = store.disk();
    let (sender, events) = mpsc::channel();
    let running = store.start(move |event| drop(sender.send(event))).map_err(unopened)?;
    running.writer.submit(1, DiskWrite::ReplaceDiskId(new));
    loop {
        match events.recv() {
            Ok(StoreEvent::Durable { up_to: 1.., .. }) => return Ok(old),
            Ok(
                StoreEvent::Failed { error, .. }
                | StoreEvent::Stalled { error }
                | StoreEvent::FolderGone { error },
            ) => {
                return Err(Failure::disk(error));
            }
            Ok(_) => {}
            Err(mpsc::RecvError) => {
                return Err(Failure::disk("the database was closed before it was written"));
            }
        }
    }
}

fn unopened(error: OpenError) -> Failure {
    match error {
        OpenError::AlreadyInUse { .. } => Failure::failed(error),
        error => Failure::disk(error),
    }
}

#[cfg(test)]
mod tests {
    use papo_service::Exit;

    use super::*;

    #[test]
    fn a_renewed_disk_has_a_new_identity() {
        let dir = tempfile::tempdir().expect("a directory");
        let first = Store::open(dir.path()).expect("made").disk();
        let (old, new) = renew_disk(dir.path()).expect("renewed");
        assert_eq!(old, first);
        assert_ne!(new, first);
        assert_eq!(Store::open(dir.path()).expect("opened").disk(), new);
    }

    #[test]
    fn a_disk_in_use_or_without_data_is_refused() {
        let dir = tempfile::tempdir().expect("a directory");
        assert_eq!(renew_disk(&dir.path().join("nowhere")).expect_err("refused").exit(), Exit::Failed);
        let held = Store::open(dir.path()).expect("made");
        assert_eq!(renew_disk(dir.path()).expect_err("refused").exit(), Exit::Failed);
        drop(held);
        renew_disk(dir.path()).expect("free");
    }
}
