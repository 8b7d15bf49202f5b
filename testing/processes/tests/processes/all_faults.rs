//! A short run with a fixed schedule, in which every kind of fault happens once. `upgrade_story` changes releases.

use std::time::Duration;

use papo_kit::cluster::Shape;
use papo_kit::{LoadSettings, Verdict};
use papo_nemesis::fault::FaultKind;
use papo_nemesis::run::{Settings, run};
use papo_nemesis::schedule::{Draw, Pace};

const SEED: u64 = 1;

#[test]
fn every_kind_of_fault_in_real_processes_breaks_no_promise() {
    let seed = std::env::var("PAPO_NEMESIS_SEED")
        .map_or(SEED, |seed| seed.parse().expect("PAPO_NEMESIS_SEED is a number"));
    let mut kinds = FaultKind::ALL.to_vec();
    kinds.retain(|kind| *kind != FaultKind::Release);
    let folder = tempfile::Builder::new().prefix("papo-nemesis-").tempdir().expect("a folder");
    let settings = Settings {
        draw: Draw {
            seed,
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
    assert_eq!(report.verdict, Verdict::Pass, "{:#?}", report.because);
    assert_eq!(report.coverage.skipped(), Vec::<String>::new(), "run it as root: it mounts file systems");
    assert_eq!(report.coverage.unseen(), []);
}
