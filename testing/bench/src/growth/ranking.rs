//! Compares what each request costs in the two teams.

use std::fmt;

use serde::Serialize;

use super::FACTOR;
use super::meter::Cost;

/// A request counts as growing too fast from this excess on. Below it lie the deeper trees and colder caches of a larger team.
const TOO_FAST: f64 = 2.0;
/// Amounts that are added on both sides of a ratio, so that one between two tiny amounts stays near 1.
const SMALL_CPU_MS: f64 = 0.05;
const SMALL_MEMORY_MIB: f64 = 8.0;
const SMALL_ANSWER_BYTES: f64 = 100.0;
/// The rows of the previous release that are compared with this build.
const WORST: usize = 10;

pub(super) enum Outcome {
    Measured(Cost),
    /// It is not sent, for this reason.
    Skipped(String),
    /// It, or something that it needs, was refused.
    Failed(String),
}

/// One request in one team.
pub(super) struct Row {
    pub(super) name: String,
    pub(super) outcome: Outcome,
    /// Why its effect grows with the team, if it does.
    pub(super) effect: Option<String>,
    /// The nodes of a screen. Those are its answer, and the bytes that it receives are a cost.
    pub(super) shown: Option<f64>,
}

impl Row {
    pub(super) fn new(name: &str, outcome: Outcome) -> Self {
        Self { name: name.to_owned(), outcome, effect: None, shown: None }
    }
}

#[derive(Debug, Serialize)]
struct Comparison {
    request: String,
    /// The growth of the cost that grows most, divided by that of the answer or the effect.
    excess: f64,
    /// Which cost that is.
    of: &'static str,
    small: Cost,
    large: Cost,
    effect: Option<String>,
}

impl Comparison {
    fn new(row: Row, small: Cost, large: Cost, shown_large: Option<f64>) -> Self {
        let growth = |of: fn(&Cost) -> f64, noise: f64| (of(&large) + noise) / (of(&small) + noise);
        let bytes = growth(|cost| cost.answer_bytes, SMALL_ANSWER_BYTES);
        let shown = row.shown.zip(shown_large).map(|(small, large)| large / small);
        let allowed = if row.effect.is_some() { FACTOR as f64 } else { shown.unwrap_or(bytes).max(1.0) };
        let costs = [
            ("time", growth(|cost| cost.cpu_ms, SMALL_CPU_MS + small.cpu_noise_ms.max(large.cpu_noise_ms))),
            ("memory", growth(|cost| cost.memory_mib, SMALL_MEMORY_MIB)),
            ("disk", growth(|cost| cost.disk_kib, small.disk_noise_kib.max(1.0))),
            ("bytes", if shown.is_some() { bytes } else { 0.0 }),
        ];
        let (of, most) = costs.into_iter().max_by(|one, other| one.1.total_cmp(&other.1)).unwrap_or_default();
        Self { request: row.name, excess: most / allowed, of, small, large, effect: row.effect }
    }
}

/// All requests with one build.
#[derive(Debug, Default, Serialize)]
pub(super) struct Ranking {
    people: [usize; 2],
    /// The worst is first.
    rows: Vec<Comparison>,
    /// Requests, each with its reason.
    skipped: Vec<(String, String)>,
    failed: Vec<(String, String)>,
}

impl Ranking {
    pub(super) fn new(people: usize, small: Vec<Row>, large: &[Row]) -> Self {
        let mut ranking = Self { people: [people, FACTOR * people], ..Self::default() };
        for row in small {
            let other = large.iter().find(|other| other.name == row.name);
            match (&row.outcome, other.map(|other| &other.outcome)) {
                (&Outcome::Measured(small), Some(&Outcome::Measured(large))) => {
                    ranking.rows.push(Comparison::new(
                        row,
                        small,
                        large,
                        other.and_then(|other| other.shown),
                    ));
                }
                (Outcome::Failed(why), _) | (_, Some(Outcome::Failed(why))) => {
                    ranking.failed.push((row.name.clone(), why.clone()));
                }
                (Outcome::Skipped(why), _) | (_, Some(Outcome::Skipped(why))) => {
                    ranking.skipped.push((row.name.clone(), why.clone()));
                }
                (_, None) => {
                    ranking.failed.push((row.name, "the large team has not got this far".to_owned()));
                }
            }
        }
        ranking.rows.sort_by(|one, other| other.excess.total_cmp(&one.excess));
        ranking
    }
}

#[derive(Debug, Serialize)]
pub(crate) struct Growth {
    pub(super) current: Ranking,
    pub(super) previous: Option<Ranking>,
}

const HEADING: &str =
    "excess  of              time ms     memory MiB         disk KiB         answer KiB  request";

impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { request, excess, of, small, large, effect } = self;
        write!(f, "{excess:>6.1}  {of:<6} {:>7.2} {:>8.2}", small.cpu_ms, large.cpu_ms)?;
        write!(f, "  {:>6.1} {:>6.1}", small.memory_mib, large.memory_mib)?;
        write!(f, "  {:>7.1} {:>7.1}", small.disk_kib, large.disk_kib)?;
        write!(f, "  {:>8.1} {:>8.1}  {request}", small.answer_bytes / 1024.0, large.answer_bytes / 1024.0)?;
        effect.iter().try_for_each(|effect| write!(f, " ({effect})"))
    }
}

impl fmt::Display for Ranking {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { people: [small, large], rows, skipped, failed } = self;
        let too_fast = rows.iter().filter(|row| row.excess >= TOO_FAST).count();
        writeln!(
            f,
            "from {small} to {large} people, {too_fast} of {} requests grow at least {TOO_FAST} times as fast as their answer or effect",
            rows.len()
        )?;
        writeln!(f, "{HEADING}")?;
        rows.iter().try_for_each(|row| writeln!(f, "{row}"))?;
        skipped.iter().try_for_each(|(request, why)| writeln!(f, "not timed: {request}: {why}"))?;
        failed.iter().try_for_each(|(request, why)| writeln!(f, "FAILED: {request}: {why}"))
    }
}

impl fmt::Display for Growth {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.current)?;
        let Some(previous) = &self.previous else { return Ok(()) };
        writeln!(f, "\nthe {WORST} worst of the previous release, each followed by this build\n{HEADING}")?;
        for before in previous.rows.iter().take(WORST) {
            writeln!(f, "{before}")?;
            match self.current.rows.iter().find(|row| row.request == before.request) {
                Some(after) => writeln!(f, "{after}")?,
                None => writeln!(f, "        not measured with this build")?,
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row(name: &str, cpu_ms: f64, answer_bytes: f64) -> Row {
        Row::new(name, Outcome::Measured(Cost { cpu_ms, answer_bytes, ..Cost::default() }))
    }

    #[test]
    fn only_growth_beyond_the_answer_or_the_effect_counts() {
        let team = |factor: f64| {
            vec![
                row("list", 10.0 * factor, 1e5 * factor),
                Row { effect: Some("erases all".to_owned()), ..row("erase", 10.0 * factor, 50.0) },
                row("scan", 10.0 * factor, 50.0),
            ]
        };
        let ranking = Ranking::new(1, team(1.0), &team(10.0));
        let too_fast: Vec<_> = ranking.rows.iter().map(|row| row.excess >= TOO_FAST).collect();
        assert_eq!((ranking.rows[0].request.as_str(), too_fast), ("scan", vec![true, false, false]));
    }

    #[test]
    fn a_request_that_one_team_refuses_is_not_ranked() {
        let refused = Row::new("join", Outcome::Failed("denied".to_owned()));
        let ranking = Ranking::new(1, vec![row("join", 1.0, 50.0)], &[refused]);
        assert!(ranking.rows.is_empty());
        assert_eq!(ranking.failed, [("join".to_owned(), "denied".to_owned())]);
    }
}
