//! `papo backup`: keeps verified backups in a folder or a bucket.

mod destination;

use std::ffi::OsString;
use std::io::{self, Write, stderr, stdout};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::{Duration, Instant};

use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::Offset;
use papo_bucket::{Address, S3Settings};
use papo_import::Stored;
use papo_import::backup::{EarlierBackups, Inspection, Overlap, Stream, write_files, write_records};
use papo_service::{Boot, Failure, Settings, Shutdown, print_line};

use crate::ask::Brokers;
use crate::export::connect;
use crate::s3::Bucket;
use crate::status;
use destination::{Destination, Draft};

/// The name of a backup. It has no colon, which `kubectl cp` and Windows do not accept.
const NAME: &str = "chat-%Y%m%dT%H%M%S%.3fZ.jsonl";
/// With --every, the pause after a failure.
const RETRY: Duration = Duration::from_secs(60);

/// Writes a backup into a folder or a bucket, verifies it, and removes the oldest ones
///
/// A backup is named chat-TIME.jsonl once it has been read back and found whole. `papo import FILE` restores it.
/// A chat that lacks most accounts and messages of the last backup is not backed up, so a chat that has lost its
/// disks does not push out the backups that it needs. Nor is one whose messages lack most of their files. What was
/// deleted does not count. To back it up all the same, move the earlier backups into another folder.
///
/// A file that the chat has lost is named, and is taken from an earlier backup if one has it.
///
/// Each backup has all files, and takes 4/3 of their size. All of it is read back, which a bucket's provider may
/// charge for; `papo archive` copies each file once. A bucket needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
///
/// Backups are not encrypted, and are removed by their number, never by their age. The destination needs room for one more than --keep.
/// Give a bucket lifecycle rules that remove incomplete uploads and old versions. Otherwise a bucket with versions, which is Backblaze
/// B2's default, keeps and bills every removed backup. At $0.09 for a downloaded GB, nightly backups of 50 GiB of files cost about $190 a
/// month, or $340 if the files come from a bucket too. Beside an archive, --no-files saves most of the cost.
///
/// Snapshots of the disks work as a backup too, if you stop all servidores, and copy or restore all disks together. Older disks bring
/// back old passwords and sessions, so run `papo logout` afterwards. A copy that you start sends mails and push notifications.
///
/// Exit codes: 0 done, 1 no backup was made or none is recent, 64 usage, 74 the folder or the bucket, 78 configuration.
#[derive(clap::Parser)]
#[command(name = "papo backup", version)]
pub(crate) struct Backup {
    /// Folder of the backups; created if missing. Or s3://BUCKET/PREFIX
    #[arg(value_name = "DIR|s3://...")]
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
    /// Leave out the files that people have sent, and profile pictures
    #[arg(long)]
    no_files: bool,
    #[command(flatten)]
    brokers: Brokers,
    /// Timeout for each answer
    #[arg(long, value_name = "TIME", default_value = "60s", value_parser = papo_service::duration)]
    timeout: Duration,
    #[command(flatten)]
    s3: S3Settings,
}

impl Settings for Backup {
    fn has_public_output(&self) -> bool {
        !self.latest
    }
}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Backup>| {
        let to = &Destination::open(&boot.settings.dir, &boot.settings.s3)?;
        match &boot.settings {
            Backup { check_age: Some(limit), .. } => check_age(to, *limit),
            Backup { latest: true, .. } => print_latest(to),
            Backup { every: Some(period), .. } => repeat(&boot, to, *period),
            _ => {
                // Nothing would remove the parts of an upload later.
                if matches!(to, Destination::Bucket(..)) {
                    boot.stop_on_signals()?;
                }
                back_up(&boot, to)
            }
        }
    })
}

fn repeat(boot: &Boot<Backup>, to: &Destination, period: Duration) -> Result<(), Failure> {
    boot.stop_on_signals()?;
    while !boot.shutdown.is_requested() {
        let due = latest_age(to).map_or(Duration::ZERO, |(age, _)| period.saturating_sub(age));
        if !due.is_zero() {
            // Timers stand still while a machine sleeps.
            boot.shutdown.wait_at_most(due.min(RETRY));
            continue;
        }
        let began = Instant::now();
        if let Err(failure) = back_up(boot, to) {
            eprintln!("papo backup: {failure}");
            // One that fails after gigabytes must not keep the chat busy all day.
            boot.shutdown.wait_at_most(RETRY.max(began.elapsed() * 2).min(period));
        }
    }
    Ok(())
}

fn back_up(boot: &Boot<Backup>, to: &Destination) -> Result<(), Failure> {
    let Backup { keep, no_files, brokers, timeout, .. } = &boot.settings;
    let (keep, began) = (usize::from(*keep), Timestamp::now());
    let (name, failed) = (began.strftime(NAME).to_string(), |error| to.failed("", &error));
    let mut out = Stream::new(Stoppable(to.begin(&name)?, &boot.shutdown));
    let (mut chat, mut last) = (connect(&boot.context, &brokers.addresses(), *timeout)?, last_backup(to)?);
    // With the settings of its original, it would push out that chat's backups.
    if status::ask_one(&boot.context, &brokers.addresses(), *timeout)?.rehearsal {
        return Err(Failure::failed(
            "this chat is a rehearsal, and makes no backups until `papo promote`; `papo export` works",
        ));
    }
    let mut end = write_records(&mut chat, &mut out, !no_files, &failed, |record, provenance| {
        if let Some((_, overlap)) = &mut last {
            overlap.see(record, provenance);
        }
    })?;
    if let Some((name, overlap)) = last {
        require_same_chat(&overlap, &to.show(&name))?;
    }
    if let Some(bytes) = end.file_bytes {
        // Otherwise a lower --keep would not help on a full disk.
        remove_oldest(to, began, keep)?;
        let bytes = bytes / 3 * 4;
        if !out.0.0.expect(bytes).map_err(failed)? {
            // Only the records tell the size of the files, and they are small beside so many.
            out.0.0 = to.begin(&name)?;
            out.0.0.expect(bytes).map_err(failed)?;
            end = write_records(&mut chat, &mut out, true, &failed, |_, _| {})?;
        }
    }
    let earlier = backups(to)?.into_iter().rev().map(|(_, name)| to.read(&name).map(Into::into));
    write_files(&mut chat, &mut out, &end, EarlierBackups::new(earlier), &failed)?;
    let Inspection { records, files, .. } = to.finish(out.0.0, &name, |name| verify(to, name))?;
    print_line(stdout(), format_args!("{}: {records} records{}, verified", to.show(&name), files.suffix()));
    remove_oldest(to, began, keep - 1)
}

/// Fails once the process is asked to stop, so that the draft is removed in time.
struct Stoppable<'a>(Draft, &'a Shutdown);

impl Write for Stoppable<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.1.is_requested() {
            return Err(io::Error::other("stopped before the backup was complete"));
        }
        self.0.writer().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.writer().flush()
    }
}

/// Leaves `keep` backups, and those made since `began`: a bucket has no lock, and two writers must not remove each other's.
fn remove_oldest(to: &Destination, began: Timestamp, keep: usize) -> Result<(), Failure> {
    let all = backups(to)?;
    // The clock may have been set back meanwhile.
    let recent = began.as_millisecond()..=Timestamp::now().max(began).as_millisecond();
    let others = all.iter().rev().filter(|(time, _)| !recent.contains(&time.as_millisecond()));
    others.skip(keep).try_for_each(|(_, name)| to.remove(name))
}

/// The backup with which a new one is compared, and its name.
fn last_backup(to: &Destination) -> Result<Option<(String, Overlap)>, Failure> {
    for (_, name) in backups(to)?.into_iter().rev() {
        let overlap = Overlap::with(to.read(&name)?.into())?;
        // A backup that was damaged since says nothing about the chat.
        if !overlap.is_empty() || verify(to, &name).is_ok() {
            return Ok(Some((name, overlap)));
        }
    }
    Ok(None)
}

/// Fails if the new backup lacks most of the `last` one.
fn require_same_chat(overlap: &Overlap, last: &str) -> Result<(), Failure> {
    let (records, with_files) = overlap.missing()?;
    if records.is_most() {
        return Err(Failure::failed(format!(
            "no backup was made: the chat lacks {records} accounts and messages in {last}. It has lost \
             data, or is another chat. Restore that backup; or, if this is intended, move the backups into another folder"
        )));
    }
    if with_files.is_most() {
        return Err(Failure::failed(format!(
            "no backup was made: the chat lacks the files of {with_files} messages that have files in {last}. Restore \
             that backup into an empty chat; or, if this is intended, move the backups into another folder"
        )));
    }
    Ok(())
}

/// Fails unless the backup is whole.
fn verify(to: &Destination, name: &str) -> Result<Inspection, Failure> {
    let whole = papo_import::backup::verify(&to.read(name)?.into())
        .and_then(|found| found.require_whole().map(|()| found));
    whole.map_err(|damage| Failure::failed(format!("{}: {damage}", to.show(name))))
}

fn check_age(to: &Destination, limit: Duration) -> Result<(), Failure> {
    let (age, name) = latest_age(to)?;
    let sentence = format!("the last backup is {} minutes old: {}", age.as_secs() / 60, to.show(&name));
    if age > limit {
        return Err(Failure::failed(sentence));
    }
    print_line(stdout(), sentence);
    Ok(())
}

fn print_latest(to: &Destination) -> Result<(), Failure> {
    let name = latest_to_restore(to)?;
    verify(to, &name)?;
    let copied = io::copy(&mut to.read(&name)?.bytes(), &mut stdout().lock());
    copied.map(drop).map_err(|error| to.failed(&name, &error))
}

/// The backup that an address names, or the newest one under it.
pub(crate) fn in_bucket(address: Address, settings: &S3Settings) -> Result<Stored, Failure> {
    let bucket = Bucket::open(settings, &address)?;
    if address.path.filename().is_some_and(|name| name.ends_with(".jsonl") || name.ends_with(".gz")) {
        let object = bucket.object(&address.path);
        return object.map(Stored::from).map_err(|error| Failure::failed(format!("{address}: {error}")));
    }
    read_latest(&Destination::Bucket(bucket, address))
}

/// The newest backup in a folder, if it has any.
pub(crate) fn in_folder(dir: &Path) -> Result<Option<Stored>, Failure> {
    let from = Destination::Folder(dir.to_owned());
    (!backups(&from)?.is_empty()).then(|| read_latest(&from)).transpose()
}

fn read_latest(from: &Destination) -> Result<Stored, Failure> {
    let name = latest_to_restore(from)?;
    print_line(stderr(), format_args!("the newest backup is {}", from.show(&name)));
    from.read(&name)
}

fn latest(to: &Destination) -> Result<(Timestamp, String), Failure> {
    backups(to)?.pop().ok_or_else(|| Failure::failed(format!("there is no backup in {}", to.show(""))))
}

/// Names the backups that may be newer, because the clock that is wrong may be this machine's.
fn latest_to_restore(from: &Destination) -> Result<String, Failure> {
    let (_, latest) = latest(from)?;
    for (_, name) in backups(from)?.iter().filter(|(_, name)| *name > latest) {
        let skipped = from.show(name);
        print_line(
            stderr(),
            format_args!("{skipped} is dated in the future, and is skipped. It may be newer"),
        );
    }
    Ok(latest)
}

/// The newest backup and its age.
fn latest_age(to: &Destination) -> Result<(Duration, String), Failure> {
    let (time, name) = latest(to)?;
    let now = Timestamp::now();
    if is_in_future(time, now) {
        return Err(Failure::failed(format!(
            "the age of the last backup is unknown, because a clock is or was wrong: {} is dated in the future",
            to.show(&name)
        )));
    }
    Ok((now.duration_since(time).try_into().unwrap_or_default(), name))
}

fn is_in_future(time: Timestamp, now: Timestamp) -> bool {
    time > now + RETRY
}

/// The backups, oldest first. Other files are left alone.
///
/// Backups that are dated in the future count as the oldest, because they were made before the clock was set back.
fn backups(to: &Destination) -> Result<Vec<(Timestamp, String)>, Failure> {
    let dated =
        |name: String| Some((Offset::UTC.to_timestamp(DateTime::strptime(NAME, &name).ok()?).ok()?, name));
    let mut backups: Vec<_> = to.names()?.into_iter().filter_map(dated).collect();
    let now = Timestamp::now();
    backups.sort_by_key(|(time, _)| (!is_in_future(*time, now), *time));
    Ok(backups)
}
