use std::collections::BTreeMap;
use std::fmt;
use std::time::Duration;

use papo_verify::audit::{FateCounts, Promise, Report, Violation};
use papo_verify::{Counters, Verdict};
use serde::Serialize;

/// The maximum number of violations kept. Further ones are only counted.
const KEPT: usize = 1000;
/// The maximum number of violations printed for each promise.
const PRINTED: usize = 10;

/// The results of all rounds.
#[derive(Debug, Default, Serialize)]
pub(crate) struct Findings {
    rounds: u64,
    messages: FateCounts,
    /// The number of violations of each promise.
    broken: BTreeMap<Promise, u64>,
    violations: Vec<Violation>,
    doubts: Vec<String>,
}

/// The summary that the bot prints at the end.
#[derive(Debug, Serialize)]
pub(crate) struct Summary<'a> {
    conclusion: Verdict,
    seconds: f64,
    users: i64,
    /// Per second of sending, without the pauses for checks.
    acknowledged_per_second: f64,
    /// The number of messages sent.
    sent: u64,
    acknowledged: u64,
    refused: u64,
    /// How often a request had no final answer and was retried.
    unsettled: u64,
    /// The number of duplicate requests that were acknowledged, too.
    repeated: u64,
    /// The number of messages shown to users.
    shown: u64,
    /// How many of those had been missed and were fetched later.
    late: u64,
    /// How often a user's session had no answer for a while.
    lost: u64,
    /// From the first attempt to the acknowledgement.
    latency_ms: Latency,
    #[serde(flatten)]
    findings: &'a Findings,
}

/// Latencies in milliseconds.
#[derive(Debug, Serialize)]
struct Latency {
    p50: f64,
    p99: f64,
    max: f64,
}

impl Findings {
    /// Adds the results of a round.
    pub(crate) fn add(&mut self, report: Report) {
        self.rounds += 1;
        for (fate, count) in report.counts {
            *self.messages.entry(fate).or_default() += count;
        }
        for violation in report.violations {
            *self.broken.entry(violation.promise).or_default() += 1;
            if self.violations.len() < KEPT {
                self.violations.push(violation);
            }
        }
        let room = KEPT.saturating_sub(self.doubts.len());
        self.doubts.extend(report.doubts.into_iter().take(room));
    }

    /// The verdict on all rounds.
    pub(crate) fn verdict(&self) -> Verdict {
        Verdict::of(&self.violations, &self.doubts)
    }

    /// The total number of violations.
    pub(crate) fn broken(&self) -> u64 {
        self.broken.values().sum()
    }
}

impl<'a> Summary<'a> {
    pub(crate) fn new(findings: &'a Findings, counters: &Counters, talked: Duration, took: Duration) -> Self {
        let latency = |share| counters.latency_ms(share);
        Self {
            conclusion: findings.verdict(),
            seconds: took.as_secs_f64(),
            users: counters.users.get(),
            acknowledged_per_second: counters.acknowledged.get() as f64 / talked.as_secs_f64(),
            sent: counters.sent.get(),
            acknowledged: counters.acknowledged.get(),
            refused: counters.refused.get(),
            unsettled: counters.unsettled.get(),
            repeated: counters.repeated.get(),
            shown: counters.shown.get(),
            late: counters.late.get(),
            lost: counters.lost.get(),
            latency_ms: Latency { p50: latency(0.5), p99: latency(0.99), max: latency(1.0) },
            findings,
        }
    }
}

/// The summary as text.
impl fmt::Display for Summary<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { sent, acknowledged, refused, unsettled, repeated, shown, late, lost, .. } = self;
        let rate = self.acknowledged_per_second;
        writeln!(f, "{} users, {:.1} s, {} rounds", self.users, self.seconds, self.findings.rounds)?;
        writeln!(f, "  {sent:>9}  messages sent")?;
        writeln!(f, "  {acknowledged:>9}  acknowledged ({rate:.1} per second)")?;
        writeln!(f, "  {repeated:>9}  acknowledged a second time, through another broker")?;
        writeln!(f, "  {refused:>9}  refused")?;
        writeln!(f, "  {unsettled:>9}  retried without a final answer")?;
        writeln!(f, "  {shown:>9}  shown to users, {late} of them late")?;
        writeln!(f, "  {lost:>9}  interruptions of a user's connection")?;
        let Latency { p50, p99, max } = self.latency_ms;
        writeln!(f, "  acknowledged within: p50 {p50:.1} ms, p99 {p99:.1} ms, max {max:.1} ms")?;
        writeln!(f, "messages by outcome:")?;
        for (fate, count) in &self.findings.messages {
            writeln!(f, "  {count:>9}  {fate}")?;
        }
        for (promise, count) in &self.findings.broken {
            writeln!(f, "{promise}: BROKEN {count} times")?;
            let sentences = self.findings.violations.iter().filter(|violation| violation.promise == *promise);
            for violation in sentences.take(PRINTED) {
                writeln!(f, "  - {}", violation.sentence)?;
            }
        }
        for doubt in self.findings.doubts.iter().take(PRINTED) {
            writeln!(f, "not known: {doubt}")?;
        }
        writeln!(
            f,
            "{}",
            match self.conclusion {
                Verdict::Pass => "every promise held",
                Verdict::Fail => "A PROMISE WAS BROKEN",
                Verdict::Unknown => "nothing wrong was found, but not everything could be checked",
            }
        )
    }
}
