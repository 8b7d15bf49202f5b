//! `papo restore`: makes the disks of a chat from its archive.

mod layout;
mod staging;

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use papo_archive::{Plan, Report, Target};
use papo_bucket::{Address, Bucket, BucketSettings, S3Settings};
use papo_core::clock::{WallTime, timestamp};
use papo_service::stage::Stage;
use papo_service::{Boot, Failure, Mistake, Settings};
use papo_transport::ZmqContext;

use self::layout::Layout;
use self::staging::Staging;
use crate::archive::location::Location;

/// Make the disks of a chat from its archive, or verify the archive
///
/// `papo local --data DIR` then starts the same chat, with its messages, files, links, sessions and tokens. It is a rehearsal
/// until `papo promote`: it sends no pushes, and leaves the archive alone. A chat that is in DIR is never overwritten.
///
/// Exit codes: 0 done, 1 the archive cannot be used or DIR has a chat, 64 usage, 74 the disk has failed, 78 configuration.
#[derive(clap::Parser)]
#[command(name = "papo restore", version)]
pub(crate) struct Restore {
    #[command(flatten)]
    location: Location,
    /// The directory to fill; created if missing
    #[arg(long, value_name = "DIR", required_unless_present = "check")]
    data: Option<PathBuf>,
    /// Leave out what was written after this time, such as 2026-03-01T16:00:00-03:00. Without a zone it is UTC
    #[arg(long, value_name = "TIME", value_parser = time)]
    until: Option<WallTime>,
    /// Only read and verify the archive, with all its files
    #[arg(long)]
    check: bool,
    /// Restore what is readable of a damaged archive: the log up to its first bad piece, without the damaged files
    #[arg(long)]
    partial: bool,
    /// Succeed without reading the archive if there is a chat already. For scripts that run at every start
    #[arg(long)]
    if_empty: bool,
    /// Put the files that were in a bucket into a new folder of this one [default: onto the disks]
    #[arg(long, value_name = "s3://BUCKET/PREFIX")]
    files_bucket: Option<Address>,
    /// Reach --files-bucket by variables with this prefix, such as FILES_ for FILES_AWS_ENDPOINT_URL [default: like the archive]
    #[arg(long, value_name = "PREFIX")]
    files_from_env: Option<String>,
    #[command(flatten)]
    layout: Layout,
}

impl Settings for Restore {
    fn mistakes(&self) -> Vec<Mistake> {
        self.layout.mistakes()
    }
}

fn time(text: &str) -> Result<WallTime, &'static str> {
    timestamp::parse(text.trim())
        .ok_or("a date and a time, as in 2026-03-01T16:00:00Z or \"2026-03-01 13:00-03:00\"")
}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |Boot { settings, context, .. }: Boot<Restore>| {
        match settings.data.as_deref().filter(|_| !settings.check) {
            Some(dir) => settings.restore(dir, &context),
            None => settings.check(),
        }
    })
}

impl Restore {
    const fn plan(&self) -> Plan {
        Plan { until: self.until, is_partial: self.partial }
    }

    fn check(&self) -> Result<(), Failure> {
        let archive = self.location.open(S3Settings::open)?;
        let report = papo_archive::check(&archive, self.plan(), &mut progress("checking"));
        let report = report.map_err(|error| self.location.explain(&error))?;
        print_report("The archive can be restored", &report);
        println!("--until goes back to {}.", timestamp::format(report.earliest));
        match report.damage.first() {
            Some(damage) if self.until.is_none() && !self.partial => Err(Failure::failed(format!(
                "{damage}. The archive can still be restored up to {}, but not to a time before that file was deleted",
                timestamp::format(report.until)
            ))),
            _ => Ok(()),
        }
    }

    fn restore(&self, dir: &Path, context: &ZmqContext) -> Result<(), Failure> {
        let Some(staging) = Staging::lock(dir)? else {
            println!("Finished the restore that was interrupted in {}.", dir.display());
            return Ok(());
        };
        let voters = match self.layout.voters(dir, context) {
            Ok(voters) => voters,
            Err(why) if self.if_empty => {
                println!("Nothing is restored: {why}.");
                return Ok(());
            }
            Err(why) => return Err(Failure::failed(format!("nothing is restored: {why}"))),
        };
        let (archive, bucket) = (self.location.open(S3Settings::open)?, self.bucket()?);
        let disks = self.layout.disks(&staging.begin()?);
        let now = papo_service::wall_time();
        let target = Target { dir: &disks[0], voters: &voters, bucket: bucket.as_ref(), now };
        let report = papo_archive::restore(&archive, self.plan(), &target, &mut progress("restoring"));
        let report = report.map_err(|error| self.location.explain(&error))?;
        for (copy, voter) in disks.iter().zip(&voters).skip(1) {
            staging::copy(&disks[0], copy)
                .map_err(|why| Failure::disk(format!("{}: {why}", copy.display())))?;
            crate::disk::replace_disk_id(copy, voter.id.disk)?;
        }
        self.layout.make_room(dir)?;
        staging.publish()?;
        print_report("Restored the chat", &report);
        println!(
            "Whatever happened after the archive's end is lost, so repeat any expulsion or revocation since then."
        );
        println!(
            "The chat starts as a rehearsal, and sends no pushes. If it replaces the original, run `papo promote` on it."
        );
        Ok(())
    }

    fn bucket(&self) -> Result<Option<Bucket>, Failure> {
        let prefix = self.files_from_env.as_deref().unwrap_or_default();
        let own = |name: &str| std::env::var(format!("{prefix}{name}")).ok();
        // The archive's key must not hide a file with the other bucket's key.
        let has_own_key =
            ["AWS_ACCESS_KEY_ID", "AWS_ACCESS_KEY_ID_FILE"].into_iter().any(|it| own(it).is_some());
        let is_shared =
            |name: &str| !(has_own_key && (name.contains("ACCESS_KEY") || name.contains("SESSION_TOKEN")));
        let variable =
            |name: &str| own(name).or_else(|| std::env::var(name).ok().filter(|_| is_shared(name)));
        let server = match self.files_from_env {
            Some(_) => S3Settings::from_variables(&own).map_err(Failure::config)?,
            None => self.location.server.clone(),
        };
        Bucket::start_with(&BucketSettings { files_bucket: self.files_bucket.clone(), server }, &variable)
            .map_err(|error| Failure::config(format!("files-bucket: {error}")))
    }
}

fn progress(what: &'static str) -> impl FnMut(u64, u64) {
    let mut stage = Stage::new(what, "entries");
    move |done, total| stage.reached(done, Some(total))
}

fn print_report(headline: &str, report: &Report) {
    let Report { index, digest, left_out, withdrawals, .. } = report;
    println!("{headline} up to {}: entry {index}, digest {digest}.", timestamp::format(report.until));
    if *left_out > 0 {
        let among = match (withdrawals.is_empty(), report.damage.is_empty()) {
            (true, true) => "None takes access away or erases anything.",
            (true, false) => "Those that cannot be read may hold expulsions, revocations and deletions.",
            (false, _) => {
                "These deletions, expulsions and revocations are undone, so repeat those that should hold:"
            }
        };
        println!("Later entries that are left out: {left_out}. {among}");
    }
    for (time, what) in withdrawals {
        println!("  {}  {what}", timestamp::format(*time));
    }
    if let Some((count, time)) = report.erased_early {
        println!(
            "Warning: texts, names, passwords or files of that time are missing ({count} in all), because they were deleted or replaced \
             by {}, and the archive does not have them.",
            timestamp::format(time)
        );
    }
    for damage in &report.damage {
        println!("Warning: {damage}.");
    }
    for file in &report.lost_files {
        println!("Warning: the file {file} is left out, because the archive lacks a part of it.");
    }
}
