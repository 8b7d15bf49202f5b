//! `papo export`: writes the chat's records to files or to one stream. The result is the same from every servidor.

mod readable;

use std::ffi::OsString;
use std::io::{self, BufWriter, IsTerminal};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

use papo_bucket::{Address, Bucket, BucketSettings, S3Settings};
use papo_export::{Format, Limits, Target};
use papo_import::Chat;
use papo_import::backup::{STREAM, directory, stream};
use papo_rescue::{Options, RescuedChat};
use papo_service::{Boot, Failure, Settings};
use papo_transport::{HostPort, ZmqContext};

use self::readable::Readable;
use crate::ask::{Brokers, Client, Clients};

/// How many chunks of a file are fetched at a time.
const CONNECTIONS: usize = 4;
/// The exit code after a valid backup that lacks a part of the disks: `EX_DATAERR` of `sysexits.h`.
const INCOMPLETE: u8 = 65;
const FROM_DISK: &str = "If the chat does not start";

/// Writes a backup, or with --format the history for another chat or for people to read
///
/// A backup is users.json, channels.json, messages.jsonl, others.jsonl, rest.jsonl and files.jsonl, or one stream.
/// The files contain everything up to one index of the log, in its order. Exports from different servidores are
/// identical once all have applied the same entries. Deleted texts and files are left out. A lost file is only reported, but one that is
/// out of reach fails the backup. `papo import` reads the files.
///
/// `papo export --format slack FILE.zip` and `papo export --format html FILE.zip` hold no credentials, and can be limited
/// to a person, a channel and a period.
///
/// They leave out what was deleted or has expired, earlier texts, scheduled messages, commands, what bots show to one person, joins and
/// other events, buttons, handles, statuses, settings, and what people have read or saved. Changes during the export may be
/// missing. Links to messages still lead to this chat. Each such export is noted in the audit trail first, so it is refused while the
/// chat cannot write. With --from-disk it works even then, and is not audited.
///
/// Web pages have no scripts, and a file that could run gets `.txt` added to its name. Slack's format has the files in `__uploads`,
/// reduces names and markup to what Slack allows, and gives people without an e-mail address one at papo.invalid. The key `papo` of a
/// record has the exact text or name, so redact both. `papo import` reads it, but loses the marks of edits.
///
/// Their temporary files take about three times the size of the texts, 400 bytes a message, and the size of the largest file. A zip
/// takes about 220 bytes of memory for each file in it.
///
/// Progress is shown on standard error.
///
/// A stream needs no disk space in the pod: `(umask 077; kubectl exec papo-servidor-0 -- papo export - > chat.jsonl)`
///
/// If the chat does not start, `papo export --from-disk FOLDER --from-disk FOLDER ... > backup.jsonl` saves what the stopped servidores
/// have. It exits with 65 if the backup can be imported, but lacks entries, texts or files, and names them. After any other failure there
/// is no usable backup.
///
/// Each entry and each part of a file is read from a folder that has it, in whatever order they are given. The most up-to-date log
/// decides what the history is. Folders of different chats, or with histories that have diverged, are refused. A folder that cannot be
/// opened is skipped. A folder from `papo restore` that was not promoted adds what the archive has, and nothing that was written there.
///
/// A text that no folder has costs only that text. A person, channel or file whose name is lost is called lost-INDEX. The backup ends
/// before an entry that no folder has, unless you add --skip-lost. If an entry kills the command, use --stop-before.
///
/// If the backup ends early, what was replaced later is missing: an edited message has no text, a changed password needs
/// `papo invite NAME`, and a changed second factor must be reset. What was deleted stays deleted if any folder has a readable trace of
/// that. The command lists the later deletions and deactivations that it cannot include, so that you can repeat them.
///
/// It needs as much memory as a servidor, temporary space of about twice the size of one log.db, and no keys.
#[derive(clap::Parser)]
#[command(name = "papo export", version)]
pub(crate) struct Export {
    /// Directory for the files; created if missing. Existing files of the same names are replaced. `-` is standard output.
    /// With --format, it may be FILE.zip
    #[arg(value_name = "DIR|-", required_unless_present = "from_disk")]
    dir: Option<PathBuf>,
    /// Leave out the files that people have sent, and profile pictures
    #[arg(long)]
    no_files: bool,
    #[command(flatten)]
    brokers: Brokers,
    /// Read from this servidor directly instead of through a broker
    #[arg(long, value_name = "HOST:PORT")]
    from: Option<HostPort>,
    /// Timeout for each answer. With --from-disk, for applying each entry
    #[arg(long, value_name = "TIME", default_value = "15s", value_parser = papo_service::duration)]
    timeout: Duration,
    /// Read the data folder of a stopped servidor, without changing it. Repeat it for each servidor. The backup goes to standard output
    /// unless DIR is given
    #[arg(long, value_name = "FOLDER", conflicts_with = "from", help_heading = FROM_DISK)]
    from_disk: Vec<PathBuf>,
    /// Go on after an entry that no folder has. It may have been a deletion, or have taken away somebody's access
    #[arg(long, requires = "from_disk", help_heading = FROM_DISK)]
    skip_lost: bool,
    /// Leave out the entry with this index, and all later ones except deletions
    #[arg(long, value_name = "INDEX", requires = "from_disk", help_heading = FROM_DISK)]
    #[arg(value_parser = clap::value_parser!(u64).range(2..))]
    stop_before: Option<u64>,
    /// The bucket in which the servidor kept files. The credentials are AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY
    #[arg(long, value_name = "s3://BUCKET/PREFIX", help_heading = FROM_DISK)]
    files_bucket: Option<Address>,
    #[command(flatten, next_help_heading = FROM_DISK)]
    server: S3Settings,
    #[command(flatten, next_help_heading = "For another chat, or for people to read")]
    readable: Readable,
}

impl Settings for Export {
    fn has_public_output(&self) -> bool {
        self.dir.as_ref().is_some_and(|dir| dir.as_os_str() != STREAM)
    }
}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    let mut is_complete = true;
    let exit = papo_service::run_tool_from(arguments, |boot: Boot<Export>| {
        is_complete = export(boot)?;
        Ok(())
    });
    if is_complete { exit } else { INCOMPLETE.into() }
}

/// Returns whether the backup has all that its source had.
fn export(boot: Boot<Export>) -> Result<bool, Failure> {
    let readable = boot.settings.readable.clone().settle(boot.settings.no_files)?;
    if readable.is_some() {
        boot.stop_on_signals()?;
    }
    let Export {
        dir,
        no_files,
        brokers,
        from,
        timeout,
        from_disk,
        skip_lost,
        stop_before,
        files_bucket,
        server,
        ..
    } = boot.settings;
    if dir.is_none() && readable.is_none() && io::stdout().is_terminal() {
        return Err(Failure::usage("the backup would go to the terminal: add `> backup.jsonl`"));
    }
    let dir = dir.unwrap_or_else(|| STREAM.into());
    if dir.to_str().is_some_and(|dir| dir.starts_with("s3://")) {
        return Err(Failure::usage("`papo backup` writes to a bucket; `papo export` does not"));
    }
    if dir.as_os_str() != STREAM && from_disk.iter().any(|folder| is_within(&dir, folder)) {
        return Err(Failure::usage(format!(
            "{} is in the servidor's folder: write the backup elsewhere",
            dir.display()
        )));
    }
    let target = readable.is_some().then(|| Target::open(&dir, &boot.shutdown)).transpose()?;
    if target.is_some() && !from_disk.is_empty() {
        eprintln!("The disk is not changed, so the audit trail will not show this export.");
    }
    let write = |chat: &mut dyn Chat| match readable.zip(target) {
        Some(((format, limits), target)) => write_readable(chat, &format, limits, target, &dir),
        None => write_backup(chat, &dir, no_files),
    };
    if from_disk.is_empty() {
        let source = from.map_or_else(|| brokers.addresses(), |servidor| vec![servidor]);
        write(&mut connect(&boot.context, &source, timeout)?)?;
        return Ok(true);
    }
    let files_bucket = files_bucket.filter(|_| !no_files);
    let bucket = Bucket::start(&BucketSettings { files_bucket, server }).map_err(Failure::config)?;
    let options = Options { stop_before, skips_lost: skip_lost, patience: timeout };
    let mut chat = RescuedChat::open(from_disk, options, bucket)?;
    write(&mut chat)?;
    let report = chat.into_report();
    eprintln!("{report}");
    Ok(report.is_complete())
}

/// `path` need not exist yet.
fn is_within(path: &Path, folder: &Path) -> bool {
    let existing = Path::new(".").join(path).ancestors().find_map(|ancestor| ancestor.canonicalize().ok());
    existing.zip(folder.canonicalize().ok()).is_some_and(|(path, folder)| path.starts_with(folder))
}

fn write_readable(
    chat: &mut dyn Chat,
    format: &Format,
    limits: Limits,
    target: Target,
    path: &Path,
) -> Result<(), Failure> {
    let lacks_private = !limits.private && limits.channel.is_none();
    let summary = papo_export::write(chat, format, limits, target)?;
    if path.as_os_str() == STREAM {
        eprintln!("{summary}");
    } else {
        println!("{summary}, in {}", path.display());
    }
    for note in &summary.notes {
        eprintln!("{note}");
    }
    if lacks_private {
        eprintln!("It has only public channels. --private adds the other conversations.");
    }
    Ok(())
}

fn write_backup(chat: &mut dyn Chat, dir: &Path, no_files: bool) -> Result<(), Failure> {
    if dir.as_os_str() == STREAM {
        let failed = |error| Failure::failed(format!("standard output: {error}"));
        let (end, files) = stream(chat, BufWriter::new(io::stdout().lock()), !no_files, failed)?;
        eprintln!("{} records up to index {}{}", end.records.unwrap_or(0), end.end, files.suffix());
        return Ok(());
    }
    if dir.extension().is_some_and(|extension| extension == "zip") {
        eprintln!(
            "Without --format, this is a folder with a backup, which has password hashes and all private messages."
        );
    }
    let ((users, channels, messages), (end, files)) = directory(chat, dir, !no_files)?;
    println!(
        "{users} users, {channels} channels and {messages} messages up to index {}{}, in {}",
        end.end,
        files.suffix(),
        dir.display()
    );
    Ok(())
}

pub(crate) fn connect(context: &ZmqContext, to: &[HostPort], timeout: Duration) -> Result<Clients, Failure> {
    (0..CONNECTIONS).map(|_| Client::new(context, to, timeout)).collect()
}
