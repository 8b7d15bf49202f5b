//! Measures how fast Papo is on this machine, compared with the limit of its path.
//!
//! Absolute figures from a shared machine mean little, so the benchmark measures ratios within one run. The same clients are
//! first answered by a broker and servers that do nothing (*the echo limit*), and then by Papo, which has each write on two disks
//! before it answers. The report also shows the speed of the disk.
//!
//! | file | what |
//! |---|---|
//! | `clients`, `connection` | plain clients that wait for each answer |
//! | `fill` | the long history |
//! | `echo` | the echo limit |
//! | `start`, `throughput`, `api`, `delivery`, `flood`, `pages`, `reads`, `history`, `footprint` | one figure each |
//! | `files` | uploads, compared with the disk; messages and memory meanwhile |
//! | `outage` | what clients notice when a process is killed |
//! | `report` | the table and the JSON |
//!
//! Not measured: a real network, and the throughput of more than one broker.

mod api;
mod clients;
mod connection;
mod delivery;
mod disk;
mod echo;
mod files;
mod fill;
mod flood;
mod footprint;
mod history;
mod outage;
mod pages;
mod reads;
mod report;
mod settings;
mod start;
mod system;
mod throughput;

use std::fs;
use std::process::ExitCode;

use papo_service::{Boot, Failure, Shutdown};

use crate::report::Report;
use crate::settings::BenchSettings;
use papo_kit::cluster::Cluster;

/// The hidden first argument of the process that measures the echo limit.
const ECHO: &str = "--as-echo";

/// What every measurement needs.
struct Bench {
    settings: BenchSettings,
    /// Set by Ctrl-C or SIGTERM.
    shutdown: Shutdown,
}

impl Bench {
    /// Returns an error if an interrupt was requested, so that the measurement ends early and everything is stopped and deleted.
    fn go_on(&self) -> Result<(), Failure> {
        if self.shutdown.is_requested() { Err(Failure::failed("interrupted")) } else { Ok(()) }
    }
}

fn main() -> ExitCode {
    if std::env::args_os().nth(1).is_some_and(|first| first == ECHO) {
        return echo::be_echo();
    }
    papo_service::run_tool::<BenchSettings>(bench)
}

fn bench(boot: Boot<BenchSettings>) -> Result<(), Failure> {
    boot.stop_on_signals()?;
    let bench = Bench { shutdown: boot.shutdown.clone(), settings: boot.settings };
    let report = measure(&bench)?;
    tell(&bench.settings, &report)
}

fn measure(bench: &Bench) -> Result<Report, Failure> {
    let disk = disk::measure(&bench.settings)?;
    if let Some(warning) = disk.warning() {
        eprintln!("papo bench: {warning}");
    }
    let mut report = Report { disk, ..Report::default() };
    if bench.settings.only_files {
        report.files = Some(files::measure(bench)?);
        return Ok(report);
    }
    report.start_s = start::measure(bench)?;
    report.echo = echo::limits(bench)?;

    let mut system = system::start(bench)?;
    let measured = measure_system(bench, &mut system, &mut report);
    if measured.is_err() && !bench.shutdown.is_requested() {
        eprintln!("the end of the broker's log:\n{}", system.log_tail("broker-1", 25));
    }
    measured?;
    drop(system);
    if !bench.settings.only_throughput {
        report.files = Some(files::measure(bench)?);
        report.outages = outage::measure(bench)?;
    }
    Ok(report)
}

fn measure_system(bench: &Bench, system: &mut Cluster, report: &mut Report) -> Result<(), Failure> {
    report.throughput = throughput::measure(system, bench, &report.echo)?;
    report.api = Some(api::measure(system, bench)?);
    if bench.settings.only_throughput {
        return Ok(());
    }
    report.delivery = Some(delivery::measure(system, bench, &report.throughput)?);
    report.idle = Some(footprint::idle(system, bench)?);
    let long = fill::fill(system, bench)?;
    if bench.settings.pages > 0 {
        report.pages = Some(pages::measure(system, bench)?);
    }
    report.history = Some(reads::history(system, bench)?);
    report.messages = Some(reads::messages(system, bench, &long)?);
    report.unread = Some(reads::unread(system, bench, &long)?);
    report.memory = Some(footprint::memory(system)?);
    report.catch_up = Some(history::catch_up(system, bench)?);
    // Last: a slow broker is busy for some time after a flood.
    report.flood = Some(flood::measure(system, bench)?);
    Ok(())
}

fn tell(settings: &BenchSettings, report: &Report) -> Result<(), Failure> {
    let json = serde_json::to_string_pretty(report)?;
    if settings.prints_json() {
        eprintln!("{report}");
        println!("{json}");
        return Ok(());
    }
    println!("{report}");
    match &settings.json {
        Some(file) => {
            let failed = |error| Failure::disk(format!("json: {}: {error}", file.display()));
            fs::write(file, json + "\n").map_err(failed)
        }
        None => Ok(()),
    }
}
