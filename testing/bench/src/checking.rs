//! Measures what checking files costs writers. The yardstick is a system without files, which has nothing to check.

use std::fmt;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;

use papo_kit::cluster::{Cluster, PATIENCE, Process, local};
use papo_service::Failure;
use serde::Serialize;

use crate::rounds::{self, Spread};
use crate::writes::{self, Papo};
use crate::{Bench, files, system, tool};

/// Confirmed writes per second while files are checked.
#[derive(Debug, Serialize)]
pub(crate) struct Checking {
    clients: usize,
    /// The MiB of files on each disk.
    size: u32,
    /// While the servidores check by themselves.
    background: Rate,
    /// While `papo files check` runs again and again.
    on_demand: Rate,
}

#[derive(Debug, Serialize)]
struct Rate {
    rate: Spread,
    /// Relative to the rate without files in the same round.
    ratio: Spread,
}

enum Contender {
    Background,
    OnDemand,
    WithoutFiles,
}

pub(crate) fn measure(bench: &Bench) -> Result<Checking, Failure> {
    let settings = &bench.settings;
    let clients = settings.clients.iter().copied().max().unwrap_or(1);
    let contenders = [Contender::Background, Contender::OnDemand, Contender::WithoutFiles];
    let (mut background, mut on_demand, mut without_files) = (Vec::new(), Vec::new(), Vec::new());
    for round in 0..settings.rounds.unwrap_or(writes::ROUNDS) {
        eprintln!("papo bench: writes while files are checked, round {}", round + 1);
        let rate = |system| writes::rate(bench, system, clients);
        for contender in rounds::rotated(&contenders, round) {
            match contender {
                Contender::Background => background.push(rate(start_with_file(bench)?)?),
                Contender::OnDemand => on_demand.push(rate_on_demand(bench, clients)?),
                Contender::WithoutFiles => without_files.push(rate(restart(system::start(bench)?))?),
            }
        }
    }
    let compare = |rates: Vec<f64>| Rate {
        ratio: Spread::of_ratios(&rates, &without_files, |rate| *rate).expect("there is a round"),
        rate: Spread::of(rates),
    };
    Ok(Checking {
        clients,
        size: settings.file_size,
        background: compare(background),
        on_demand: compare(on_demand),
    })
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

fn rate_on_demand(bench: &Bench, clients: usize) -> Result<f64, Failure> {
    let system = start_with_file(bench)?;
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

impl fmt::Display for Checking {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { clients, size, background, on_demand } = self;
        for (how, Rate { rate, ratio }) in [("in the background", background), ("on demand", on_demand)] {
            writeln!(
                f,
                "{clients} clients while {size} MiB of files are checked {how}: {rate:.0} writes a second, \
                 {ratio:.2} of the rate without files"
            )?;
        }
        Ok(())
    }
}
