//! All kinds of faults in random order. No promise may be broken, and once a majority is healed, the chat must work again.
//!
//! `PAPO_SEEDS=20` runs 20 seeds instead of the usual number. A failing seed is printed with its reduced plan. `make sim SEED=n`
//! replays it, and `make sim ARGS="--shrink n"` reduces it and keeps it as a regression.

use std::io::Write;
use std::time::Duration;

use papo_simulator::campaign::{self, Findings, Progress};
use papo_simulator::coverage::{Coverage, Happening};
use papo_simulator::plan::{ClientPlan, Plan, ServicesPlan};
use papo_simulator::regressions;
use papo_simulator::run::verdict;
use papo_simulator::shrink::shrink;

/// The number of fixed seeds. With far fewer, some required events would not happen.
const FIXED: u64 = 240;

/// Events that are too rare for the fixed seeds. `make sim` requires them too if it runs 5 000 seeds or more.
const RARE: &[Happening] = &[
    Happening::ReadBack,
    Happening::Torn,
    Happening::SnapshotRestored,
    Happening::GraceOver,
    Happening::SubscriptionLost,
    Happening::ProxyCut,
    Happening::ClientMetDamage,
    Happening::EntryLost,
    Happening::StaysDestroyed,
    Happening::StaysInDoubt,
];

/// Events that need busier people than most plans have. The tests below require them.
const AMONG_BUSY_PEOPLE: &[Happening] = &[Happening::Purged, Happening::ShownLate];

/// How long a failing seed is reduced before the test fails.
const PATIENCE: Duration = Duration::from_secs(120);

#[test]
fn all_promises_hold_under_random_faults() {
    let seeds = seeds(FIXED);
    let findings = holds(0..seeds);
    if seeds >= FIXED {
        let missing: Vec<&str> = findings
            .coverage
            .missing()
            .filter(|happening| !RARE.contains(happening) && !AMONG_BUSY_PEOPLE.contains(happening))
            .map(|happening| happening.text())
            .collect();
        assert!(missing.is_empty(), "what never happened was not tested: {missing:?}");
    }
}

/// In most plans people say too little to meet each other's edits, new names and deleted channels.
#[test]
fn all_promises_hold_among_busy_people() {
    let wanted = [
        Happening::Edited,
        Happening::Renamed,
        Happening::Purged,
        Happening::MarkersSaved,
        Happening::CallMarked,
        Happening::MarkedUnread,
        Happening::Reminded,
        Happening::ShownLate,
    ];
    holds_among_busy_people(false, &wanted);
}

#[test]
fn all_promises_hold_among_people_who_share_files() {
    let wanted =
        [Happening::FileErased, Happening::UploadErased, Happening::Downloaded, Happening::FileDenied];
    holds_among_busy_people(true, &wanted);
}

#[test]
fn nothing_is_orphaned_among_people_who_come_and_go() {
    holds_often(&[Happening::Expelled, Happening::AccountDeleted], |seed| {
        let clients = vec![ClientPlan { requests: 120, think: 5_000, wordy: 0 }; 5];
        // Servidores erase by themselves only where they run with their services.
        let services = ServicesPlan { people: 1, requests: 5, think: 5_000, wordy: 0, strict: false };
        Plan { clients, services: Some(services), departures: true, ..Plan::drawn(seed) }
    });
}

fn holds_among_busy_people(files: bool, wanted: &[Happening]) {
    holds_often(wanted, |seed| {
        let services =
            ServicesPlan { people: 3, requests: 250, think: 5_000, wordy: 0, strict: seed % 2 == 0 };
        Plan { clients: Vec::new(), services: Some(services), files, ..Plan::drawn(seed) }
    });
}

/// Runs a few plans, in which each of `wanted` must happen several times.
fn holds_often(wanted: &[Happening], plan: impl Fn(u64) -> Plan) {
    let (seeds, mut coverage) = (seeds(6), Coverage::default());
    // Any new operation changes all that is drawn, so further seeds make up for unlucky ones.
    for seed in 0..5 * seeds {
        if seed >= seeds && (seeds < 6 || wanted.iter().all(|happening| coverage.of(*happening) >= 5)) {
            break;
        }
        let plan = plan(seed);
        match verdict(&plan, false) {
            Ok(happened) => coverage.merge(&happened),
            Err(broken) => panic!(
                "seed {seed}: {} ({})\n{}",
                broken.sentence,
                broken.place,
                regressions::readable(&plan)
            ),
        }
    }
    for happening in wanted {
        assert!(seeds < 6 || coverage.of(*happening) >= 5, "too rare: {}", happening.text());
    }
}

fn seeds(usually: u64) -> u64 {
    let usually = papo_fuzz::seed_count(usually);
    std::env::var("PAPO_SEEDS").map_or(usually, |seeds| seeds.parse().expect("PAPO_SEEDS is a number"))
}

/// Runs all these seeds, and fails with the reduced plan of the first one that breaks a promise.
fn holds(seeds: std::ops::Range<u64>) -> Findings {
    tell(&format!("simulating seeds {seeds:?}; `make sim SEED=n` replays one"));
    let findings = campaign::run(
        seeds,
        campaign::processors(),
        |_| true,
        |progress| {
            if let Progress::Broken(seed, broken) = progress {
                tell(&format!("seed {seed}: {} ({})", broken.headline(), broken.place));
            }
        },
    );
    if let Some((seed, broken)) = findings.broken.first() {
        let (short, broken) = shrink(&Plan::drawn(*seed), broken, PATIENCE);
        panic!(
            "seed {seed} broke a promise: {}\n{}\n`make sim ARGS=\"--shrink {seed}\"` reduces it further, and keeps it",
            broken.sentence,
            regressions::readable(&short)
        );
    }
    findings
}

/// Prints to standard error even if the test passes. The test harness shows captured output only of tests that fail, and a run
/// that is killed must have printed its seeds.
fn tell(what: &str) {
    // The output is only for people, so errors do not matter.
    let _ = writeln!(std::io::stderr(), "{what}");
}

#[test]
fn fixed_failures_do_not_return() {
    for (path, regression) in regressions::all().expect("the regressions can be read") {
        if let Err(broken) = verdict(&regression.plan, false) {
            panic!("{}: {} ({})", path.display(), broken.sentence, broken.place);
        }
    }
}

#[test]
fn the_same_seed_gives_the_same_run() {
    for seed in 0..5 {
        let run = || verdict(&Plan::drawn(seed), false).map(|coverage| coverage.to_string());
        assert_eq!(run(), run());
    }
}

#[test]
fn a_saved_plan_is_unchanged_when_loaded() {
    let plan = Plan::drawn(7);
    let text = serde_json::to_string(&plan).expect("a plan is plain data");
    assert_eq!(serde_json::from_str::<Plan>(&text).expect("it was written just now"), plan);
}
