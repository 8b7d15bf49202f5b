//! Sends drawn requests along a servidor's whole way, from their bytes to their answers.
//!
//! Every service is drawn from its schema, with every kind of credential. Names, request ids and indices come from `pool.yaml`, so
//! that they collide. The test checks three things:
//!
//! * Each request is answered once, after few entries, and neither by the limit of steps nor after a panic.
//! * A backup restores into a new chat, which answers as the original does. `not-restored.yaml` says what may differ.
//! * Each service succeeds at least once. If a new one never does, give its keys a rule in the pool.
//!
//! `PAPO_MINUTES=30 cargo test -p papo-requests drawn -- --nocapture` tries fresh seeds, and `PAPO_SEED=n` repeats one. The first failure
//! is shrunk for a minute (`PAPO_SHRINK_SECONDS`). Save its steps in `regressions`, because a seed draws other requests once a service or
//! the pool changes.
//!
//! Not tested here: a second servidor, a bucket, the index of words, and older cluster versions.

mod backup;
mod coverage;
mod draw;
mod fault;
mod pool;
mod run;
mod script;
mod servidor;
mod shrink;
mod theft;

use std::time::{Duration, Instant, SystemTime};

use coverage::Coverage;
use fault::fault_of;
use script::{Player, Step};
use shrink::Failed;

const SEEDS: u64 = 12;
const MOST_SHORT_RUNS: usize = 300;

fn variable(name: &str) -> Option<u64> {
    std::env::var(name).ok().map(|value| value.parse().unwrap_or_else(|_| panic!("{name} is not a number")))
}

/// The seeds that the environment asks for, if any.
fn chosen_seeds() -> Option<Box<dyn Iterator<Item = u64>>> {
    if let Some(seed) = variable("PAPO_SEED") {
        return Some(Box::new(seed..=seed));
    }
    if let Some(minutes) = variable("PAPO_MINUTES") {
        let end = Instant::now() + Duration::from_mins(minutes);
        let first = SystemTime::UNIX_EPOCH.elapsed().expect("the clock is set").as_millis() as u64;
        return Some(Box::new((first..).take_while(move |_| Instant::now() < end)));
    }
    // `make fuzz` sets these for each of its rounds.
    let count = variable("PROPTEST_CASES")?;
    let first = variable("PROPTEST_RNG_SEED").unwrap_or(0).wrapping_mul(count);
    Some(Box::new((first..).take(count as usize)))
}

#[test]
fn drawn_requests_are_answered_and_a_backup_restores_the_same_answers() {
    let chosen = chosen_seeds();
    let must_cover = chosen.is_none() && !papo_fuzz::has_few_seeds();
    let mut coverage = Coverage::default();
    let mut failed_seeds = Vec::new();
    let mut first_failure = None;
    for seed in chosen.unwrap_or_else(|| Box::new(0..papo_fuzz::seed_count(SEEDS))) {
        println!("seed {seed}");
        let mut player = Player::default();
        let fault = fault_of(|| run::run(seed, &mut player));
        coverage.add(&player);
        if let Some(fault) = fault {
            println!("seed {seed} fails: {}\n{}", fault.kind, fault.details);
            failed_seeds.push(seed);
            first_failure.get_or_insert(Failed::new(player, fault));
        }
    }
    if must_cover && failed_seeds.is_empty() {
        first_failure = fill_gaps(&mut coverage);
    }
    coverage.print();
    if let Some(mut failed) = first_failure {
        failed.shrink();
        panic!("repeat one of {failed_seeds:?} with PAPO_SEED. The first fault: {}", failed.report());
    }
    let missing = coverage.missing();
    assert!(
        !must_cover || missing.is_empty(),
        "these have never succeeded, so pool.yaml must help them: {missing:?}"
    );
}

/// Any change of a service changes all that is drawn, so the coverage must not depend on lucky seeds.
fn fill_gaps(coverage: &mut Coverage) -> Option<Failed> {
    for seed in 0..MOST_SHORT_RUNS {
        let missing = coverage.missing();
        let subject = missing.get(seed.checked_rem(missing.len())?)?;
        let service = subject.split(' ').rfind(|word| pool::SERVICES.contains_key(word)).unwrap_or("login");
        println!("a short run for {subject}");
        let mut player = Player::default();
        if let Some(fault) = fault_of(|| run::run_for(service, seed as u64, &mut player)) {
            return Some(Failed::new(player, fault));
        }
        coverage.add(&player);
    }
    None
}

#[test]
fn runs_that_once_failed_pass() {
    let mut reports = Vec::new();
    for file in
        std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/regressions")).expect("the folder exists")
    {
        let path = file.expect("the folder can be read").path();
        let steps: Vec<Step> = serde_json::from_value(pool::read_yaml(&path)).expect("the file lists steps");
        let mut player = Player::default();
        if let Some(fault) = fault_of(|| steps.iter().for_each(|step| player.play(step))) {
            reports.push(format!("{}: {}", path.display(), Failed::new(player, fault).report()));
        }
    }
    assert!(reports.is_empty(), "{}", reports.join("\n\n"));
}
