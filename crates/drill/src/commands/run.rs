use std::ffi::OsString;
use std::io::{stderr, stdout};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use papo_service::{Settings, print_line};
use tokio::signal::unix::{SignalKind, signal};
use tokio::sync::watch::{self, Receiver};

use crate::cluster::Cluster;
use crate::connection::Target;
use crate::faults::{FAULTS, Fault};
use crate::journal::Journal;
use crate::lease::Lease;
use crate::options::Options;
use crate::report::Report;
use crate::stop::{Ending, Stop};
use crate::trial::{self, unless};

/// Runs drills, one after another: a load from outside, a fault, and a verdict on every message
///
/// Without names it runs every drill whose needs are met, and lists the skipped ones. Without --yes it only shows what
/// each would do. A skipped drill is a failure only if you named it.
///
/// It needs the rights of the Role in the chart's templates/drill.yaml, and outside the cluster also pods/portforward.
///
/// Exit codes: 0 all promises held (the negative control passes if it detects lost messages), 1 a promise was broken, 2
/// unknown, 3 not healthy before the start, 4 refused by a safety check, 5 not everything could be undone, 64 usage, 78
/// configuration or rights. With several drills the worst result counts.
#[derive(clap::Parser)]
#[command(name = "drill run", version)]
struct Run {
    /// Names of the drills: see `drill list`
    #[arg(value_name = "NAME")]
    names: Vec<String>,
    #[command(flatten)]
    options: Options,
    #[command(flatten)]
    target: Target,
    /// New directory for report.html, .txt, .json and .xml, and the load's records of each drill. The schema of each
    /// drill in the JSON is crates/drill/evidence.schema.json
    #[arg(short = 'o', long, value_name = "DIR")]
    report: Option<PathBuf>,
}

impl Settings for Run {}

pub(super) fn run(arguments: Vec<OsString>) -> ExitCode {
    super::tool(arguments, run_all)
}

async fn run_all(settings: Run) -> Result<Ending, Stop> {
    let faults = choose(&settings.names)?;
    let Run { options, report: folder, .. } = &settings;
    let folder = folder.as_deref().filter(|_| options.yes);
    if let Some(folder) = folder {
        claim(folder)?;
    }
    let mut interrupted = on_signals()?;
    let cluster = unless(&mut interrupted, Cluster::open(&settings.target)).await?;
    let lease = if options.yes {
        Some(unless(&mut interrupted, Lease::take(&cluster.connection)).await?)
    } else {
        None
    };
    if Journal::read(&cluster.connection).await?.is_some() {
        if let Some(lease) = lease {
            lease.release().await;
        }
        return Err(Stop::Refused("another drill is running or was not undone; see `drill undo`".to_owned()));
    }
    let mut report = Report::new();
    let seed = options.seed.unwrap_or_else(|| fastrand::u32(..).into());
    for (seed, fault) in (seed..).zip(faults) {
        let options = Options { seed: Some(seed), ..options.clone() };
        let notes = folder.map(|folder| folder.join(format!("{:02}-{}", report.count() + 1, fault.name)));
        match trial::run(&cluster, fault, &options, notes.as_deref(), &mut interrupted).await {
            Err(Stop::Rehearsed(what)) => print_line(stdout(), format_args!("{}: would {what}", fault.name)),
            outcome => print_line(stdout(), report.add(fault.name, outcome, !settings.names.is_empty())),
        }
        if let Some(folder) = folder {
            report.write(folder).map_err(|error| unwritable(folder, &error))?;
        }
        let lost = lease.as_ref().is_some_and(|lease| !lease.is_held());
        if lost || *interrupted.borrow() || report.ending() == Ending::NotUndone {
            print_line(stdout(), "the remaining drills are skipped");
            break;
        }
    }
    let Some(lease) = lease else {
        print_line(stdout(), "Nothing was done. --yes does it.");
        return Ok(report.ending());
    };
    lease.release().await;
    if report.count() > 1 {
        print_line(stdout(), format_args!("\n{}", report.text().trim_end()));
    }
    Ok(report.ending())
}

/// Finds the faults by name. Without names, returns all.
fn choose(names: &[String]) -> Result<Vec<&'static Fault>, Stop> {
    if names.is_empty() {
        return Ok(FAULTS.iter().collect());
    }
    let find = |name: &String| {
        let found = FAULTS.iter().find(|fault| fault.name == name);
        found.ok_or_else(|| Stop::Usage(format!("there is no drill {name}; see `drill list`")))
    };
    names.iter().map(find).collect()
}

/// Creates the directory. Refuses one with files in it, so that reports are never mixed or overwritten.
fn claim(folder: &Path) -> Result<(), Stop> {
    std::fs::create_dir_all(folder).map_err(|error| unwritable(folder, &error))?;
    let mut entries = std::fs::read_dir(folder).map_err(|error| unwritable(folder, &error))?;
    match entries.next() {
        None => Ok(()),
        Some(_) => Err(Stop::Usage(format!("--report {}: the directory is not empty", folder.display()))),
    }
}

fn unwritable(folder: &Path, error: &std::io::Error) -> Stop {
    Stop::Usage(format!("--report {}: {error}", folder.display()))
}

/// Becomes true on Ctrl-C, SIGTERM, or when the terminal is closed. These no longer end the process, since changes must be
/// undone first.
fn on_signals() -> Result<Receiver<bool>, Stop> {
    let no_signals = |error: std::io::Error| Stop::Config(format!("signals: {error}"));
    let mut interrupts = signal(SignalKind::interrupt()).map_err(no_signals)?;
    let mut terminations = signal(SignalKind::terminate()).map_err(no_signals)?;
    let mut hangups = signal(SignalKind::hangup()).map_err(no_signals)?;
    let (sender, receiver) = watch::channel(false);
    tokio::spawn(async move {
        loop {
            tokio::select! {
                _ = interrupts.recv() => {}
                _ = terminations.recv() => {}
                _ = hangups.recv() => {}
            }
            sender.send_replace(true);
            // Ctrl-C also ends what reads the output, such as `tee`.
            print_line(stderr(), "drill: interrupted; undoing changes, please wait");
        }
    });
    Ok(receiver)
}
