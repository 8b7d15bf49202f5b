use std::collections::BTreeMap;

use serde::Serialize;

use crate::Verdict;
use crate::audit::checks::{Promise, Violation, check_facts};
use crate::audit::event::RequestId;
use crate::audit::evidence::{Evidence, Facts};
use crate::audit::fate::{Fate, FateCounts, fates};
use crate::evidence::FileCounts;

/// The number of violations of each promise that the printed report lists.
const NAMED: usize = 10;

/// The result of an audit.
#[derive(Clone, Debug, Serialize)]
pub struct Report {
    /// The verdict.
    pub verdict: Verdict,
    /// The number of messages with each fate.
    pub counts: FateCounts,
    /// The number of files with each fate.
    pub files: FileCounts,
    /// Every broken promise.
    pub violations: Vec<Violation>,
    /// Why the evidence is not sufficient to say that all promises were kept. Empty if it is.
    pub doubts: Vec<String>,
    /// The fate of each message.
    #[serde(skip)]
    pub fates: BTreeMap<RequestId, Fate>,
}

/// Checks every promise.
pub fn audit(evidence: &Evidence<'_>) -> Report {
    let facts = Facts::gather(evidence);
    let violations: Vec<Violation> =
        Promise::ALL.into_iter().flat_map(|promise| check_facts(promise, &facts)).collect();
    let fates = fates(&facts, &violations);
    let mut counts = FateCounts::new();
    for fate in fates.values() {
        *counts.entry(*fate).or_default() += 1;
    }
    let doubts = doubts(&facts, &counts);
    let files = facts.files.counts;
    Report { verdict: Verdict::of(&violations, &doubts), counts, files, violations, doubts, fates }
}

fn doubts(facts: &Facts<'_>, counts: &FateCounts) -> Vec<String> {
    let mut doubts = Vec::new();
    let highest = facts.cases.values().flat_map(|case| &case.acknowledged).max().copied();
    if highest.is_none() {
        doubts.push("nothing was acknowledged, so nothing could be lost".to_owned());
    }
    if facts.histories.is_empty() {
        doubts.push("no history was read".to_owned());
    }
    for history in &facts.histories {
        let upto = history.dump.upto;
        if let Some(highest) = highest.filter(|highest| *highest > upto) {
            let servidor = &history.dump.servidor;
            doubts.push(format!(
                "the history of {servidor} was read up to index {upto} only, and {highest} was acknowledged"
            ));
        }
    }
    if let Some(count) = counts.get(&Fate::Unchecked) {
        doubts.push(format!("{count} acknowledged messages are in no history that was read"));
    }
    if let count @ 1.. = facts.files.counts.unchecked {
        doubts.push(format!("{count} confirmed files were not read back from every servidor"));
    }
    doubts
}

impl Report {
    /// Returns the violations of one promise.
    pub fn of(&self, promise: Promise) -> impl Iterator<Item = &Violation> {
        self.violations.iter().filter(move |violation| violation.promise == promise)
    }
}

/// A table: the fates of messages, then the violations and the doubts.
impl std::fmt::Display for Report {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        writeln!(f, "audit: {}", self.verdict)?;
        for (fate, count) in &self.counts {
            writeln!(f, "  {count:>9}  {fate}")?;
        }
        if self.files != FileCounts::default() {
            writeln!(f, "files: {}", self.files)?;
        }
        for promise in Promise::ALL {
            let count = self.of(promise).count();
            if count > 0 {
                writeln!(f, "{promise}: broken {count} times")?;
            }
            for violation in self.of(promise).take(NAMED) {
                writeln!(f, "  - {}", violation.sentence)?;
            }
            if count > NAMED {
                writeln!(f, "  - and {} more", count - NAMED)?;
            }
        }
        for doubt in &self.doubts {
            writeln!(f, "not known: {doubt}")?;
        }
        Ok(())
    }
}
