//! Injects faults into the real programs on this machine.

use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use clap::Parser;
use papo_kit::LoadSettings;
use papo_kit::Verdict;
use papo_kit::cluster::Shape;
use papo_nemesis::Error;
use papo_nemesis::fault::FaultKind;
use papo_nemesis::folder::Folder;
use papo_nemesis::run::{Settings, WHOLE_FROM, run};
use papo_nemesis::schedule::{Draw, Pace};

/// Injects random faults into the real programs on this machine, and checks that every promise holds.
///
/// Starts the programs in its own directory behind a network that can be broken, and lets clients talk. It kills, freezes, cuts
/// off, slows, jams and floods processes, fills and wipes their disks, damages their files and logs, and makes their clock jump.
/// Then it heals everything and reads all messages back from every servidor.
///
/// A run of 15 minutes or more draws every kind of fault, and the verdict is unknown if one of them was not observed. Kinds that
/// are impossible here are listed with the verdict.
///
/// Exit codes: 0 every promise held; 1 a promise was broken; 2 unknown, or the run was not possible.
#[derive(Parser)]
#[command(name = "nemesis")]
struct Arguments {
    /// How long to inject faults
    #[arg(long, value_name = "MINUTES", default_value_t = 5.0)]
    minutes: f64,
    /// Seed of the schedule: the same seed causes the same faults [default: random]
    #[arg(long, value_name = "N")]
    seed: Option<u64>,
    /// Number of servidores
    #[arg(long, value_name = "N", default_value_t = 3, value_parser = clap::value_parser!(u8).range(1..=7))]
    servidores: u8,
    /// Messages per second
    #[arg(long, value_name = "N", default_value_t = 60.0)]
    rate: f64,
    /// Only use kinds of faults whose description contains one of these texts
    #[arg(long, value_name = "WORDS,...", value_delimiter = ',', value_parser = some_kind)]
    only: Vec<String>,
    /// Use short faults instead of long ones
    #[arg(long)]
    short: bool,
    /// Directory with the programs of the previous release, to mix them with the current ones
    #[arg(long, value_name = "DIR")]
    previous: Option<PathBuf>,
    /// New directory for all data; it must not exist yet [default: a temporary one, kept unless every promise held]
    #[arg(long, value_name = "DIR")]
    folder: Option<PathBuf>,
}

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    papo_nemesis::folder::exit_code(inject_faults(&arguments))
}

/// Parses a text that must be part of the description of some kind of fault.
fn some_kind(words: &str) -> Result<String, String> {
    if FaultKind::ALL.iter().any(|kind| kind.to_string().contains(words)) {
        return Ok(words.to_owned());
    }
    let all: Vec<String> = FaultKind::ALL.iter().map(ToString::to_string).collect();
    Err(format!("no kind of fault has this in its description; the kinds are:\n  {}", all.join("\n  ")))
}

fn inject_faults(arguments: &Arguments) -> Result<Verdict, Error> {
    let seed = arguments.seed.unwrap_or_else(|| fastrand::u64(..1 << 32));
    let wanted = |kind: &FaultKind| {
        arguments.only.is_empty() || arguments.only.iter().any(|words| kind.to_string().contains(words))
    };
    let length = Duration::from_secs_f64(arguments.minutes * 60.0);
    let find = |folder: &PathBuf| {
        folder.canonicalize().map_err(Error::refused(format!("cannot find {}", folder.display())))
    };
    let previous = arguments.previous.as_ref().map(find).transpose()?;
    let folder = Folder::make(arguments.folder.as_deref())?;
    let settings = Settings {
        draw: Draw {
            seed,
            shape: Shape { servidores: arguments.servidores, ..Shape::default() },
            kinds: FaultKind::ALL.into_iter().filter(wanted).collect(),
            pace: if arguments.short { Pace::Short } else { Pace::Long },
            length,
            passes: usize::from(length >= WHOLE_FROM),
        },
        at_most: length,
        previous,
        load: LoadSettings {
            clients: 6,
            rate: arguments.rate,
            plain: 2,
            files: 2.0,
            seed,
            ..LoadSettings::default()
        },
        folder: folder.path().to_owned(),
    };
    let outcome = folder.after(run(&settings).map(|report| report.verdict));
    println!("to repeat this schedule: --seed {seed}");
    outcome
}
