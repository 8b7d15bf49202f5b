//! `papo backup`: keeps a folder of verified backups.

use std::ffi::OsString;
use std::fs::{self, File};
use std::io::{self, BufWriter, stdout};
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::Offset;
use papo_service::{Boot, Failure, Settings, print_line};
use papo_transport::HostPort;

use crate::ask::Client;
use crate::export::{on_disk, stream};
use crate::import::{Contents, Source, inspect};

/// The name of a backup. It has no colon, which `kubectl cp` and Windows do not accept.
const NAME: &str = "chat-%Y%m%dT%H%M%S%.3fZ.jsonl";
const UNFINISHED: &str = "unfinished.part";
/// With --every, the pause after a failure.
const RETRY: Duration = Duration::from_secs(60);

/// Writes a backup into a folder, verifies it, and removes the oldest ones
///
/// A backup is called chat-TIME.jsonl once it has been read back and found whole. `papo import FILE` restores it.
/// A chat that lacks most accounts and messages of the last backup is not backed up, so a chat that has lost its
/// disks does not push out the backups that it needs. Deleted channels do not count. To back it up all the same, move
/// the earlier backups into another folder.
///
/// Exit codes: 0 done, 1 no backup was made or none is recent, 64 usage, 74 the folder, 78 configuration.
#[derive(clap::Parser)]
#[command(name = "papo backup", version)]
struct Backup {
    /// Folder of the backups; created if missing
    #[arg(value_name = "DIR")]
    dir: PathBuf,
    /// Number of backups to keep
    #[arg(long, value_name = "N", default_value_t = 7, value_parser = clap::value_parser!(u16).range(1..))]
    keep: u16,
    /// Keep running, and make a backup whenever the last one is this old
    #[arg(long, value_name = "TIME", value_parser = papo_service::duration)]
    every: Option<Duration>,
    /// Make no backup; fail if the last one is older than this
    #[arg(long, value_name = "TIME", value_parser = papo_service::duration)]
    check_age: Option<Duration>,
    /// Make no backup; verify the last one and write it to standard output
    #[arg(long)]
    latest: bool,
    /// Client addresses of the brokers
    #[arg(long, value_name = "HOST:PORT,...", default_value = "127.0.0.1:5557", value_delimiter = ',')]
    broker: Vec<HostPort>,
    /// Timeout for each answer
    #[arg(long, value_name = "TIME", default_value = "60s", value_parser = papo_service::duration)]
    timeout: Duration,
}

impl Settings for Backup {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Backup>| match &boot.settings {
        Backup { dir, check_age: Some(limit), .. } => check_age(dir, *limit),
        Backup { dir, latest: true, .. } => print_latest(dir),
        Backup { every: Some(period), .. } => repeat(&boot, *period),
        _ => back_up(&boot),
    })
}

fn repeat(boot: &Boot<Backup>, period: Duration) -> Result<(), Failure> {
    boot.stop_on_signals()?;
    while !boot.shutdown.is_requested() {
        let due = latest(&boot.settings.dir).map_or(Duration::ZERO, |(age, _)| period.saturating_sub(age));
        if !due.is_zero() {
            // Timers stand still while a machine sleeps.
            boot.shutdown.wait_at_most(due.min(RETRY));
        } else if let Err(failure) = back_up(boot) {
            eprintln!("papo backup: {failure}");
            boot.shutdown.wait_at_most(RETRY.min(period));
        }
    }
    Ok(())
}

fn back_up(boot: &Boot<Backup>) -> Result<(), Failure> {
    let (dir, keep) = (&boot.settings.dir, usize::from(boot.settings.keep));
    let disk = |error| on_disk(dir, &error);
    fs::DirBuilder::new().recursive(true).mode(0o700).create(dir).map_err(disk)?;
    let folder = File::open(dir).map_err(disk)?;
    // Some network file systems cannot lock a folder. There, two writers spoil the file, and it fails its check.
    if let Err(fs::TryLockError::WouldBlock) = folder.try_lock() {
        return Err(Failure::failed(format!("another backup is being written to {}", dir.display())));
    }
    let (unfinished, path) = (dir.join(UNFINISHED), dir.join(Timestamp::now().strftime(NAME).to_string()));
    let records = write_verified(boot, &unfinished).inspect_err(|_| drop(fs::remove_file(&unfinished)))?;
    fs::rename(&unfinished, &path).and_then(|()| folder.sync_all()).map_err(disk)?;
    print_line(stdout(), format_args!("{}: {records} records, verified", path.display()));
    for (_, old) in backups(dir)?.into_iter().rev().filter(|(_, other)| *other != path).skip(keep - 1) {
        fs::remove_file(&old).map_err(disk)?;
    }
    Ok(())
}

fn write_verified(boot: &Boot<Backup>, path: &Path) -> Result<u64, Failure> {
    let Backup { dir, broker, timeout, .. } = &boot.settings;
    let disk = |error| on_disk(path, &error);
    let file =
        File::options().write(true).create(true).truncate(true).mode(0o600).open(path).map_err(disk)?;
    stream(&mut vec![Client::new(&boot.context, broker, *timeout)?], BufWriter::new(&file), disk)?;
    file.sync_all().map_err(disk)?;
    let records = verify(path)?;
    require_same_chat(path, dir)?;
    Ok(records)
}

/// Fails if the `new` backup lacks most of the last one in `dir`.
fn require_same_chat(new: &Path, dir: &Path) -> Result<(), Failure> {
    let contents = Contents::of(&Source::open(new)?)?;
    for (_, last) in past_backups(dir)?.into_iter().rev() {
        let (missing, total) = contents.missing_of(&Source::open(&last)?)?;
        if missing > total / 2 {
            return Err(Failure::failed(format!(
                "no backup was made: the chat lacks {missing} of the {total} accounts and messages in {}. It has lost \
                 data, or is another chat. Restore that backup; or, if this is intended, move the backups into another folder",
                last.display()
            )));
        }
        // A backup that was damaged since says nothing about the chat.
        if total > 0 || verify(&last).is_ok() {
            break;
        }
    }
    Ok(())
}

/// Returns the number of records of a backup that is whole.
fn verify(path: &Path) -> Result<u64, Failure> {
    let inspection = inspect(&Source::open(path)?)?;
    inspection.require_whole().map_err(|damage| Failure::failed(format!("{}: {damage}", path.display())))?;
    Ok(inspection.records)
}

fn check_age(dir: &Path, limit: Duration) -> Result<(), Failure> {
    let (age, path) = latest(dir)?;
    let sentence = format!("the last backup is {} minutes old: {}", age.as_secs() / 60, path.display());
    if age > limit {
        return Err(Failure::failed(sentence));
    }
    print_line(stdout(), sentence);
    Ok(())
}

fn print_latest(dir: &Path) -> Result<(), Failure> {
    let (_, path) = latest(dir)?;
    verify(&path)?;
    let copied = File::open(&path).and_then(|mut file| io::copy(&mut file, &mut stdout().lock()));
    copied.map(drop).map_err(|error| on_disk(&path, &error))
}

/// The newest backup and its age.
fn latest(dir: &Path) -> Result<(Duration, PathBuf), Failure> {
    let none = || Failure::failed(format!("there is no backup in {}", dir.display()));
    let (time, path) = past_backups(dir)?.pop().ok_or_else(none)?;
    Ok((Timestamp::now().duration_since(time).try_into().unwrap_or_default(), path))
}

/// A backup from the future, made under a wrong clock, must not stop all later ones.
fn past_backups(dir: &Path) -> Result<Vec<(Timestamp, PathBuf)>, Failure> {
    let limit = Timestamp::now() + RETRY;
    Ok(backups(dir)?.into_iter().filter(|(time, _)| *time <= limit).collect())
}

/// The backups in a folder, oldest first. Other files are left alone.
fn backups(dir: &Path) -> Result<Vec<(Timestamp, PathBuf)>, Failure> {
    let entries = match fs::read_dir(dir) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries.map_err(|error| on_disk(dir, &error))?,
    };
    let dated = |entry: fs::DirEntry| {
        let time = DateTime::strptime(NAME, entry.file_name().to_str()?).ok()?;
        Some((Offset::UTC.to_timestamp(time).ok()?, entry.path()))
    };
    let mut backups: Vec<_> = entries.flatten().filter_map(dated).collect();
    backups.sort();
    Ok(backups)
}
