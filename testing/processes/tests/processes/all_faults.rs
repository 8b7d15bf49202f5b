//! A short run with a fixed schedule, in which every kind of fault happens once. `upgrade_story` changes releases.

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
const SEED: u64 = 1;

#[test]
fn every_kind_of_fault_in_real_processes_breaks_no_promise() {
    let seed = std::env::var("PAPO_NEMESIS_SEED")
        .map_or(SEED, |seed| seed.parse().expect("PAPO_NEMESIS_SEED is a number"));
    let mut kinds = FaultKind::ALL.to_vec();
    kinds.retain(|kind| *kind != FaultKind::Release);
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
            previous: None,
            load: LoadSettings { clients: 4, rate: 40.0, files: 2.0, seed, ..LoadSettings::default() },
        };
        let report = run(&settings).expect("a run is possible here");
        assert!(report.flaws().is_empty(), "{:#?}", report.flaws());
        assert_eq!(report.coverage.skipped(), Vec::<String>::new(), "run it as root: it mounts file systems");
        kinds = report.coverage.unseen();
        if kinds.is_empty() {
            return;
        }
        // A run in which no fault is observed proves nothing. This one is always observed, and does not disturb the servidores.
        kinds.push(FaultKind::KillFront);
    }
    panic!("{RUNS} runs did not see these happen: {kinds:?}");
}
