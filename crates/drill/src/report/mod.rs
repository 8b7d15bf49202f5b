//! The results of drills as text, JSON, JUnit XML, and a self-contained HTML page.
//!
//! Not done here: judging the messages. This module only decides whether a verdict is the expected one, since the
//! negative control must fail.

mod junit;
mod text;

use std::io;
use std::path::Path;

use papo_verify::Verdict;
use papo_verify::evidence::{Evidence, SCHEMA};
use serde::Serialize;

use crate::stop::{Ending, Stop};

const PAGE: &str = include_str!("page.html");

/// The results of many drills, in the order in which they ran. `crates/drill/evidence.schema.json` describes the JSON.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Report {
    schema: u32,
    /// The drills that ran.
    pub drills: Vec<DrillResult>,
    /// The drills that did not.
    pub skipped: Vec<Skipped>,
}

/// The result of a drill.
#[derive(Clone, Debug, Serialize)]
pub struct DrillResult {
    /// The evidence, with the verdict.
    #[serde(flatten)]
    pub evidence: Evidence,
    /// Whether the verdict is the expected one and everything was undone.
    pub as_expected: bool,
}

/// A drill that did not run.
#[derive(Clone, Debug, Serialize)]
pub struct Skipped {
    /// The drill's name.
    pub drill: &'static str,
    /// The reason, in one sentence.
    pub because: String,
    /// Whether that is a failure: the drill was requested by name, or the system was not healthy.
    pub failed: bool,
    #[serde(skip)]
    ending: Ending,
}

impl Report {
    /// Creates an empty report.
    pub fn new() -> Self {
        Self { schema: SCHEMA, ..Self::default() }
    }

    /// Adds a drill, and returns its result as text. If the drill was not requested by name (`asked_for`), unmet needs
    /// are no failure.
    pub fn add(&mut self, drill: &'static str, outcome: Result<Evidence, Stop>, asked_for: bool) -> String {
        match outcome {
            Ok(evidence) => {
                let outcome = DrillResult { as_expected: is_as_expected(&evidence), evidence };
                let text = outcome.text();
                self.drills.push(outcome);
                text
            }
            Err(stop) => {
                let missing = matches!(stop, Stop::Needs(_) | Stop::Rights(_));
                let (ending, failed) = (stop.ending(), asked_for || !missing);
                let text = format!("{drill}: skipped: {stop}");
                self.skipped.push(Skipped { drill, because: stop.to_string(), failed, ending });
                text
            }
        }
    }

    /// The number of drills, including skipped ones.
    pub fn count(&self) -> usize {
        self.drills.len() + self.skipped.len()
    }

    /// The exit status of the program: that of the worst drill.
    pub fn ending(&self) -> Ending {
        let ran = self.drills.iter().map(|outcome| match outcome.evidence.verdict {
            _ if !outcome.evidence.not_undone.is_empty() => Ending::NotUndone,
            _ if outcome.as_expected => Ending::Pass,
            Verdict::Unknown => Ending::Unknown,
            Verdict::Pass | Verdict::Fail => Ending::Broken,
        });
        let skipped = self.skipped.iter().filter(|one| one.failed).map(|one| one.ending);
        ran.chain(skipped).max().unwrap_or(Ending::Pass)
    }

    /// The report as JSON.
    pub fn json(&self) -> String {
        serde_json::to_string_pretty(self).expect("evidence is plain JSON")
    }

    /// The report as an HTML page: the JSON, and a script that displays it.
    pub fn html(&self) -> String {
        // Escaped, so that no text in the evidence can close the element that contains it.
        let data = serde_json::to_string(self).expect("evidence is plain JSON").replace('<', "\\u003c");
        PAGE.replace("{{evidence}}", &data)
    }

    /// Writes the report to a directory, in all formats.
    ///
    /// # Errors
    /// Fails if a file cannot be written.
    pub fn write(&self, folder: &Path) -> io::Result<()> {
        std::fs::write(folder.join("report.txt"), self.text())?;
        std::fs::write(folder.join("report.json"), self.json())?;
        std::fs::write(folder.join("report.xml"), self.junit())?;
        std::fs::write(folder.join("report.html"), self.html())
    }
}

/// Whether the verdict is the expected one. The negative control must fail because messages were lost: if it was only
/// slow (P7), it proves nothing about the checks.
fn is_as_expected(evidence: &Evidence) -> bool {
    let right = match evidence.drill.as_str() {
        "control-broken" => evidence.verdict == Verdict::Fail && evidence.messages.lost > 0,
        _ => evidence.verdict == Verdict::Pass,
    };
    right && evidence.not_undone.is_empty()
}
