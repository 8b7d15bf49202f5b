//! `papo files`: checks and repairs the copies of files, and lists and deletes those that are lost.

mod summary;

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::io::stdout;
use std::process::ExitCode;
use std::thread;
use std::time::{Duration, Instant};

use papo_protocol::wire::admin::MemberStatus;
use papo_protocol::wire::files::{FilesReport, FilesRequest, PAGE};
use papo_protocol::{FileId, LostFile};
use papo_service::stage::Stage;
use papo_service::{Boot, Failure, Settings, print_line};
use papo_transport::{HostPort, ZmqContext};

use self::summary::Summary;
use crate::ask::Client;
use crate::consent::Consent;
use crate::members::Work;
use crate::operator::{PATIENCE, Servidores};

/// The time between two questions to a servidor.
const PAUSE: Duration = Duration::from_millis(250);

/// Checks and repairs the copies of files; lists and deletes the files that are lost
///
/// The servidores also check and repair their files slowly by themselves. This command asks each of them (port 5570, or 5580
/// and so on with `papo local`), never a broker.
///
/// Exit codes: 0 all is well, or deleted; 1 a file is lost, a copy is bad, or something could not be checked or deleted; 64 usage;
/// 78 configuration.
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
    /// Read every copy now, and repair the bad ones, also those that were given up
    ///
    /// The servidores go on if this command is interrupted. One of them downloads all files in the bucket. The check slows to 5 MiB
    /// a second while people keep writing. Run it before you remove a servidor or empty its disk. A servidor gives a copy up when it
    /// has vanished three times, until this check or a restart.
    Check {
        /// The bucket's address has changed and is right, so the objects that are missing there are lost
        #[arg(long)]
        trust_bucket: bool,
    },
    /// Show the lost files and the bad copies that are known, without checking. This is the default
    ///
    /// A file is lost when every servidor lacks one of its chunks, or the bucket has lost it. Its name is shown only if every member
    /// may see it. With --json, each file has its `bucket_folder`, or the `entries` of its chunks.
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
}

impl Settings for Files {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, files)
}

fn files(boot: Boot<Files>) -> Result<(), Failure> {
    let Files { action, servidores, json, timeout } = boot.settings;
    let patience = PATIENCE.min(timeout);
    let membership = Work::new(boot.context.clone(), &servidores.addresses(), patience)?.look()?;
    let mut members: Vec<_> =
        membership.servidores.iter().filter(|member| member.is_voter || member.alive).collect();
    // A servidor whose disk is being replaced is listed twice.
    members.sort_by_key(|member| (&member.name, !member.alive));
    members.dedup_by_key(|member| &member.name);
    let mut servidores: Vec<_> =
        members.into_iter().map(|member| Servidor::new(&boot.context, member, patience)).collect();
    if let Some(Action::Check { trust_bucket }) = action {
        let request = FilesRequest {
            // Each must trust the bucket before the first asks the others about an object.
            trust_bucket,
            ..FilesRequest::default()
        };
        for servidor in &mut servidores {
            servidor.ask(&request);
        }
        check(&mut servidores, true, timeout);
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

/// Starts a check at each servidor, and waits for their ends.
fn check(servidores: &mut [Servidor], with_bucket: bool, timeout: Duration) {
    let mut request = FilesRequest { check: true, check_bucket: with_bucket, ..FilesRequest::default() };
    for servidor in &mut *servidores {
        servidor.ask(&request);
        request.check_bucket &= servidor.link.is_err();
    }
    let mut stage = Stage::new("checking files", "chunks");
    let (mut last_done, mut deadline) = (0, Instant::now() + timeout);
    while servidores.iter().any(Servidor::is_checking) && Instant::now() < deadline {
        thread::sleep(PAUSE);
        for servidor in servidores.iter_mut().filter(|servidor| servidor.is_checking()) {
            servidor.ask(&FilesRequest::default());
        }
        let checks = servidores.iter().filter_map(|servidor| servidor.report.check);
        let done = checks.clone().map(|check| check.done).sum();
        stage.reached(done, Some(checks.map(|check| check.chunks).sum()));
        if done != last_done {
            (last_done, deadline) = (done, Instant::now() + timeout);
        }
    }
}

/// Deletes files, if a new check still finds them lost.
fn delete(servidores: &mut [Servidor], files: &[FileId], timeout: Duration) -> Result<(), Failure> {
    if files.is_empty() {
        return Ok(());
    }
    require_answers(servidores)?;
    require_lost(servidores, files)?;
    let mut lost = servidores.iter().flat_map(|servidor| servidor.lost.values());
    let with_bucket = lost.any(|file| file.bucket_folder.is_some());
    // One is enough, because it asks all others about each chunk that it lacks.
    check(&mut servidores[..1], with_bucket, timeout);
    servidores.iter_mut().for_each(Servidor::list_lost);
    require_answers(servidores)?;
    if !servidores[0].report.check.is_some_and(|check| check.is_finished && check.unchecked == 0) {
        return Err(Failure::failed(
            "nothing was deleted, because not all files could be checked: see `papo files check`",
        ));
    }
    require_lost(&servidores[..1], files)?;
    files.chunks(PAGE).try_for_each(|some| servidores[0].delete(some, timeout))
}

fn require_answers(servidores: &[Servidor]) -> Result<(), Failure> {
    for Servidor { name, link, .. } in servidores {
        if let Err(why) = link {
            return Err(Failure::failed(format!(
                "nothing was deleted, because {name} {why}, and may have a copy"
            )));
        }
    }
    Ok(())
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

struct Servidor {
    name: String,
    /// The connection, or why it is no longer asked.
    link: Result<Client, String>,
    patience: Duration,
    /// Its last answer.
    report: FilesReport,
    lost: BTreeMap<FileId, LostFile>,
}

impl Servidor {
    fn new(context: &ZmqContext, member: &MemberStatus, patience: Duration) -> Self {
        let link = match member.address.parse::<HostPort>() {
            Ok(address) if member.alive => Client::new(context, &[address], patience)
                .map_err(|error| format!("cannot be reached ({error})")),
            _ => Err("is down".to_owned()),
        };
        Self {
            name: member.name.clone(),
            link,
            patience,
            report: FilesReport::default(),
            lost: BTreeMap::new(),
        }
    }

    fn ask(&mut self, request: &FilesRequest) {
        let Ok(client) = &mut self.link else { return };
        let reply = client.exchange(request.encode(), self.patience).ok().flatten();
        match reply.as_deref().map(FilesReport::decode) {
            Some(Ok(report)) => self.report = report,
            Some(Err(_)) => self.link = Err("runs an earlier release".to_owned()),
            None => self.link = Err("does not answer".to_owned()),
        }
    }

    fn is_checking(&self) -> bool {
        self.link.is_ok() && self.report.check.is_some_and(|check| !check.is_finished)
    }

    fn list_lost(&mut self) {
        self.lost.clear();
        let mut request = FilesRequest { list_from: Some(FileId(0)), ..FilesRequest::default() };
        while request.list_from.is_some() {
            self.ask(&request);
            let page = std::mem::take(&mut self.report.lost);
            request.list_from = page.get(PAGE - 1).map(|last| last.id);
            self.lost.extend(page.into_iter().map(|file| (file.id, file)));
        }
    }

    fn delete(&mut self, files: &[FileId], timeout: Duration) -> Result<(), Failure> {
        let deadline = Instant::now() + timeout;
        let request = FilesRequest { delete: files.to_vec(), ..FilesRequest::default() };
        loop {
            self.ask(&request);
            if let Err(why) = &self.link {
                return Err(Failure::failed(format!(
                    "{} {why}. `papo files lost` shows what is left",
                    self.name
                )));
            }
            let Some(file) = self.report.remaining.first() else { return Ok(()) };
            if Instant::now() >= deadline {
                return Err(Failure::failed(format!(
                    "{file} was not deleted within {timeout:?}: a copy has come back, or the chat takes no writes. See `papo status`"
                )));
            }
            thread::sleep(PAUSE);
        }
    }
}
