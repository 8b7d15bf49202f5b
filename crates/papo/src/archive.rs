//! `papo archive`: drives an [`Archiver`], and shows how it is doing.

mod chat;
mod gauges;
mod jobs;
pub(crate) mod key;
pub(crate) mod location;

use std::ffi::OsString;
use std::path::{self, PathBuf};
use std::process::ExitCode;
use std::time::{Duration, Instant};

use papo_archive::{Archiver, Error, Policy, Turn};
use papo_bucket::S3Settings;
use papo_protocol::operation::SetRetention;
use papo_protocol::wire::archive::PLACE_BYTES;
use papo_service::{Boot, Failure, Settings};

use self::chat::Chat;
use self::gauges::Gauges;
use self::jobs::Jobs;
use self::location::Location;
use crate::operator::Servidores;
use crate::s3;

/// How often the chat is asked. The rest of P15's five seconds is for a silent coordinator, files and the bucket.
const INTERVAL: Duration = Duration::from_secs(1);
/// For how long a stop goes on copying.
const GRACE: Duration = Duration::from_secs(5);
/// How often a place is listed. Each request to a bucket costs money, and a listing of many files can take a minute.
const FOLDER_LISTING: Duration = Duration::from_secs(20);
const BUCKET_LISTING: Duration = Duration::from_mins(3);
/// How much of a bucket's files each verification downloads, unless a thirtieth of them is more.
const BUCKET_VERIFY_BYTES: u64 = 1 << 30;

const COPYING: &str = "\
For a lasting second copy, run a second archiver. To copy a folder once while its archiver runs:
  rsync -a DIR/ copy/
  rsync -a DIR/head.age copy/
  rsync -a --exclude head.age DIR/ copy/
  papo restore copy --key FILE --check
The second and third commands must end within ten minutes, or sooner if --erase-after is under a
day. A warning about vanished files is harmless. Nothing is ever erased from a copy.";

/// Copy the chat's log and files to a folder or a bucket, encrypted, until it is stopped
///
/// Whatever was confirmed more than five seconds ago can then be restored with `papo restore` and the key. It waits through
/// outages of the chat and of the bucket, and continues after a restart. Run one for each destination. `papo status --check` fails
/// while a destination cannot be restored, or is behind.
///
/// The five seconds hold once the first copy is done, and while the connection is faster than people upload files. If the storage
/// hangs, the delay can reach 30 seconds. Verifying takes about as much memory as a servidor.
///
/// It copies whatever is missing or damaged again, unless the chat has deleted that meanwhile. If it cannot read an object, correct the
/// permissions or delete the object. It writes nothing to a folder that has vanished or become empty: mount the disk, or retire the
/// destination with `papo archives retire`. If the storage is full, add room, or delete large files in the chat and lower
/// --erase-after. While the storage refuses writes, a restore may need --partial.
///
/// Erasing can be about a day late, and waits while the archiver or the chat is stopped. It goes by the chat's clock, so a wrong clock can
/// delay it. While the storage refuses writes, only files are erased. A bucket with versions, snapshots or Object Lock keeps what was
/// erased. Without the key, the archive shows only the number, sizes and times of its entries and chunks.
///
/// A bucket gets about one PUT and three GETs for each second with writes. At $5 for a million PUTs or listings, $0.40 for a million
/// GETs and $0.09 for a downloaded GB, a month of writing costs 50 cents for 2,000 writes a day, or $19 if the chat is never quiet.
/// Listing costs 15 cents, and 30 cents for each GiB of files. Verifying costs $5 for 50 GiB of files, and $3 for each GiB of the log.
///
/// Exit codes: 0 stopped on request, 1 the key is wrong or the destination is another chat's, 64 usage, 78 configuration.
#[derive(clap::Parser)]
#[command(name = "papo archive", version, after_long_help = COPYING)]
pub(crate) struct ArchiveSettings {
    #[command(flatten)]
    location: Location,
    /// How long the archive keeps what was deleted in the chat, which is also how far back `papo restore --until` goes
    #[arg(long, value_name = "TIME", default_value = "30d", value_parser = long_duration)]
    erase_after: Duration,
    /// How often the archive is read back, and repaired if necessary
    #[arg(long, value_name = "TIME", default_value = "24h", value_parser = long_duration)]
    verify_every: Duration,
    /// Read every file at each verification, also if a bucket has more than 1 GiB of them. Otherwise each file of a bucket is read at
    /// least once in 30 verifications
    #[arg(long)]
    verify_all_files: bool,
    /// The name of this destination in the chat, if two machines use the same path [default: its path or address]
    #[arg(long, value_name = "NAME")]
    place_name: Option<String>,
    #[command(flatten)]
    servidores: Servidores,
}

impl Settings for ArchiveSettings {}

impl ArchiveSettings {
    fn policy(&self) -> Result<Policy, Failure> {
        let is_bucket = s3::address(self.location.place.as_os_str())?.is_some();
        Ok(Policy {
            erase_after: self.erase_after,
            verify_every: self.verify_every,
            list_every: if is_bucket { BUCKET_LISTING } else { FOLDER_LISTING },
            verify_bytes: if is_bucket && !self.verify_all_files { BUCKET_VERIFY_BYTES } else { u64::MAX },
        })
    }

    fn place_name(&self) -> Result<String, Failure> {
        let Location { place, server, .. } = &self.location;
        let name = match (&self.place_name, s3::address(place.as_os_str())?) {
            (Some(given), _) => given.trim().to_owned(),
            (None, Some(address)) => server.describe(&address),
            // Links are not followed, because the name must stay the same while the disk is away.
            (None, None) => path::absolute(place)?.components().collect::<PathBuf>().display().to_string(),
        };
        if name.is_empty() || name.len() > PLACE_BYTES || name.contains(char::is_control) {
            return Err(Failure::config(format!(
                "place-name: give the destination a name of one line, and of 1 to {PLACE_BYTES} bytes"
            )));
        }
        Ok(name)
    }
}

fn long_duration(text: &str) -> Result<Duration, &'static str> {
    let days = SetRetention::parse_days(text).filter(|_| text.ends_with(['d', 'D']));
    let duration =
        days.map(|days| Duration::from_hours(24) * days).or_else(|| papo_service::duration(text).ok());
    duration
        .filter(|it| *it >= INTERVAL)
        .ok_or("a number and its unit, as in 30d, 12h or 90s, and at least 1s")
}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_from(arguments, archive)
}

fn archive(boot: Boot<ArchiveSettings>) -> Result<(), Failure> {
    let policy = boot.settings.policy()?;
    let place_name = boot.settings.place_name()?;
    let ArchiveSettings { location, servidores, .. } = boot.settings;
    let archive = location.open(S3Settings::open_for_own_retries)?;
    location.refuse_file()?;
    location.restrict_folder();
    let gauges = Gauges::start(&boot.metrics, place_name)?;
    let mut chat = Chat::new(boot.context, servidores, gauges.clone());
    let jobs = Jobs::new();
    let mut opened: Option<Archiver> = None;
    let mut stopping = None;
    boot.health.set_started();
    boot.health.set_ready();
    loop {
        let began = Instant::now();
        stopping = stopping.or(boot.shutdown.is_requested().then_some(began + GRACE));
        let turn = match &mut opened {
            Some(archiver) => archiver.turn(&mut chat),
            None => Archiver::open(archive.clone(), policy).and_then(|it| opened.insert(it).turn(&mut chat)),
        };
        if gauges.note(began, &turn, opened.as_mut()) && !matches!(turn, Err(Error::Chat(_))) {
            chat.report();
        }
        let has_more = matches!(turn, Ok(Turn::Behind | Turn::Copying(_)));
        let pause = match turn {
            Err(error) if !error.is_passing() => return Err(location.explain(&error)),
            _ if stopping.is_some_and(|end| began >= end || !has_more) => break,
            Ok(Turn::Behind) => Duration::ZERO,
            _ => INTERVAL.saturating_sub(began.elapsed()),
        };
        match &mut opened {
            Some(archiver) => jobs.run_for(archiver.back_off().unwrap_or(pause), archiver, &chat),
            None => _ = boot.shutdown.wait_at_most(pause),
        }
    }
    if let Some(Err(error)) = opened.as_mut().map(Archiver::flush) {
        tracing::warn!("the head does not name the newest pieces, but a restore finds them: {error}");
    }
    Ok(())
}
