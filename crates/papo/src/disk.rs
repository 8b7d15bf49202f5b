//! `papo disk`: decisions about a servidor's data that only an operator should take.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::mpsc;

use papo_protocol::log::DiskWrite;
use papo_protocol::voters::DiskId;
use papo_service::{Boot, Failure, Settings};
use papo_store::{OpenError, SetAsideError, StoppedLog, Store, StoreEvent};

use crate::consent::Consent;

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

#[derive(clap::Args)]
struct Change {
    #[command(flatten)]
    of: Data,
    #[command(flatten)]
    consent: Consent,
}

#[derive(clap::Subcommand)]
enum Action {
    /// Moves a servidor's data into a new directory inside the data directory, and prints its path
    ///
    /// Use this if the servidor refuses to read its data (exit code 74), and people can still write without
    /// it. It then starts with an empty disk, and copies the log before it becomes a voter again. Without a
    /// coordinator it waits, and founds no new chat: see docs/troubleshooting.md#replace-a-disk.
    SetAside(Change),
    /// Moves the data that was last set aside back, unless the servidor has stored anything since
    ///
    /// If only log.db has vanished, the servidor sets the rest of its data aside by itself. If you get that file back, move it into
    /// the folder aside-* before you run this. `papo export --from-disk` also reads such a folder where it is.
    PutBack(Data),
    /// Gives a servidor's disk a new identity, because its content was restored
    ///
    /// A restored disk has forgotten its latest votes, so a majority that includes it could lose acknowledged messages.
    /// With a new identity the servidor must catch up with the others before it becomes a voter again. Run this after
    /// restoring a snapshot or a copy, before the servidor starts. Never do this on a majority of the servidores.
    Renew(Change),
}

impl Settings for Disk {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Disk>| match boot.settings.action {
        Action::SetAside(Change { of: Data { data }, consent }) => set_aside(&data, consent),
        Action::PutBack(Data { data }) => {
            let place = papo_store::put_back(&data).map_err(unmoved)?;
            println!("moved back from {}", place.display());
            Ok(())
        }
        Action::Renew(Change { of: Data { data }, consent }) => {
            consent.ask_at_terminal("This disk will have no vote until a majority has taken it back, which the others must form alone.\nRenew it?")?;
            papo_migrate::disk::convert(&data, boot.context.previous_secret().as_deref())?;
            renew(&data)
        }
    })
}

fn set_aside(data: &Path, consent: Consent) -> Result<(), Failure> {
    consent.ask_at_terminal(
        "This may be the last copy of the chat, unless people can still write without this servidor.\nSet it aside?",
    )?;
    let place = papo_store::set_aside(data).map_err(unmoved)?;
    println!("moved to {}", place.display());
    eprintln!(
        "This servidor can get the chat back only from a coordinator, so keep that folder until `papo status --check` and `papo files check` pass. \
         Then delete it: rm -r {}\nTo undo this: papo disk put-back --data {}",
        place.display(),
        data.display()
    );
    Ok(())
}

fn unmoved(error: SetAsideError) -> Failure {
    match error {
        SetAsideError::Io { .. } => Failure::disk(error),
        SetAsideError::Claim(error) => unopened(error),
        error => Failure::failed(error),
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
    if !StoppedLog::is_in(data) {
        return Err(Failure::failed(format!("{} holds no database", data.display())));
    }
    let store = Store::open(data).map_err(unopened)?;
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
