//! Measures `papo import` of two Slack exports, and compares it with plain writers.

use std::path::Path;
use std::{fmt, fs};

use papo_kit::cluster::{Cluster, PATIENCE, local};
use papo_service::Failure;
use serde::Serialize;

use crate::slack_export::{self, Counts};
use crate::tool::{self, Tool};
use crate::{Bench, footprint, system, throughput};

const WRITERS: usize = 256;

#[derive(Debug, Serialize)]
pub(crate) struct MovingIn {
    /// The writes per second of [`WRITERS`] clients, before and after the imports.
    writers: [f64; 2],
    short: Move,
    long: Move,
    /// The long import's messages per second, relative to the writers' mean.
    ratio: f64,
    /// How many times as long as the short one it takes.
    growth: f64,
    /// The memory of a servidor's pod, in which the importer runs too, in MiB.
    limit: f64,
}

/// The results for one export.
#[derive(Debug, Serialize)]
struct Move {
    messages: u64,
    /// The entries of the log: also reactions, accounts, channels and memberships.
    records: u64,
    import: Tool,
    /// A second run, which finds everything there.
    again: Tool,
    /// The highest peak of a servidor, in MiB.
    servidor_peak: f64,
}

pub(crate) fn measure(bench: &Bench) -> Result<MovingIn, Failure> {
    let settings = &bench.settings;
    let scratch = tempfile::Builder::new().prefix("papo-slack-").tempdir_in(&settings.dir)?;
    let folder = settings.keep.as_deref().unwrap_or(scratch.path());
    fs::create_dir_all(folder)?;
    let generate = |messages: u64| {
        let zip = folder.join(format!("slack-{messages}.zip"));
        eprintln!("papo bench: generating {}", zip.display());
        slack_export::write(bench, &zip, messages).map(|counts| (zip, counts))
    };
    let (short, long) = (generate(settings.messages.div_ceil(10))?, generate(settings.messages)?);
    // In a system of their own, so that no indexer is still busy with the other's messages.
    let write = || throughput::write(&start(bench)?, bench, WRITERS).map(|run| run.rate);
    let before = write()?;
    let (short, long) = (move_in(bench, &short.0, &short.1)?, move_in(bench, &long.0, &long.1)?);
    let after = write()?;
    let ratio = long.messages as f64 / long.import.seconds / before.midpoint(after);
    let growth = long.import.seconds / short.import.seconds;
    Ok(MovingIn {
        writers: [before, after],
        short,
        long,
        ratio,
        growth,
        limit: footprint::limit("servidor")?,
    })
}

fn start(bench: &Bench) -> Result<Cluster, Failure> {
    system::start_with(bench, if bench.settings.two_disks { 2 } else { 3 }, &[footprint::servidor_limit()?])
}

fn move_in(bench: &Bench, zip: &Path, counts: &Counts) -> Result<Move, Failure> {
    let mut system = start(bench)?;
    let before = entries(&system, bench)?;
    let import = run(&system, bench, zip, counts, |count| format!("{count} new, 0 there already"))?;
    let records = entries(&system, bench)? - before;
    let again = run(&system, bench, zip, counts, |count| format!("0 new, {count} there already"))?;
    let servidor_peak = footprint::of_servidores(&mut system)?.values().map(|it| it.peak).fold(0.0, f64::max);
    Ok(Move { messages: counts["messages"], records, import, again, servidor_peak })
}

/// Returns the length of the log.
pub(crate) fn entries(system: &Cluster, bench: &Bench) -> Result<u64, Failure> {
    let mut applied: Option<Vec<u64>> = None;
    bench.until("all servidores answer", PATIENCE, || {
        applied = system.servidores().iter().map(|name| Some(system.status(name)?.applied)).collect();
        Ok(applied.is_some())
    })?;
    Ok(applied.into_iter().flatten().max().unwrap_or(0))
}

/// Fails unless the report has each count as `expected`.
fn run(
    system: &Cluster,
    bench: &Bench,
    zip: &Path,
    counts: &Counts,
    expected: fn(u64) -> String,
) -> Result<Tool, Failure> {
    eprintln!("papo bench: papo import {}", zip.display());
    let arguments = [
        zip.display().to_string(),
        format!("--broker={}", local(system.port("broker-1"))),
        format!("--keys={}", system.reach().keys.display()),
    ];
    let import = || tool::papo(system, "import", &arguments);
    let took = tool::run(bench, import(), counts["messages"])?;
    let report = import().log_tail(60);
    let mut lines = counts.iter().map(|(kind, count)| format!("{kind}: {}", expected(*count)));
    match lines.find(|line| !report.lines().any(|it| it == line)) {
        Some(line) => Err(Failure::failed(format!("the report of papo import lacks `{line}`:\n{report}"))),
        None => Ok(took),
    }
}

impl fmt::Display for MovingIn {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { writers: [before, after], short, long, growth, limit, .. } = self;
        writeln!(
            f,
            "papo import from Slack, beside {WRITERS} writers with {before:.0} a second before and {after:.0} after"
        )?;
        writeln!(
            f,
            "messages  seconds  messages/s  ratio  records/s  ratio  again, s  importer + servidor, MiB"
        )?;
        for Move { messages, records, import, again, servidor_peak } in [short, long] {
            write!(f, "{messages:>8}  {:>7.1}", import.seconds)?;
            for (count, width) in [(messages, 10), (records, 9)] {
                let rate = *count as f64 / import.seconds;
                write!(f, "  {rate:>width$.0}  {:>5.2}", rate / before.midpoint(*after))?;
            }
            let peak = import.peak.max(again.peak);
            let sum = peak + servidor_peak;
            writeln!(f, "  {:>8.1}  {peak:.0} + {servidor_peak:.0} = {sum:.0} of {limit:.0}", again.seconds)?;
        }
        writeln!(
            f,
            "ten times the messages take {growth:.1} times as long (targets: at most 12, and a ratio of at least 1)"
        )
    }
}
