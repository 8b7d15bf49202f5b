//! Measures what checking files and the log costs writers.
//!
//! The yardstick for files is a system without files, which has nothing to check. Every system has a log, so the yardstick for that has the
//! same history, and its check is turned off.

use std::fmt;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;

use papo_kit::cluster::{Cluster, PATIENCE, Process, local};
use papo_service::Failure;
use serde::Serialize;

use crate::old_chat::{self, OldChat};
use crate::rounds::{self, Spread};
use crate::writes::{self, Papo};
use crate::{Bench, files, fill, system, tool};

/// Confirmed writes per second while something is checked.
#[derive(Debug, Serialize)]
pub(crate) struct Checking {
    clients: usize,
    subject: Subject,
    /// While the servidores check by themselves.
    background: Rate,
    /// While `papo files check` runs again and again.
    on_demand: Rate,
}

/// What each disk has to check.
#[derive(Debug, Serialize)]
#[serde(rename_all = "snake_case")]
enum Subject {
    Files { mib: u32 },
    Log { entries: u64 },
}

#[derive(Debug, Serialize)]
struct Rate {
    rate: Spread,
    /// Relative to the yardstick in the same round.
    ratio: Spread,
}

enum Contender {
    Background,
    OnDemand,
    Yardstick,
}

pub(crate) fn measure_files(bench: &Bench) -> Result<Checking, Failure> {
    let subject = Subject::Files { mib: bench.settings.file_size };
    measure(bench, subject, || start_with_file(bench), || Ok(restart(system::start(bench)?)))
}

pub(crate) fn measure_log(bench: &Bench) -> Result<Checking, Failure> {
    let chat = OldChat::open(bench, bench.settings.messages)?;
    let start_copy = |arguments: &[String]| {
        let mut system = system::lay_out(bench, 3, arguments);
        fill::copy(&chat.system.data(old_chat::FIRST), &system.data(old_chat::FIRST), 1)?;
        old_chat::start_copies(&mut system, bench, chat.history.last)?;
        Ok(system)
    };
    let subject = Subject::Log { entries: chat.history.last };
    measure(bench, subject, || start_copy(&[]), || start_copy(&["--no-log-check".to_owned()]))
}

fn measure(
    bench: &Bench,
    subject: Subject,
    start_checked: impl Fn() -> Result<Cluster, Failure>,
    start_yardstick: impl Fn() -> Result<Cluster, Failure>,
) -> Result<Checking, Failure> {
    let settings = &bench.settings;
    let clients = settings.clients.iter().copied().max().unwrap_or(1);
    let contenders = [Contender::Background, Contender::OnDemand, Contender::Yardstick];
    let (mut background, mut on_demand, mut yardstick) = (Vec::new(), Vec::new(), Vec::new());
    for round in 0..settings.rounds.unwrap_or(writes::ROUNDS) {
        eprintln!("papo bench: writes while {subject} are checked, round {}", round + 1);
        let rate = |system| writes::rate(bench, system, clients);
        for contender in rounds::rotated(&contenders, round) {
            match contender {
                Contender::Background => background.push(rate(start_checked()?)?),
                Contender::OnDemand => on_demand.push(rate_on_demand(bench, start_checked()?, clients)?),
                Contender::Yardstick => yardstick.push(rate(start_yardstick()?)?),
            }
        }
    }
    let compare = |rates: Vec<f64>| Rate {
        ratio: Spread::of_ratios(&rates, &yardstick, |rate| *rate).expect("there is a round"),
        rate: Spread::of(rates),
    };
    Ok(Checking { clients, subject, background: compare(background), on_demand: compare(on_demand) })
}

fn start_with_file(bench: &Bench) -> Result<Cluster, Failure> {
    let system = system::start_with(bench, 3, &files::limits(bench))?;
    files::upload_one(bench, &system)?;
    Ok(restart(system))
}

/// Restarts the servidores, which ends the rest between two passes over their files.
fn restart(mut system: Cluster) -> Cluster {
    for servidor in system.servidores() {
        system.process(&servidor).terminate();
    }
    system.start_all();
    system.wait_until_whole();
    system
}

fn rate_on_demand(bench: &Bench, system: Cluster, clients: usize) -> Result<f64, Failure> {
    let from: Vec<_> = system.servidores().iter().map(|name| local(system.port(name)).to_string()).collect();
    let arguments = [
        "check".to_owned(),
        format!("--from={}", from.join(",")),
        format!("--keys={}", system.reach().keys.display()),
    ];
    let check = tool::papo(&system, "files", &arguments);
    let mut papo = Papo::new(system)?;
    let stop = AtomicBool::new(false);
    thread::scope(|scope| {
        let checking = scope.spawn(|| repeat(bench, check, &stop));
        let rate = papo.rate(bench, clients);
        stop.store(true, Ordering::Relaxed);
        checking.join().expect("it does not panic").and(rate)
    })
}

fn repeat(bench: &Bench, mut check: Process, stop: &AtomicBool) -> Result<(), Failure> {
    while !stop.load(Ordering::Relaxed) {
        tool::run_within(bench, &mut check, bench.settings.duration + 10 * PATIENCE)?;
        // A process that has ended still counts as started.
        check.kill9();
    }
    Ok(())
}

impl fmt::Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Files { mib } => write!(f, "{mib} MiB of files"),
            Self::Log { entries } => write!(f, "{entries} entries of the log"),
        }
    }
}

impl fmt::Display for Checking {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { clients, subject, background, on_demand } = self;
        for (how, Rate { rate, ratio }) in [("in the background", background), ("on demand", on_demand)] {
            writeln!(
                f,
                "{clients} clients while {subject} are checked {how}: {rate:.0} writes a second, \
                 {ratio:.2} of the rate without a check"
            )?;
        }
        Ok(())
    }
}
