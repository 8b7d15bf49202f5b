//! Runs many seeds on all processors.

use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use crate::coverage::{Coverage, Happening};
use crate::plan::Plan;
use crate::run::{Broken, verdict};

/// The fewest measured runs from which [`Findings::is_slow`] draws a conclusion.
const ENOUGH_SERVED: u64 = 500;

/// The results of many seeds.
#[derive(Debug, Default)]
pub struct Findings {
    /// The number of seeds that were run.
    pub seeds: u64,
    /// How long the runs took.
    pub took: Duration,
    /// How often each kind of event happened.
    pub coverage: Coverage,
    /// The seeds that broke a promise, in order.
    pub broken: Vec<(u64, Broken)>,
}

impl Findings {
    /// Returns the number of seeds per second.
    pub fn speed(&self) -> f64 {
        self.seeds as f64 / self.took.as_secs_f64().max(1e-9)
    }

    /// Whether healed majorities took longer than the second that P7 promises in more than one of fifty cases. Only runs count in
    /// which no disk of the majority had to be replaced. Single cases are allowed while other servidores are broken (see
    /// [`crate::run`]).
    pub fn is_slow(&self) -> bool {
        let (soon, late) = (self.coverage.of(Happening::ServedSoon), self.coverage.of(Happening::ServedLate));
        soon + late >= ENOUGH_SERVED && late * 50 > soon + late
    }

    /// Adds the results of other seeds.
    pub fn merge(&mut self, other: Self) {
        self.seeds += other.seeds;
        self.took += other.took;
        self.coverage.merge(&other.coverage);
        self.broken.extend(other.broken);
    }
}

/// Returns the number of threads that can run at once.
pub fn processors() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}

/// Runs those of the seeds whose plan is wanted. Calls `progress` for each seed that breaks a promise, and with the count about
/// every five seconds.
pub fn run(
    seeds: std::ops::Range<u64>,
    threads: usize,
    is_wanted: impl Fn(&Plan) -> bool + Sync,
    progress: impl Fn(Progress<'_>) + Sync,
) -> Findings {
    let began = Instant::now();
    let next = AtomicU64::new(seeds.start);
    let all = Mutex::new(Findings::default());
    let told = Mutex::new(began);
    std::thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(|| {
                let mut mine = Findings::default();
                loop {
                    let seed = next.fetch_add(1, Ordering::Relaxed);
                    if seed >= seeds.end {
                        break;
                    }
                    let plan = Plan::drawn(seed);
                    if !is_wanted(&plan) {
                        continue;
                    }
                    mine.seeds += 1;
                    match verdict(&plan, false) {
                        Ok(coverage) => mine.coverage.merge(&coverage),
                        Err(broken) => {
                            progress(Progress::Broken(seed, &broken));
                            mine.broken.push((seed, broken));
                        }
                    }
                    let mut told = told.lock().expect("nobody panics while holding it");
                    if told.elapsed() > Duration::from_secs(5) {
                        *told = Instant::now();
                        progress(Progress::At(seed - seeds.start, began.elapsed()));
                    }
                }
                all.lock().expect("nobody panics while holding it").merge(mine);
            });
        }
    });
    let mut findings = all.into_inner().expect("nobody panics while holding it");
    findings.took = began.elapsed();
    findings.broken.sort_by_key(|(seed, _)| *seed);
    findings
}

/// A progress report of a campaign.
#[derive(Debug)]
pub enum Progress<'a> {
    /// The number of seeds that were run so far, and the time that they took.
    At(u64, Duration),
    /// This seed broke a promise.
    Broken(u64, &'a Broken),
}
