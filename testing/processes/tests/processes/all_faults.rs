//! A short run with a random schedule, in which every kind of fault happens once.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::time::Duration;

use papo_kit::LoadSettings;
use papo_kit::cluster::Shape;
use papo_nemesis::fault::FaultKind;
use papo_nemesis::run::{Settings, run};
use papo_nemesis::schedule::{Draw, Pace};

/// The number of runs in which each kind of fault must be observed once. Faults are short here, so a link may carry nothing while
/// it is cut, or a dismissal may not be agreed while others are dead. Kinds that were not observed are repeated in the next run,
/// with fewer other faults.
const RUNS: u64 = 5;
/// The programs that stand in for the previous release.
const PROGRAMS: [&str; 5] = ["broker", "papo", "proxy", "referencia", "servidor"];

#[test]
fn every_kind_of_fault_in_real_processes_breaks_no_promise() {
    let seed = match std::env::var("PAPO_NEMESIS_SEED") {
        Ok(seed) => seed.parse().expect("PAPO_NEMESIS_SEED is a number"),
        Err(_) => fastrand::u64(..1 << 32),
    };
    // Written past the test harness, which hides the output of a test that passes.
    let again =
        format!("nemesis: again with PAPO_NEMESIS_SEED={seed} cargo test -p papo-processes all_faults::");
    writeln!(io::stderr(), "{again}").expect("there is a standard error");

    let previous = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).expect("a folder beside the programs");
    same_release(previous.path()).expect("the programs are there: cargo build --workspace --bins");
    let mut kinds = FaultKind::ALL.to_vec();
    for n in 0..RUNS {
        let folder = tempfile::Builder::new().prefix("papo-nemesis-").tempdir().expect("a folder");
        let settings = Settings {
            draw: Draw {
                seed: seed + n,
                shape: Shape::default(),
                kinds,
                pace: Pace::Short,
                length: Duration::ZERO,
                passes: 1,
            },
            at_most: Duration::ZERO,
            folder: folder.path().to_owned(),
            previous: Some(previous.path().to_owned()),
            load: LoadSettings { clients: 4, rate: 40.0, seed, ..LoadSettings::default() },
        };
        let report = run(&settings).expect("a run is possible here");
        assert!(report.flaws().is_empty(), "{:#?}\n{again}", report.flaws());
        assert_eq!(report.coverage.skipped(), Vec::<String>::new(), "run it as root: it mounts file systems");
        kinds = report.coverage.unseen();
        if kinds.is_empty() {
            return;
        }
        // A run in which no fault is observed proves nothing. This one is always observed, and does not disturb the servidores.
        kinds.push(FaultKind::KillFront);
    }
    panic!("{RUNS} runs did not see these happen: {kinds:?}\n{again}");
}

/// Links the current programs into another directory. This tests that all processes can be restarted from there one after the
/// other, without building anything. Only `make nemesis PREVIOUS=COMMIT` tests a real previous release.
fn same_release(folder: &Path) -> io::Result<()> {
    let own = std::env::current_exe()?;
    let beside: PathBuf = own.ancestors().skip(2).take(1).collect();
    for program in PROGRAMS {
        fs::hard_link(beside.join(program), folder.join(program))?;
    }
    Ok(())
}
