//! Runs a cluster under faults, from the first process to the verdict.

use std::path::PathBuf;
use std::time::{Duration, Instant};

use papo_kit::evidence::{Evidence, MomentKind};
use papo_kit::{CausedFault, Examination, Expectations, LoadSettings, Proof, Verdict};

use crate::Error;
use crate::capabilities::Capabilities;
use crate::cluster::Cluster;
use crate::coverage::Coverage;
use crate::fault::{Fault, FaultKind};
use crate::inject::{self, Begin, Injection, Prepared, Undo};
use crate::network::Node;
use crate::papo::compare_exports;
use crate::run_log::RunLog;
use crate::schedule::{Draw, Pace, Round, Schedule, ScheduledFault};
use crate::verdict;

/// The settings of a run.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The schedule's parameters.
    pub draw: Draw,
    /// No round starts later than this after the first one, except those that [`Draw::passes`] requires.
    pub at_most: Duration,
    /// An empty directory for data, logs, the ledger and the run log.
    pub folder: PathBuf,
    /// The directory with the programs of the previous release. All processes start with it.
    pub previous: Option<PathBuf>,
    /// The load. Its ledger is kept in the directory.
    pub load: LoadSettings,
}

/// The result of a run.
#[derive(Debug)]
pub struct Report {
    /// What was observed, and the verdict on it.
    pub evidence: Evidence,
    /// The faults that were caused.
    pub coverage: Coverage,
    /// Whether the run had to draw every kind of fault, and went on until it had.
    pub whole: bool,
    /// The overall verdict.
    pub verdict: Verdict,
    /// Why the verdict is not pass, in one sentence each.
    pub because: Vec<String>,
}

/// A run of at least this length draws each kind of fault at least once, even if that takes longer. Its verdict is unknown if a
/// possible kind was not caused. One pass through all kinds takes about five minutes, or ten if healing is slow.
pub const WHOLE_FROM: Duration = Duration::from_secs(15 * 60);

/// How long the cluster may take to be healthy after everything was healed. Taking longer breaks P7. A servidor that lost its disk
/// copies the whole log first, on a machine that may be busy with other things.
pub const PATIENCE: Duration = Duration::from_secs(5 * 60);

/// While one servidor is gone, the longest allowed time without any acknowledgement. Papo promises a second on an idle machine.
/// Here eight processes, the clients and other programs share the cores.
const GOES_ON: Duration = Duration::from_secs(10);

/// Runs a cluster under faults. An error means that the run was not possible, and says nothing about the promises.
///
/// # Errors
/// If the cluster was never healthy, or this machine has no ports, files or threads left.
pub fn run(settings: &Settings) -> Result<Report, Error> {
    let mut draw = settings.draw.clone();
    let previous = settings.previous.as_deref();
    let capabilities = Capabilities::detect(draw.shape, &settings.folder, previous)
        .map_err(Error::refused(format!("cannot write to {}", settings.folder.display())))?;
    let (kinds, forbidden) = capabilities.sort(&draw.kinds);
    let mut coverage = Coverage::of(&draw.kinds);
    for (kind, why) in &forbidden {
        coverage.skip(*kind, why);
    }
    if kinds.is_empty() {
        return Err(Error::Impossible(coverage.skipped()));
    }
    draw.kinds = kinds;
    let schedule = Schedule::draw(&draw);
    let mut log = RunLog::begin(&settings.folder.join("run.log")).map_err(Error::refused("no log"))?;
    let Draw { seed, kinds, .. } = &draw;
    log.line(format!("seed {seed}, {} rounds of {} kinds of faults", schedule.rounds.len(), kinds.len()));
    for why in coverage.skipped() {
        log.line(why);
    }
    let mut cluster = Cluster::lay_out(settings.draw.shape, &settings.folder, previous)
        .map_err(Error::refused("the processes cannot be laid out"))?;
    if kinds.contains(&FaultKind::Release) {
        for node in [cluster.shape().servidores(), cluster.shape().front()].concat() {
            cluster.set_release(&node, true);
        }
    }
    if kinds.iter().any(|kind| matches!(kind, FaultKind::Clock(_))) {
        cluster.fake_clock();
    }
    cluster.start_all();
    let load = LoadSettings { ledger: Some(settings.folder.join("ledger.jsonl")), ..settings.load.clone() };
    let examination = Examination::begin(cluster.reach(), &load, PATIENCE);
    let examination = examination.inspect_err(|_| cluster.note_deaths())?;
    inject::keep_copies(&mut cluster).map_err(Error::refused("data cannot be copied"))?;
    log.note("messages flow");

    let began = examination.timeline.mark(MomentKind::Fault, "the first round begins");
    let mut runner = Runner { cluster, log, coverage, examination, broken: Vec::new(), gentle: Vec::new() };
    runner.rounds(&schedule, settings.at_most);
    if draw.passes > 0 {
        runner.repeat_unseen(&draw);
    }
    runner.upgrade();
    let Runner { mut cluster, mut log, coverage, examination, mut broken, gentle, .. } = runner;
    let ended = examination.timeline.mark(MomentKind::Undone, "everything is healed");

    log.note("clients settle their open requests");
    let fault = CausedFault { at: began, until: Some(ended), proof: proof(&coverage, began) };
    let seen = examination.finish(PATIENCE)?;
    let evidence = seen.judge("nemesis", Some(&fault), &Expectations::default()).evidence;
    let exports = compare_exports(cluster.reach(), &settings.folder.join("exports"));
    // Later faults have copied disks, and put old ones back.
    broken.extend(inject::check_logs(&cluster).err());
    cluster.note_deaths();
    broken.extend(cluster.complaints().iter().cloned());
    drop(cluster);
    log.note(format!("read back: {exports:?}"));

    let silences: Vec<Duration> =
        gentle.iter().map(|(from, to)| verdict::silence(&evidence, *from, *to)).collect();
    let longest = silences.iter().max().copied().unwrap_or_default();
    log.line(format!(
        "\n{} rounds took away one servidor at most: the longest time without an acknowledgement in them was {longest:?}",
        silences.len()
    ));
    // Short faults end long before the limit, so only a slow machine could exceed it.
    if matches!(draw.pace, Pace::Long) && longest > GOES_ON {
        broken.push(format!("P7: with one servidor gone nothing was acknowledged for {longest:?}"));
    }
    // A run that ended early because something is broken did not have to draw every kind.
    let whole = draw.passes > 0 && broken.is_empty();
    let mut doubts = coverage.doubts(whole);
    if load.files > 0.0 && evidence.files.kept == 0 {
        doubts.push("no file was kept, so none could be lost".to_owned());
    }
    let (verdict, because) = verdict::conclude(&evidence, &exports, broken, doubts);
    let report = Report { evidence, coverage, whole, verdict, because };
    report.tell(&mut log);
    Ok(report)
}

fn proof(coverage: &Coverage, began: Duration) -> Proof {
    match coverage.proven() {
        0 => Proof::Missing("nothing that was done was seen to have happened".to_owned()),
        count => Proof::Seen { at: began, how: format!("{count} faults were seen to have happened") },
    }
}

/// The state of a run during its rounds.
struct Runner {
    cluster: Cluster,
    log: RunLog,
    coverage: Coverage,
    examination: Examination,
    broken: Vec<String>,
    /// The times (from, to) of rounds that took away at most one servidor.
    gentle: Vec<(Duration, Duration)>,
}

impl Runner {
    fn rounds(&mut self, schedule: &Schedule, at_most: Duration) {
        let began = Instant::now();
        for (number, round) in (1..).zip(&schedule.rounds) {
            let is_over = began.elapsed() >= at_most && number > schedule.least;
            if is_over || self.has_failed() {
                break;
            }
            self.log.note(format!("round {number}"));
            let from = self.examination.timeline.now();
            self.round(round);
            if round.is_gentle(self.cluster.shape()) {
                self.gentle.push((from, self.examination.timeline.now()));
            }
        }
    }

    /// Causes each kind of fault that was not observed again, alone, until it is. Faults can hide each other: a cut link carries
    /// nothing while its sender is dead, and a dismissal is not agreed without a majority.
    fn repeat_unseen(&mut self, draw: &Draw) {
        let began = Instant::now();
        // `upgrade` changes the releases.
        for &kind in draw.kinds.iter().filter(|kind| **kind != FaultKind::Release) {
            let mut alone = Draw { kinds: vec![kind], length: Duration::ZERO, passes: 1, ..draw.clone() };
            while self.coverage.unseen().contains(&kind) && !self.has_failed() && began.elapsed() < PATIENCE {
                alone.seed = alone.seed.wrapping_add(1);
                let Some(mut round) = Schedule::draw(&alone).rounds.pop() else { break };
                round.faults.truncate(1);
                self.log.note(format!("once more, alone: {kind}"));
                self.round(&round);
            }
        }
    }

    fn has_failed(&self) -> bool {
        !self.broken.is_empty() || !self.cluster.complaints().is_empty()
    }

    fn round(&mut self, round: &Round) {
        let mut waiting = Vec::new();
        let mut checks = Vec::new();
        for scheduled in &round.faults {
            match inject::prepare(&mut self.cluster, &scheduled.fault) {
                Ok(Prepared { begin, check }) => {
                    waiting.push((scheduled, begin));
                    checks.push((&scheduled.fault, check));
                }
                Err(why) => return self.cluster.complain(format!("{why} (before {})", scheduled.fault)),
            }
        }
        self.inject(waiting);
        self.heal();
        for (fault, check) in checks {
            if !self.has_failed()
                && let Err(why) = check(&mut self.cluster)
            {
                self.cluster.complain(format!("{why} (after {fault})"));
            }
        }
        std::thread::sleep(round.calm);
    }

    /// Causes and undoes each fault at its time.
    fn inject(&mut self, mut waiting: Vec<(&ScheduledFault, Begin)>) {
        let began = Instant::now();
        let mut going: Vec<(Duration, &ScheduledFault, Undo)> = Vec::new();
        loop {
            let next_begin = waiting.iter().map(|(scheduled, _)| scheduled.after).min();
            let next_end = going.iter().map(|(end, ..)| *end).min();
            let Some(next) = next_begin.into_iter().chain(next_end).min() else { break };
            std::thread::sleep(next.saturating_sub(began.elapsed()));
            if let Some(at) = going.iter().position(|(end, ..)| *end <= next) {
                let (_, scheduled, undo) = going.remove(at);
                let outcome = undo(&mut self.cluster);
                self.note(scheduled, "undone", &outcome);
            } else if let Some(at) = waiting.iter().position(|(scheduled, _)| scheduled.after <= next) {
                let (scheduled, begin) = waiting.remove(at);
                self.log.note(format!("  {}", scheduled.fault));
                match begin(&mut self.cluster) {
                    Ok(undo) => going.push((began.elapsed() + scheduled.lasts, scheduled, undo)),
                    Err(outcome) => self.note(scheduled, "done", &outcome),
                }
            }
        }
    }

    fn note(&mut self, scheduled: &ScheduledFault, what: &str, outcome: &Injection) {
        self.coverage.note(scheduled.kind, outcome);
        let (how, detail) = match outcome {
            Injection::Proven(detail) => (what, detail),
            Injection::Unproven(detail) => ("NOT PROVEN", detail),
            Injection::Skipped(detail) => ("skipped", detail),
        };
        self.log.note(format!("    {how}: {} ({detail})", scheduled.fault));
    }

    /// Undoes everything, and waits until the cluster is healthy.
    fn heal(&mut self) {
        self.cluster.network().heal();
        self.cluster.note_deaths();
        self.cluster.start_all();
        let began = Instant::now();
        let wanted = inject::want_everybody(&mut self.cluster, PATIENCE);
        let well = self.examination.wait_until_well(PATIENCE).map_err(|flaw| flaw.to_string());
        self.cluster.note_deaths();
        match wanted.and(well) {
            Ok(()) => self.log.note(format!(
                "  all is well after {:.1} s; {} messages and {} files acknowledged so far",
                began.elapsed().as_secs_f64(),
                self.examination.load.acknowledged(),
                self.examination.load.confirmed_files()
            )),
            Err(flaw) => {
                let sentence = format!("P7: not healthy {PATIENCE:?} after everything was healed: {flaw}");
                self.log.note(format!("!! {sentence}"));
                self.broken.push(sentence);
            }
        }
    }

    /// Switches all processes to the current release: one servidor and one other process at a time.
    fn upgrade(&mut self) {
        let (mut servidores, mut front): (Vec<Node>, Vec<Node>) =
            self.cluster.of_previous_release().into_iter().partition(|node| node.starts_with("servidor"));
        while !(servidores.is_empty() && front.is_empty()) {
            let both = servidores.pop().into_iter().chain(front.pop());
            let faults = both.map(|node| {
                let fault = Fault::Release { node, previous: false, kindly: true };
                ScheduledFault {
                    after: Duration::ZERO,
                    lasts: Duration::ZERO,
                    fault,
                    kind: FaultKind::Release,
                }
            });
            self.round(&Round { faults: faults.collect(), calm: Duration::ZERO });
        }
    }
}

impl Report {
    fn tell(&self, log: &mut RunLog) {
        log.line(format!("\n{}", self.coverage));
        log.line(verdict::counts(&self.evidence));
        for why in &self.because {
            log.line(format!("- {why}"));
        }
        let skipped = self.coverage.skipped();
        for why in &skipped {
            log.line(format!("- {why}"));
        }
        let but = if skipped.is_empty() { "" } else { ", without what was skipped" };
        log.line(format!("verdict: {}{but}", self.verdict));
    }
}
