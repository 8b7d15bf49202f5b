//! Runs a steady load for a long time, and checks that nothing grows.

use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use clap::Parser;
use papo_kit::LoadSettings;
use papo_kit::Verdict;
use papo_kit::cluster::Shape;
use papo_nemesis::Error;
use papo_nemesis::folder::Folder;
use papo_nemesis::soak::Soak;

/// Lets the real programs serve a steady load for a long time, and checks that nothing grows that should not: memory, open files,
/// threads, queues. Each program is restarted once.
///
/// Exit codes: 0 nothing grew and every promise held; 1 something grew, or a promise was broken; 2 unknown, or the run was not
/// possible.
#[derive(Parser)]
#[command(name = "soak")]
struct Arguments {
    /// How long to run
    #[arg(long, value_name = "MINUTES", default_value_t = 60.0)]
    minutes: f64,
    /// Messages per second
    #[arg(long, value_name = "N", default_value_t = 50.0)]
    rate: f64,
    /// New directory for all data; it must not exist yet [default: a temporary one, kept unless everything was well]
    #[arg(long, value_name = "DIR")]
    folder: Option<PathBuf>,
}

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    papo_nemesis::folder::exit_code(soak(&arguments))
}

fn soak(arguments: &Arguments) -> Result<Verdict, Error> {
    let folder = Folder::make(arguments.folder.as_deref())?;
    let soak = Soak {
        length: Duration::from_secs_f64(arguments.minutes * 60.0),
        shape: Shape::default(),
        load: LoadSettings {
            clients: 6,
            rate: arguments.rate,
            plain: 1,
            files: 1.0,
            ..LoadSettings::default()
        },
        folder: folder.path().to_owned(),
    };
    folder.after(soak.run())
}
