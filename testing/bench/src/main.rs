//! Measures how fast Papo is on this machine, compared with the limit of its path.
//!
//! Absolute figures from a shared machine mean little, so the benchmark measures ratios within one run. The same clients are
//! first answered by a broker and servers that do nothing (*the echo limit*), and then by Papo, which has each write on two disks
//! before it answers. The report also shows the speed of the disk.
//!
//! | file | what |
//! |---|---|
//! | `writes` | confirmed writes, beside the previous release and NATS |
//! | `rounds` | the turns of compared systems, and their medians |
//! | `clients`, `connection` | plain clients that wait for each answer |
//! | `words`, `generator`, `fill`, `old_chat` | ten years of history: its texts, its entries, its disk, and a system that has it |
//! | `echo` | the echo limit |
//! | `start`, `throughput`, `api`, `delivery`, `flood`, `pages`, `reads`, `history`, `footprint` | one figure each |
//! | `restart`, `search`, `activity`, `retention`, `import` | what a long history costs |
//! | `room` | how much a disk grows while messages arrive and expire |
//! | `archive`, `restore` | what the archive costs writes, and how fast a history comes back from it |
//! | `slack_export`, `moving_in` | an export of Slack, and how fast it is imported |
//! | `moving_out` | the time and memory of exports for Slack's importers and for browsers |
//! | `tool`, `archiver` | commands of `papo`, with their time and memory |
//! | `files` | uploads, compared with the disk; messages and memory meanwhile |
//! | `checking` | what checking files and the log costs writers |
//! | `bots` | what bots in Socket Mode cost writers |
//! | `keywords`, `alerts` | what the keywords of 1000 people, and a storm of alerts, cost writers |
//! | `company` | the busiest minutes of 10,000 people, and the loss of a gateway |
//! | `growth` | what each request costs in a team, and in one of ten times its size |
//! | `outage` | what clients notice when a process is killed |
//! | `report` | the table and the JSON |
//!
//! Not measured: a real network, and the throughput of more than one broker.

mod activity;
mod alerts;
mod api;
mod archive;
mod archiver;
mod bots;
mod checking;
mod clients;
mod company;
mod connection;
mod delivery;
mod disk;
mod echo;
mod files;
mod fill;
mod flood;
mod footprint;
mod generator;
mod growth;
mod history;
mod import;
mod keywords;
mod moving_in;
mod moving_out;
mod old_chat;
mod outage;
mod pages;
mod reads;
mod report;
mod restart;
mod restore;
mod retention;
mod room;
mod rounds;
mod search;
mod settings;
mod slack_export;
mod start;
mod system;
mod throughput;
mod tool;
mod words;
mod writes;

use std::fs;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use papo_service::{Boot, Failure, Shutdown};

use crate::old_chat::OldChat;
use crate::report::Report;
use crate::restart::Starts;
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

    /// Waits until `condition` holds. It is checked less often as time passes, so that waiting costs little and stays precise.
    fn until(
        &self,
        what: &str,
        limit: Duration,
        mut condition: impl FnMut() -> Result<bool, Failure>,
    ) -> Result<(), Failure> {
        let began = Instant::now();
        while !condition()? {
            if began.elapsed() >= limit {
                return Err(Failure::failed(format!("within {limit:?} it did not happen that {what}")));
            }
            let pause = (began.elapsed() / 50).clamp(Duration::from_millis(5), Duration::from_millis(200));
            self.shutdown.wait_at_most(pause);
            self.go_on()?;
        }
        Ok(())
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
    let (settings, only) = (&bench.settings, &bench.settings.only);
    let all = only.is_all();
    if all || only.only_writes {
        report.writes = Some(writes::measure(bench)?);
    }
    if all || only.only_throughput {
        report.start_s = start::measure(bench)?;
        report.echo = echo::limits(bench)?;
        let mut system = system::start(bench)?;
        let measured = measure_system(bench, &mut system, &mut report);
        if measured.is_err() && !bench.shutdown.is_requested() {
            eprintln!("the end of the broker's log:\n{}", system.log_tail("broker-1", 25));
        }
        measured?;
    }
    if only.only_api {
        report.api = Some(api::measure(&system::start(bench)?, bench)?);
    }
    if only.only_flood {
        report.flood = Some(flood::measure(&system::start(bench)?, bench)?);
    }
    if only.only_pages && settings.pages > 0 {
        report.pages = Some(pages::measure(&system::start(bench)?, bench)?);
    }
    if all || only.only_bots {
        report.bots = Some(bots::measure(&system::start(bench)?, bench)?);
    }
    if all || only.only_keywords {
        report.keywords = Some(keywords::measure(bench)?);
    }
    if all || only.only_alerts {
        report.alerts = Some(alerts::measure(bench)?);
    }
    if all || only.only_files {
        report.files = Some(files::measure(bench)?);
    }
    if all || only.only_checking {
        report.checking = Some(checking::measure_files(bench)?);
    }
    if all || only.only_log_check {
        report.log_check = Some(checking::measure_log(bench)?);
    }
    if all || only.only_outages {
        report.outages = outage::measure(bench)?;
    }
    if all || only.only_company {
        report.company = Some(company::measure(bench)?);
    }
    if all || only.only_growth {
        report.growth = Some(growth::measure(bench)?);
    }
    measure_old_chat(bench, &mut report)?;
    if all || only.only_room {
        report.room = Some(room::measure(bench)?);
    }
    if all || only.only_import || only.only_archive {
        let messages = if all { settings.short_history() } else { settings.messages };
        report.import = Some(import::measure(bench, messages)?);
    }
    if all || only.only_archive {
        report.restores = Some(restore::measure(bench, report.import.as_ref())?);
        report.archive = Some(archive::measure(bench)?);
    }
    if all || only.only_moving_in {
        report.moving_in = Some(moving_in::measure(bench)?);
    }
    if all || only.only_moving_out {
        report.moving_out = Some(moving_out::measure(bench)?);
    }
    Ok(report)
}

fn measure_system(bench: &Bench, system: &mut Cluster, report: &mut Report) -> Result<(), Failure> {
    report.throughput = throughput::measure(system, bench, &report.echo)?;
    report.api = Some(api::measure(system, bench)?);
    if !bench.settings.only.is_all() {
        return Ok(());
    }
    report.delivery = Some(delivery::measure(system, bench, &report.throughput)?);
    report.idle = Some(footprint::idle(system, bench)?);
    if bench.settings.pages > 0 {
        report.pages = Some(pages::measure(system, bench)?);
    }
    // Last: a slow broker is busy for some time after a flood.
    report.flood = Some(flood::measure(system, bench)?);
    Ok(())
}

fn measure_old_chat(bench: &Bench, report: &mut Report) -> Result<(), Failure> {
    let (settings, only) = (&bench.settings, &bench.settings.only);
    let parts = [only.only_start, only.only_search, only.only_reads, only.only_retention, only.only_catch_up];
    let parts @ [starts, searches, reads, retention, catch_up] = parts.map(|part| part || only.is_all());
    let activity = only.only_activity || only.is_all();
    let runs = activity || parts.contains(&true);
    if !runs && !only.only_index {
        return Ok(());
    }
    let short = starts.then(|| {
        let mut chat = OldChat::open(bench, settings.short_history())?;
        chat.start(bench)?;
        restart::measure(&mut chat, bench, 0)
    });
    let short = short.transpose()?;

    let mut chat = OldChat::open(bench, settings.messages)?;
    report.storage = Some(chat.storage.clone());
    if !runs {
        return Ok(());
    }
    chat.start(bench)?;
    // Before the recent messages, which would all be unread.
    if activity {
        chat.wait_for_indexes(bench)?;
        report.activity = Some(activity::measure(&chat, bench)?);
    }
    if let Some(short) = short {
        let long = restart::measure(&mut chat, bench, 0)?;
        chat.add_recent(bench, settings.recent())?;
        let busy = restart::measure(&mut chat, bench, settings.recent())?;
        report.starts = Some(Starts { short, long, busy });
    }
    chat.wait_for_indexes(bench)?;
    if searches {
        report.search = search::measure(&chat, bench)?;
    }
    if reads {
        report.history = Some(reads::history(&chat, bench)?);
        report.messages = Some(reads::messages(&chat, bench)?);
        report.conversations = chat.team.conversations();
        report.unread = Some(reads::unread(&chat, bench)?);
        report.memory = Some(footprint::memory(&mut chat.system)?);
    }
    if retention {
        report.retention = Some(retention::measure(&mut chat, bench)?);
    }
    if catch_up {
        report.catch_up = Some(history::catch_up(&mut chat.system, bench)?);
    }
    report.peaks = Some(footprint::of_servidores(&mut chat.system)?);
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
