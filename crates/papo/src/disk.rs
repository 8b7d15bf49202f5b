//! `papo disk`: decisions about a servidor's data that only an operator should take.

mod check;
mod others;

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::mpsc;
use std::time::Duration;

use papo_protocol::log::DiskWrite;
use papo_protocol::voters::DiskId;
use papo_service::{Boot, Failure, Settings};
use papo_store::{ClaimedDisk, OpenError, SetAsideError, StoppedLog, Store, StoreEvent};
use papo_transport::{HostPort, ZmqContext};

use crate::consent::Consent;

/// How long a running servidor may take to stop.
const STOPPING: Duration = Duration::from_secs(30);

/// Empties a servidor's disk so that it is filled again, undoes that, or gives a restored disk a new identity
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

#[derive(clap::Args)]
struct SetAside {
    #[command(flatten)]
    change: Change,
    /// Servidores to ask [default: those of the `papo local` or the Compose project that has this folder, or those that the disk remembers]
    #[arg(long, value_name = "HOST:PORT,...", value_delimiter = ',')]
    from: Vec<HostPort>,
    /// Only check the others, and change nothing
    #[arg(long, hide_env = true)]
    check: bool,
    /// Do not check the others. What only this disk has is then missing from the chat
    #[arg(long, conflicts_with = "check", hide_env = true)]
    force: bool,
}

#[derive(clap::Subcommand)]
enum Action {
    /// Moves a servidor's data into a new directory inside the data directory, and prints its path
    ///
    /// Use this if the servidor cannot read its data (exit code 74), or its disk keeps failing. A servidor that runs stops for it, and
    /// whatever runs the chat starts it again. It then has an empty disk, and copies the log before it becomes a voter again. Without a
    /// coordinator it waits, and founds no new chat: see docs/troubleshooting.md#replace-a-disk.
    ///
    /// First the other servidores check their logs and files. They must be a majority of the voters without this one, and have a good copy
    /// of everything. If the whole chat is stopped, their folders beside this one are read instead. Otherwise the command says what is
    /// missing, changes nothing, and exits with 1. Servidores of release 0.5.0 cannot check their logs while they run.
    SetAside(SetAside),
    /// Checks that the other servidores have everything, before you delete a servidor's disk yourself
    ///
    /// It is the check of set-aside for Kubernetes. Run it in the pod of any servidor that runs.
    CheckOthers {
        /// The servidor whose disk is to go
        #[arg(value_name = "NAME")]
        name: String,
        /// Servidores to ask
        #[arg(long, value_name = "HOST:PORT,...", value_delimiter = ',', default_value = "127.0.0.1:5570")]
        from: Vec<HostPort>,
    },
    /// Moves the data that was last set aside back, unless the servidor has stored anything since
    ///
    /// The servidor must be stopped. If only log.db has vanished, the servidor sets the rest of its data aside by itself. If you get that
    /// file back, move it into the folder aside-* before you run this. `papo export --from-disk` also reads such a folder where it is.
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
        Action::SetAside(settings) => set_aside(&settings, &boot.context),
        Action::CheckOthers { name, from } => {
            check::for_name(&name, &from, &boot.context)?;
            println!("The others have everything, and can go on without the disk of {name}.");
            Ok(())
        }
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

fn set_aside(settings: &SetAside, context: &ZmqContext) -> Result<(), Failure> {
    let SetAside { change: Change { of: Data { data }, consent }, from, check, force } = settings;
    if *check {
        check::for_folder(data, from, context)?;
        println!("The others have everything, and can go on without this disk.");
        return Ok(());
    }
    consent.ask_at_terminal(if *force {
        "This may be the last copy of the chat, or of a part of it.\nSet it aside?"
    } else {
        "If the others have everything, this servidor gets an empty disk, and copies the chat from them.\nSet it aside?"
    })?;
    let refused = |why| {
        Failure::failed(format!(
            "nothing was changed: {why}\nThis disk may have the last copy of something: see docs/troubleshooting.md#replace-a-disk. \
             --force sets it aside anyway."
        ))
    };
    let needs_check = !force && papo_store::may_have_entries(data);
    let majority = if needs_check { check::for_folder(data, from, context).map_err(refused)? } else { None };
    let disk = ClaimedDisk::take(data, STOPPING).map_err(unmoved)?;
    majority.map(check::Majority::confirm).transpose().map_err(refused)?;
    let place = disk.set_aside().map_err(unmoved)?;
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
