//! `papo files`: checks and repairs the copies of files and of the log, and lists and gives up what is lost.

mod check;
mod forget;
mod log;
mod servidor;
mod summary;

use std::ffi::OsString;
use std::io::stdout;
use std::process::ExitCode;
use std::time::Duration;

use papo_protocol::FileId;
use papo_protocol::log::Index;
use papo_protocol::wire::files::{FilesRequest, PAGE};
use papo_service::{Boot, Failure, Settings, print_line};

pub(crate) use self::check::{Copies, check_copies};
use self::servidor::{Servidor, require_answers};
use self::summary::Summary;
use crate::consent::Consent;
use crate::operator::{PATIENCE, Servidores};

/// The time between two questions to a servidor.
const PAUSE: Duration = Duration::from_millis(250);

/// Checks and repairs the copies of files and of the log; lists and gives up what is lost
///
/// The servidores also check and repair their files and their logs slowly by themselves. This command asks each of them (port 5570,
/// or 5580 and so on with `papo local`), never a broker. So it also works without a coordinator.
///
/// Exit codes: 0 all is well, or given up; 1 something is lost, a copy is bad, or something could not be checked or given up;
/// 64 usage; 78 configuration.
#[derive(clap::Parser)]
#[command(name = "papo files", version)]
pub(crate) struct Files {
    #[command(subcommand)]
    action: Option<Action>,
    #[command(flatten)]
    servidores: Servidores,
    /// Print JSON instead of tables
    #[arg(long, global = true)]
    json: bool,
    /// How long to wait without any progress
    #[arg(long, value_name = "TIME", default_value = "60s", value_parser = papo_service::duration, global = true)]
    timeout: Duration,
}

#[derive(clap::Subcommand)]
enum Action {
    /// Read every copy of the log and of the files now, and repair the bad ones, also those that were given up
    ///
    /// The servidores go on if this command is interrupted. One of them downloads all files in the bucket. The check slows to 5 MiB
    /// a second while people keep writing. Run it before you remove a servidor or empty its disk. A servidor gives its copy of a file up
    /// when it has vanished three times, until this check or a restart.
    Check {
        /// The bucket's address has changed and is right, so the objects that are missing there are lost
        #[arg(long)]
        trust_bucket: bool,
    },
    /// Show the lost files, entries and texts, and the bad copies that are known, without checking. This is the default
    ///
    /// A file is lost when every servidor lacks one of its chunks, or the bucket has lost it. Its name is shown only if every member
    /// may see it. With --json, each file has its `bucket_folder`, or the `entries` of its chunks.
    ///
    /// An entry of the log is lost when no servidor has a good copy. If only its text is lost, the chat goes on without that text.
    Lost,
    /// Delete lost files for good, wherever they are. Their messages stay
    ///
    /// One servidor checks its files first, because a copy may have come back. All servidores must answer.
    Delete {
        /// The ids that `papo files lost` shows
        #[arg(value_name = "ID", required_unless_present = "all")]
        files: Vec<FileId>,
        /// Delete all lost files
        #[arg(long, conflicts_with = "files")]
        all: bool,
        #[command(flatten)]
        consent: Consent,
    },
    /// Give up lost texts, so that they are no longer named or looked for. Their messages stay, without a text
    ///
    /// The servidores check their logs first, because a copy may have come back. All of them must answer. Editing or deleting a
    /// message also ends the alarm about its text. An entry that is lost as a whole cannot be given up: see `papo status`.
    Forget {
        /// The entries that `papo files lost` shows
        #[arg(value_name = "ENTRY", required_unless_present = "all")]
        entries: Vec<Index>,
        /// Give up all lost texts
        #[arg(long, conflicts_with = "entries")]
        all: bool,
        #[command(flatten)]
        consent: Consent,
    },
}

impl Settings for Files {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, files)
}

fn files(boot: Boot<Files>) -> Result<(), Failure> {
    let Files { action, servidores, json, timeout } = boot.settings;
    let mut servidores = Servidor::find_all(&boot.context, &servidores.addresses(), PATIENCE.min(timeout))?;
    if let Some(Action::Forget { entries, all, consent }) = action {
        let count = forget::forget(&mut servidores, (!all).then_some(entries), consent, timeout)?;
        if json {
            print_line(stdout(), format_args!("{:#}", serde_json::json!({ "forgotten": count })));
        } else {
            print_line(stdout(), format_args!("Gave up {}.", summary::count(count, "lost text")));
        }
        return Ok(());
    }
    if let Some(Action::Check { trust_bucket }) = action {
        let request = FilesRequest {
            // Each must trust the bucket before the first asks the others about an object.
            trust_bucket,
            ..FilesRequest::default()
        };
        for servidor in &mut servidores {
            servidor.ask(&request);
        }
        check::logs(&mut servidores, timeout);
        check::files(&mut servidores, true, timeout);
    }
    servidores.iter_mut().for_each(Servidor::list_lost);
    let summary = Summary::new(&servidores, matches!(action, Some(Action::Check { .. })));
    let Some(Action::Delete { files, all, consent }) = action else {
        print_line(stdout(), if json { serde_json::to_string_pretty(&summary)? } else { summary.render() });
        return summary.problems.first().map_or(Ok(()), |first| Err(Failure::failed(first.clone())));
    };
    let files = if all { summary.lost.iter().map(|file| file.id).collect() } else { files };
    let how_many = summary::count(files.len() as u64, "lost file");
    if !files.is_empty() {
        consent.ask_at_terminal(&format!(
            "Delete {how_many} for good? The archive will erase its copies too."
        ))?;
    }
    delete(&mut servidores, &files, timeout)?;
    if json {
        print_line(stdout(), format_args!("{:#}", serde_json::json!({ "deleted": files })));
    } else {
        print_line(stdout(), format_args!("Deleted {how_many}."));
    }
    Ok(())
}

/// Deletes files, if a new check still finds them lost.
fn delete(servidores: &mut [Servidor], files: &[FileId], timeout: Duration) -> Result<(), Failure> {
    if files.is_empty() {
        return Ok(());
    }
    require_answers(servidores, "deleted")?;
    require_lost(servidores, files)?;
    let mut lost = servidores.iter().flat_map(|servidor| servidor.lost.values());
    let with_bucket = lost.any(|file| file.bucket_folder.is_some());
    // One is enough, because it asks all others about each chunk that it lacks.
    check::files(&mut servidores[..1], with_bucket, timeout);
    servidores.iter_mut().for_each(Servidor::list_lost);
    require_answers(servidores, "deleted")?;
    if !servidores[0].report.check.is_some_and(|check| check.is_finished && check.unchecked == 0) {
        return Err(Failure::failed(
            "nothing was deleted, because not all files could be checked: see `papo files check`",
        ));
    }
    require_lost(&servidores[..1], files)?;
    files.chunks(PAGE).try_for_each(|some| servidores[0].delete(some, timeout))
}

fn require_lost(servidores: &[Servidor], files: &[FileId]) -> Result<(), Failure> {
    for file in files {
        if !servidores.iter().any(|servidor| servidor.lost.contains_key(file)) {
            return Err(Failure::failed(format!(
                "nothing was deleted, because {file} is not lost: see `papo files lost`"
            )));
        }
    }
    Ok(())
}
