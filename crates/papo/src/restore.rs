//! `papo restore`: makes the disks of a chat from its archive.

mod layout;
mod progress;
mod staging;

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

use clap::Command;
use clap::builder::{BoolishValueParser, TypedValueParser};
use papo_archive::{Archive, Count, FilesBucket, Plan, Report, Target};
use papo_bucket::{Address, BlockingBucket, S3Settings};
use papo_protocol::clock::timestamp;
use papo_protocol::voters::Voter;
use papo_service::stage::note;
use papo_service::{Boot, Failure, Mistake, Settings};
use papo_store::RESTORING;
use papo_transport::ZmqContext;

use self::layout::{Layout, require_no_chat};
use self::progress::Reporter;
use self::staging::Staging;
use crate::archive::location::Location;
use crate::typed_time::TypedTime;
use crate::wrong_input::{self, Found};

const LOST_FILES: &str = r#"To get lost files back, restore into a new folder `copy`, and do not start it. Run this as the owner
of the chat's folder, with its absolute path for DATA, and then delete `copy`:
  papo files lost --json | jq '.lost[].entries[]' | while read -r entry; do
    (cd copy/servidor-1 && cp --parents files/*/"$entry"-* DATA/servidor-1)
  done
  papo files check
For a file that was in a bucket, make a backup with `papo export --from-disk copy/servidor-1`.
Extract the file from that or any other backup, compare its size, and send it again:
  jq -nr --arg id ID 'foreach inputs as $line (""; ($line.file | objects | .id) // .;
    select(. == $id) | $line.data // empty)' chat.jsonl | base64 -d > recovered"#;

/// Make the disks of a chat from its archive, or verify the archive
///
/// `papo local --data DIR` then starts the same chat, with its messages, files, links, sessions and tokens. It is a rehearsal
/// until `papo promote`: it sends no pushes, mail or scheduled messages, has no calls, and leaves the archive alone.
/// It never touches the original's files in a bucket. A chat that is in DIR is never overwritten.
///
/// If a restore fails or is interrupted, run it again: it keeps what it has downloaded. Until then no chat starts in DIR.
///
/// A restore needs about as much memory as a servidor, and extra room for one copy of the archive's folder `log`. If you give up,
/// delete DIR/restoring, which holds unencrypted texts and files, even deleted ones. What is in --files-bucket stays there, encrypted.
///
/// A missing or damaged object fails the restore, which names it. If the original chat still runs, delete that object, and restart its
/// archiver. Otherwise use --partial, or --until with the time that the error names. If a bucket refuses single objects for good, copy
/// the others to a folder, and restore that with --partial.
///
/// The restored chat lacks the original's settings and service keys, its waiting mails, the backlogs of bots, and up to five minutes of
/// read markers. A file that the archive lacks is named, and shown as lost. Retention at once erases what is too old by now. Empty the
/// original's disks, because the restored servidores ignore them.
///
/// Only a running archiver notices that the storage has lost the last five minutes of objects, or was replaced by an older copy. A
/// restore then ends earlier without an error, so check the time that it prints.
///
/// For a backup, or an export of Slack or Mattermost, use `papo import`.
///
/// Exit codes: 0 done, 1 the archive cannot be used or DIR has a chat, 64 usage, 74 the disk has failed, 78 configuration.
#[derive(clap::Parser)]
#[command(name = "papo restore", version, after_long_help = LOST_FILES)]
// Somebody who has a backup has no key. So --key and --data are required only after a look at the input.
#[command(mut_arg("key", |key| key.required(false)))]
#[command(override_usage = "papo restore [OPTIONS] --key <FILE> <--data <DIR>|--check> <DIR|s3://...>")]
pub(crate) struct Restore {
    #[command(flatten)]
    location: Location,
    /// The directory to fill; created if missing
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// Leave out what was written after this time, such as 2026-03-01T16:00:00-03:00. It needs a zone, unless this machine is on UTC.
    /// Scheduled messages that were sent or withdrawn since then wait again, so ask their authors before `papo promote`
    #[arg(long, value_name = "TIME")]
    until: Option<TypedTime>,
    /// Only read and verify the archive, with all its files
    #[arg(long)]
    check: bool,
    /// Restore what is readable of a damaged archive: the log up to its first bad piece, without the damaged files
    #[arg(long)]
    partial: bool,
    /// Succeed without reading the archive if there is a chat already. For scripts that run at every start
    #[arg(long)]
    if_empty: bool,
    /// Put the files that were in a bucket into a new folder of this one, which the chat then needs too. It may be the original's
    /// bucket, whose old folder you can delete once that chat is gone [default: onto the disks]
    #[arg(long, value_name = "s3://BUCKET/PREFIX")]
    files_bucket: Option<Address>,
    /// Reach --files-bucket by variables with this prefix, such as FILES_ for FILES_AWS_ENDPOINT_URL [default: like the archive]
    #[arg(long, value_name = "PREFIX")]
    files_from_env: Option<String>,
    /// Give up if the archive or --files-bucket is unavailable for this long
    #[arg(long, value_name = "TIME", default_value = "5m", value_parser = papo_service::duration)]
    max_outage: Duration,
    #[command(flatten)]
    layout: Layout,
}

impl Settings for Restore {
    fn mistakes(&self) -> Vec<Mistake> {
        self.layout.mistakes()
    }
}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    let intended = intended_dir(&arguments);
    let mut is_understood = false;
    let exit = papo_service::run_tool_from(arguments, |Boot { settings, context, .. }: Boot<Restore>| {
        is_understood = true;
        let result = match &settings.data {
            _ if settings.check => settings.check(),
            Some(dir) => return settings.restore(dir, &context),
            None => Err(Failure::usage("--data <DIR> or --check is required")),
        };
        result.map_err(|failure| settings.explain(failure, settings.other_input().as_ref()))
    });
    // A mistyped flag must not lead to an empty chat either.
    if let Some(dir) = intended.filter(|_| !is_understood && exit != ExitCode::SUCCESS)
        && require_no_chat(&dir).is_ok()
        && std::fs::create_dir_all(dir.join(RESTORING)).is_ok()
    {
        note(next_steps(&dir));
    }
    exit
}

/// Finds the directory to fill on a command line that may be wrong. `clap` stops reading at the first mistake.
fn intended_dir(arguments: &[OsString]) -> Option<PathBuf> {
    let is_on = |value: OsString| BoolishValueParser::new().parse_ref(&Command::default(), None, &value);
    let has_check_variable = std::env::var_os("PAPO_CHECK").is_some_and(|it| is_on(it).unwrap_or(false));
    if has_check_variable || arguments.iter().any(|it| it == "--check") {
        return None;
    }
    let separate = arguments.iter().skip_while(|it| *it != "--data").nth(1).and_then(|it| it.to_str());
    let joined = arguments.iter().find_map(|it| it.to_str()?.strip_prefix("--data="));
    let variable = std::env::var("PAPO_DATA").ok();
    let given = separate.or(joined).or(variable.as_deref());
    given.filter(|dir| !dir.is_empty() && !dir.starts_with('-')).map(PathBuf::from)
}

fn next_steps(dir: &Path) -> String {
    format!(
        "No chat starts in {} until a restore succeeds there. Run it again to continue, or delete the folder {} to give up.",
        dir.display(),
        dir.join(RESTORING).display()
    )
}

impl Restore {
    fn plan(&self) -> Plan {
        Plan { until: self.until.and_then(|time| time.resolve(None)), is_partial: self.partial }
    }

    /// Runs only before the archive is read, so that a setting which has stayed beside --if-empty keeps no chat down.
    fn check_until(&self) -> Result<(), Failure> {
        let Some(until) = self.until else { return Ok(()) };
        if let TypedTime::Day(_) = until {
            return Err(Failure::usage(
                "--until has only a day, which could mean its start or its end: add the time, as in 2026-03-01T13:00-03:00",
            ));
        }
        let until = until.resolve(None).ok_or_else(|| {
            Failure::usage(
                "--until has no zone, and could mean your own time or UTC: add your offset, as in 2026-03-01T13:00-03:00, or Z for UTC",
            )
        })?;
        let now = papo_service::wall_time();
        if until > now {
            let [until, now] = [until, now].map(timestamp::format);
            note(format_args!("Warning: --until {until} lies in the future: it is now {now}."));
        }
        Ok(())
    }

    fn open(&self) -> Result<Archive, Failure> {
        self.check_until()?;
        let archive = self.location.open(S3Settings::open_without_retries)?;
        Ok(archive
            .with_patience(progress::patience(self.location.place.display().to_string(), self.max_outage)))
    }

    fn other_input(&self) -> Option<Found> {
        wrong_input::instead_of_archive(&self.location.place, &self.location.server)
    }

    /// Replaces a failure that would read as if the data were gone.
    fn explain(&self, failure: Failure, other_input: Option<&Found>) -> Failure {
        match other_input {
            Some(found) => Failure::new(failure.exit(), found.advice(&self.location.server)),
            None => failure,
        }
    }

    fn check(&self) -> Result<(), Failure> {
        let archive = self.open()?;
        let report = progress::shown("checking", |progress| {
            papo_archive::check(&archive, self.plan(), &mut |step, count| progress.step(step, count))
        });
        let report = report.map_err(|error| self.location.explain(&error))?;
        print_report("The archive can be restored", &report, self.plan());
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
        if dir.ancestors().any(|folder| folder.join("head.age").is_file()) {
            return Err(Failure::usage(
                "--data lies in the folder of an archive, where nothing may be unencrypted: choose another",
            ));
        }
        let Some(staging) = Staging::lock(dir)? else {
            println!("Finished the restore that was interrupted in {}.", dir.display());
            return Ok(());
        };
        if require_no_chat(dir).is_ok() {
            staging.guard()?;
        }
        let voters = match self.layout.voters(dir, context) {
            Ok(voters) => voters,
            Err(why) => return self.decline(dir, &staging, &why),
        };
        let report =
            match progress::shown("restoring", |progress| self.make_disks(&staging, &voters, progress)) {
                Ok(report) => report,
                Err(failure) => return self.fail(dir, &staging, failure),
            };
        self.layout.make_room(dir)?;
        staging.publish()?;
        print_report("Restored the chat", &report, self.plan());
        println!(
            "Whatever happened after the archive's end is lost, so repeat any deactivation or revocation since then."
        );
        println!(
            "The chat starts as a rehearsal, and sends no pushes, mail or scheduled messages. \
             If it replaces the original, run `papo promote` on it."
        );
        Ok(())
    }

    /// Ends a restore that is not needed, because the directory has the chat or learns it from its peers.
    fn decline(&self, dir: &Path, staging: &Staging, why: &str) -> Result<(), Failure> {
        // Otherwise a mistyped --name would discard the downloads.
        if self.if_empty || staging.is_first_attempt() || require_no_chat(dir).is_err() {
            staging.abandon()?;
        }
        if self.if_empty {
            println!("Nothing is restored: {why}.");
            return Ok(());
        }
        let failure = Failure::failed(format!("nothing is restored: {why}"));
        Err(self.explain(failure, self.other_input().as_ref()))
    }

    fn fail(&self, dir: &Path, staging: &Staging, failure: Failure) -> Result<(), Failure> {
        let other_input = self.other_input();
        let failure = self.explain(failure, other_input.as_ref());
        // An import needs the very empty chat that the guard prevents.
        if staging.is_first_attempt()
            && other_input.is_some_and(|it| it.is_for_import() && it.is_at(&self.location.place))
        {
            staging.abandon()?;
            return Err(failure);
        }
        // Half a log has texts that its other half erases.
        if let Err(error) = staging.clear(&self.layout.disks(&staging.work())[0]) {
            note(error);
        }
        Err(Failure::new(failure.exit(), format!("{failure}\n{}", next_steps(dir))))
    }

    fn make_disks(
        &self,
        staging: &Staging,
        voters: &[Voter],
        progress: &Reporter,
    ) -> Result<Report, Failure> {
        let archive = self.open()?;
        let bucket = self.bucket()?;
        let disks = self.layout.disks(&staging.work());
        staging.clear(&disks[0])?;
        let downloads = staging.downloads();
        if downloads.0.exists() {
            note(
                "continuing an earlier restore: it counts from the start, but downloads only what is missing",
            );
        }
        let target =
            Target { dir: &disks[0], voters, bucket: bucket.as_ref(), now: papo_service::wall_time() };
        let mut on_step = |step, count| progress.step(step, count);
        let report = papo_archive::resume(&archive, self.plan(), &target, &downloads, &mut on_step);
        let report = report.map_err(|error| self.location.explain(&error))?;
        copy_first_disk(&disks, voters, progress)?;
        Ok(report)
    }

    fn bucket(&self) -> Result<Option<FilesBucket>, Failure> {
        let Some(address) = &self.files_bucket else { return Ok(None) };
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
        let bucket = BlockingBucket::open(&server, address, &variable)
            .map_err(|error| Failure::config(format!("files-bucket: {error}")))?;
        Ok(Some(FilesBucket::new(bucket, progress::patience(address.to_string(), self.max_outage))))
    }
}

fn copy_first_disk(disks: &[PathBuf], voters: &[Voter], progress: &Reporter) -> Result<(), Failure> {
    const MEBIBYTE: u64 = 1 << 20;
    let bytes = staging::size(&disks[0]).map_err(Failure::disk)? * (disks.len() as u64 - 1);
    let mut copied = 0;
    let mut on_file = |size| {
        copied += size;
        let count = Count { done: copied / MEBIBYTE, total: bytes / MEBIBYTE };
        progress.report("copying to the other servidores", "MiB", count);
    };
    for (copy, voter) in disks.iter().zip(voters).skip(1) {
        staging::copy(&disks[0], copy, &mut on_file)
            .map_err(|why| Failure::disk(format!("{}: {why}", copy.display())))?;
        crate::disk::replace_disk_id(copy, voter.id.disk)?;
    }
    Ok(())
}

fn print_report(headline: &str, report: &Report, plan: Plan) {
    let Report { index, digest, left_out, withdrawals, .. } = report;
    println!("{headline} up to {}: entry {index}, digest {digest}.", timestamp::format(report.until));
    if *left_out > 0 {
        let among = match (withdrawals.is_empty(), report.damage.is_empty()) {
            (true, true) => "None takes access away or erases anything.",
            (true, false) => "Those that cannot be read may hold deactivations, revocations and deletions.",
            (false, _) => {
                "These deletions, deactivations and revocations are undone, so repeat those that should hold:"
            }
        };
        println!("Later entries that are left out: {left_out}. {among}");
    } else if let Some(until) = plan.until.map(timestamp::format) {
        println!(
            "Warning: --until leaves nothing out, because the archive has nothing after {until}. Check the time and its zone."
        );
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
