//! Measures what checking files costs writers. The previous release has the same files, and its writers are the yardstick.

use std::fmt;
use std::path::Path;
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
    /// Relative to the previous release in the same round.
    to_previous: Option<Spread>,
}

enum Contender<'a> {
    Background,
    OnDemand,
    Previous(&'a Path),
}

pub(crate) fn measure(bench: &Bench) -> Result<Checking, Failure> {
    let settings = &bench.settings;
    let clients = settings.clients.iter().copied().max().unwrap_or(1);
    let mut contenders = vec![Contender::Background, Contender::OnDemand];
    contenders.extend(settings.previous.as_deref().map(Contender::Previous));
    let (mut background, mut on_demand, mut previous) = (Vec::new(), Vec::new(), Vec::new());
    for round in 0..settings.rounds.unwrap_or(writes::ROUNDS) {
        eprintln!("papo bench: writes while files are checked, round {}", round + 1);
        let rate = |programs| writes::rate(bench, start(bench, programs)?, clients);
        for contender in rounds::rotated(&contenders, round) {
            match *contender {
                Contender::Background => background.push(rate(None)?),
                Contender::OnDemand => on_demand.push(rate_on_demand(bench, clients)?),
                Contender::Previous(programs) => previous.push(rate(Some(programs))?),
            }
        }
    }
    let compare = |rates: Vec<f64>| Rate {
        to_previous: Spread::of_ratios(&rates, &previous, |rate| *rate),
        rate: Spread::of(rates),
    };
    Ok(Checking {
        clients,
        size: settings.file_size,
        background: compare(background),
        on_demand: compare(on_demand),
    })
}

/// Returns a system that has a file. Its servidores have just started, which ends the rest between two passes over their files.
fn start(bench: &Bench, programs: Option<&Path>) -> Result<Cluster, Failure> {
    let mut system = system::start_from(bench, programs, 3, &files::limits(bench))?;
    files::upload_one(bench, &system)?;
    for servidor in system.servidores() {
        system.process(&servidor).terminate();
    }
    system.start_all();
    system.wait_until_whole();
    Ok(system)
}

fn rate_on_demand(bench: &Bench, clients: usize) -> Result<f64, Failure> {
    let system = start(bench, None)?;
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
        for (how, Rate { rate, to_previous }) in [("in the background", background), ("on demand", on_demand)]
        {
            let ratio =
                to_previous.map(|ratio| format!(", {ratio:.2} of the previous release")).unwrap_or_default();
            writeln!(
                f,
                "{clients} clients while {size} MiB of files are checked {how}: {rate:.0} writes a second{ratio}"
            )?;
        }
        Ok(())
    }
}
