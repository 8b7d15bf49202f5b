//! Measures `papo import` of two Slack exports, and compares it with plain writers.

use std::path::{Path, PathBuf};
use std::{fmt, fs};

use papo_kit::cluster::Cluster;
use papo_service::Failure;
use serde::Serialize;

use crate::import::empty_chat;
use crate::old_chat::wait_for_index;
use crate::rounds::{self, Spread, Timed};
use crate::slack_export::{self, Counts};
use crate::system::entries;
use crate::tool::{self, Tool};
use crate::{Bench, footprint, writes};

const WRITERS: usize = 256;
/// The writers' turns before the imports, and again after them. Runs of fewer seconds have fewer.
const TURNS: u64 = 3;

#[derive(Debug, Serialize)]
pub(crate) struct MovingIn {
    #[serde(flatten)]
    runs: Timed<Run>,
    /// The memory of a servidor's pod, in which the importer runs too, in MiB.
    limit: f64,
}

/// One round of one release.
#[derive(Clone, Debug, Serialize)]
struct Run {
    /// The writes per second of [`WRITERS`] clients of libzmq, in each turn.
    writers: Vec<f64>,
    writers_rate: Spread,
    short: Move,
    long: Move,
    /// The long import's messages per second, relative to the writers' median.
    ratio: f64,
    /// How many times as long as the short one it takes.
    growth: f64,
}

/// The results for one export.
#[derive(Clone, Debug, Serialize)]
struct Move {
    messages: u64,
    /// The entries of the log: also reactions, accounts, channels and memberships.
    records: u64,
    import: Tool,
    /// A second run, which finds everything there.
    again: Tool,
    /// The time of the second run, relative to the first.
    again_ratio: f64,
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
    let exports = [generate(settings.messages.div_ceil(10))?, generate(settings.messages)?];
    let (current, previous) = rounds::compare(bench, |programs| round(bench, programs, &exports))?;
    let runs = Timed::new(current, previous, |run| run.long.import.seconds);
    Ok(MovingIn { runs, limit: footprint::limit("servidor")? })
}

fn round(
    bench: &Bench,
    programs: Option<&Path>,
    [short, long]: &[(PathBuf, Counts); 2],
) -> Result<Run, Failure> {
    let write = || -> Result<Vec<f64>, Failure> {
        let turns = 0..bench.settings.duration.as_secs().clamp(1, TURNS);
        turns.map(|_| writes::rate(bench, empty_chat(bench, programs)?, WRITERS)).collect()
    };
    let mut writers = write()?;
    let (short, long) = (move_in(bench, programs, short)?, move_in(bench, programs, long)?);
    writers.extend(write()?);
    let writers_rate = Spread::of(writers.iter().copied());
    let ratio = long.messages as f64 / long.import.seconds / writers_rate.median;
    let growth = long.import.seconds / short.import.seconds;
    Ok(Run { writers, writers_rate, short, long, ratio, growth })
}

fn move_in(
    bench: &Bench,
    programs: Option<&Path>,
    (zip, counts): &(PathBuf, Counts),
) -> Result<Move, Failure> {
    let mut system = empty_chat(bench, programs)?;
    rounds::flush(bench)?;
    let before = entries(&system, bench)?;
    let import = run(&system, bench, zip, counts, |count| format!("{count} new, 0 there already"))?;
    let records = entries(&system, bench)? - before;
    // The second run would otherwise pay for indexing the messages of the first.
    for servidor in system.servidores() {
        wait_for_index(&mut system, bench, &servidor, before + records)?;
    }
    let again = run(&system, bench, zip, counts, |count| format!("0 new, {count} there already"))?;
    let servidor_peak = footprint::of_servidores(&mut system)?.values().map(|it| it.peak).fold(0.0, f64::max);
    let again_ratio = again.seconds / import.seconds;
    Ok(Move { messages: counts["messages"], records, import, again, again_ratio, servidor_peak })
}

/// Fails unless the report has each count as `expected`.
fn run(
    system: &Cluster,
    bench: &Bench,
    zip: &Path,
    counts: &Counts,
    expected: fn(u64) -> String,
) -> Result<Tool, Failure> {
    let mut importer = tool::transfer(system, "import", zip);
    let took = tool::run(bench, &mut importer, counts["messages"])?;
    let report = importer.log_tail(60);
    let mut lines = counts.iter().map(|(kind, count)| format!("{kind}: {}", expected(*count)));
    match lines.find(|line| !report.lines().any(|it| it == line)) {
        Some(line) => Err(Failure::failed(format!("the report of papo import lacks `{line}`:\n{report}"))),
        None => Ok(took),
    }
}

impl fmt::Display for MovingIn {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.runs.current.table(f, "papo import", self.limit)?;
        if let Some((previous, speedup)) = self.runs.previous.as_ref().zip(self.runs.speedup) {
            previous.table(f, "\nthe previous release's import", self.limit)?;
            writeln!(f, "this build imports the larger export {speedup:.2} times as fast")?;
        }
        Ok(())
    }
}

impl Run {
    fn table(&self, f: &mut fmt::Formatter<'_>, title: &str, limit: f64) -> fmt::Result {
        let Self { writers_rate, short, long, growth, .. } = self;
        writeln!(f, "{title} from Slack, beside {WRITERS} writers with {writers_rate:.0} a second")?;
        writeln!(
            f,
            "messages  seconds  messages/s  ratio  records/s  ratio  again, s  ÷ first  importer + servidor, MiB"
        )?;
        for Move { messages, records, import, again, again_ratio, servidor_peak } in [short, long] {
            write!(f, "{messages:>8}  {:>7.1}", import.seconds)?;
            for (count, width) in [(messages, 10), (records, 9)] {
                let rate = *count as f64 / import.seconds;
                write!(f, "  {rate:>width$.0}  {:>5.2}", rate / writers_rate.median)?;
            }
            let peak = import.peak.max(again.peak);
            let sum = peak + servidor_peak;
            writeln!(
                f,
                "  {:>8.1}  {again_ratio:>7.2}  {peak:.0} + {servidor_peak:.0} = {sum:.0} of {limit:.0}",
                again.seconds
            )?;
        }
        writeln!(f, "ten times the messages take {growth:.1} times as long")
    }
}
