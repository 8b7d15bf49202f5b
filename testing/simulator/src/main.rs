//! `sim` simulates many seeds, or replays one. See `sim --help`.

use std::hash::{BuildHasher, Hasher, RandomState};
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use clap::Parser;
use papo_simulator::campaign::{self, Findings, Progress};
use papo_simulator::coverage::Happening;
use papo_simulator::plan::Plan;
use papo_simulator::regressions;
use papo_simulator::run::{Broken, verdict};
use papo_simulator::shrink::shrink;

/// The number of seeds in the fixed set, which every run repeats.
const FIXED: u64 = 300;
/// The lowest random seed. Random seeds never overlap with the fixed set.
const RANDOM: u64 = 1 << 32;
/// A run of at least this many seeds fails if some kind of event never happened.
const ENOUGH: u64 = 5_000;
/// `EX_USAGE`: the exit code of all programs of Papo for invalid arguments.
const USAGE: u8 = 64;

/// Simulates a whole cluster once for each seed, and checks every promise at every step.
///
/// Without options it runs a fixed set of 300 seeds and 300 random ones. The plan of the first seed that breaks a promise is
/// reduced and kept in testing/simulator/regressions.
///
/// Exit codes: 0 no promise was broken; 1 a promise was broken; 2 some kind of event never happened in 5000 seeds or more, so it
/// was not tested; 64 invalid arguments.
#[derive(Debug, Parser)]
#[command(name = "sim")]
struct Options {
    /// Number of seeds: the fixed ones first, then random ones [default: 600]
    #[arg(long, value_name = "N", conflicts_with_all = ["seed", "shrink", "replay"])]
    seeds: Option<u64>,
    /// Run consecutive seeds, starting with this one [default: one seed; --seeds sets how many]
    #[arg(long, value_name = "N", conflicts_with_all = ["seed", "shrink", "replay"])]
    from: Option<u64>,
    /// Skip all seeds except those in which faults of clocks and files strike all servidores at once, about one in sixteen
    #[arg(long)]
    one_machine: bool,
    /// Skip all seeds except those in which logs are damaged, about one in three
    #[arg(long)]
    damaged_logs: bool,
    /// Replay this seed and print every step on standard error
    #[arg(long, value_name = "N", conflicts_with_all = ["shrink", "replay"])]
    seed: Option<u64>,
    /// Reduce the plan of this seed, which breaks a promise, and keep it as a regression
    #[arg(long, value_name = "N", conflicts_with = "replay")]
    shrink: Option<u64>,
    /// Replay a kept plan
    #[arg(long, value_name = "FILE")]
    replay: Option<PathBuf>,
    /// How long to reduce a plan, at most
    #[arg(long, value_name = "SECONDS", default_value_t = 120)]
    patience: u64,
    /// Number of threads [default: one per processor]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..))]
    threads: Option<u16>,
}

fn main() -> ExitCode {
    let options = match Options::try_parse() {
        Ok(options) => options,
        Err(error) => {
            let code = if error.use_stderr() { ExitCode::from(USAGE) } else { ExitCode::SUCCESS };
            // If the output is closed, there is nowhere left to report to.
            let _ = error.print();
            return code;
        }
    };
    if let Some(seed) = options.seed {
        return replay(&Plan::drawn(seed));
    }
    if let Some(seed) = options.shrink {
        return shrink_seed(seed, options.patience);
    }
    if let Some(file) = &options.replay {
        return match regressions::load(file) {
            Ok(regression) => replay(&regression.plan),
            Err(error) => {
                eprintln!("{}: {error}", file.display());
                ExitCode::from(USAGE)
            }
        };
    }
    campaign(&options)
}

fn campaign(options: &Options) -> ExitCode {
    let findings = match options.from {
        Some(from) => set("seeds", from, options.seeds.unwrap_or(1), options),
        None => {
            let seeds = options.seeds.unwrap_or(2 * FIXED);
            let mut findings = set("fixed seeds", 0, FIXED.min(seeds), options);
            if seeds > FIXED {
                findings.merge(set("random seeds", random_start(), seeds - FIXED, options));
            }
            findings
        }
    };
    report(&findings, options)
}

/// Returns a different start each time: the standard library seeds its hashes at random.
fn random_start() -> u64 {
    RANDOM + (RandomState::new().build_hasher().finish() >> 24)
}

fn set(what: &str, from: u64, count: u64, options: &Options) -> Findings {
    let threads = options.threads.map_or_else(campaign::processors, usize::from);
    let is_wanted = |plan: &Plan| {
        (plan.one_machine || !options.one_machine) && (plan.damages_logs() || !options.damaged_logs)
    };
    println!("{what}: {from}..{}", from + count);
    campaign::run(from..from + count, threads, is_wanted, |progress| match progress {
        Progress::At(seeds, took) => {
            println!("  {seeds} of {count}, {:.0} seeds/s", seeds as f64 / took.as_secs_f64());
        }
        Progress::Broken(seed, broken) => println!("  seed {seed}: {}", broken.headline()),
    })
}

fn report(findings: &Findings, options: &Options) -> ExitCode {
    let patience = options.patience;
    println!("\nwhat happened in {} seeds:\n{}", findings.seeds, findings.coverage);
    println!(
        "{} seeds in {:.1} s: {:.0} seeds a second",
        findings.seeds,
        findings.took.as_secs_f64(),
        findings.speed()
    );
    let missing: Vec<Happening> = findings.coverage.missing().collect();
    for happening in &missing {
        println!("never happened: {}", happening.text());
    }
    if let [(first, broken), ..] = &findings.broken[..] {
        println!("{} seeds broke a promise:", findings.broken.len());
        for (seed, broken) in &findings.broken {
            println!("  {seed}: {} ({})", broken.headline(), broken.place);
        }
        println!("\nreducing the first of them (at most {patience} s; `sim --shrink N` for others):");
        return keep_short(*first, broken, patience);
    }
    if findings.is_slow() {
        println!("P7 availability: too many majorities took longer than a second to serve");
        return ExitCode::from(1);
    }
    if findings.seeds >= ENOUGH && !missing.is_empty() && !options.one_machine && !options.damaged_logs {
        println!("what never happened was not tested");
        return ExitCode::from(2);
    }
    println!("no promise was broken");
    ExitCode::SUCCESS
}

fn replay(plan: &Plan) -> ExitCode {
    println!("{}", regressions::readable(plan));
    match verdict(plan, true) {
        Ok(_) => {
            println!("no promise was broken");
            ExitCode::SUCCESS
        }
        Err(broken) => tell(&broken),
    }
}

fn shrink_seed(seed: u64, patience: u64) -> ExitCode {
    match verdict(&Plan::drawn(seed), false) {
        Err(broken) => keep_short(seed, &broken, patience),
        Ok(_) => {
            println!("seed {seed} breaks no promise");
            ExitCode::SUCCESS
        }
    }
}

/// Reduces the plan of a seed, prints it, and keeps it as a regression.
fn keep_short(seed: u64, broken: &Broken, patience: u64) -> ExitCode {
    let (short, broken) = shrink(&Plan::drawn(seed), broken, Duration::from_secs(patience));
    println!("{}", regressions::readable(&short));
    match regressions::keep(seed, &short, &broken) {
        Ok(path) => println!("kept as {}", path.display()),
        Err(error) => println!("not kept: {error}"),
    }
    tell(&broken)
}

fn tell(broken: &Broken) -> ExitCode {
    println!("{}\n({})", broken.sentence, broken.place);
    ExitCode::from(1)
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory;

    use super::*;

    #[test]
    fn options_are_parsed_or_refused() {
        Options::command().debug_assert();
        let read = |words: &[&str]| Options::try_parse_from([&["sim"], words].concat());
        assert!(read(&[]).is_ok_and(|options| options.seeds.is_none()));
        assert!(read(&["--from", "5", "--seeds", "10"]).is_ok_and(|options| options.from == Some(5)));
        assert!(read(&["--seed", "1", "--shrink", "2"]).is_err(), "either");
        assert!(read(&["--seeds", "many"]).is_err());
        assert!(read(&["--threads", "0"]).is_err());
    }
}
