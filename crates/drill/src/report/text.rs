use papo_service::columns;
use papo_verify::Verdict;
use papo_verify::evidence::{Evidence, MomentKind};

use super::{DrillResult, Report};

impl Report {
    /// The report for a terminal: a table of all drills, and the skipped ones.
    pub fn text(&self) -> String {
        let headings = [
            "",
            "DRILL",
            "VERDICT",
            "PAUSE",
            "COORDINATOR",
            "ACKNOWLEDGED",
            "LOST",
            "DUPLICATED",
            "FAILED",
            "FILES",
            "BAD FILES",
        ];
        let rows = self.drills.iter().map(|DrillResult { evidence, as_expected }| {
            let Evidence { figures, messages, files, .. } = evidence;
            [
                if *as_expected { "" } else { "!" }.to_owned(),
                evidence.drill.clone(),
                evidence.verdict.to_string(),
                milliseconds(figures.pause_ms),
                milliseconds(figures.coordinator_ms),
                messages.acknowledged.to_string(),
                messages.lost.to_string(),
                messages.duplicated.to_string(),
                figures.failed_requests.to_string(),
                files.confirmed.to_string(),
                (files.lost + files.altered + files.not_erased).to_string(),
            ]
        });
        let mut text = columns([headings.map(str::to_owned)].into_iter().chain(rows));
        for one in &self.skipped {
            text.push_str(&format!("skipped: {}: {}\n", one.drill, one.because));
        }
        let good = self.drills.iter().filter(|drill| drill.as_expected).count();
        text.push_str(&format!("{good} of {} drills came out as they should.\n", self.drills.len()));
        printable(&text)
    }
}

impl DrillResult {
    /// One drill for a terminal: the verdict, the reasons, and the timeline.
    pub fn text(&self) -> String {
        let Self { evidence, as_expected } = self;
        let comment = match (as_expected, evidence.verdict) {
            (true, Verdict::Fail) => ", as expected",
            (true, _) => "",
            (false, _) => ", which was not expected",
        };
        let verdict = evidence.verdict.to_string().to_uppercase();
        let mut text = format!("{}: {verdict}{comment}\n", evidence.drill);
        for sentence in evidence.because.iter().chain(&evidence.not_undone) {
            text.push_str(&format!("  {sentence}\n"));
        }
        let moments = evidence.timeline.iter().map(|moment| {
            let seconds = (moment.at_ms as f64 - origin(evidence) as f64) / 1000.0;
            [format!("  {seconds:+.3} s"), moment.text.clone()]
        });
        text.push_str(&columns(moments));
        printable(&text)
    }
}

/// Replaces control characters, which a terminal would interpret.
fn printable(text: &str) -> String {
    text.replace(|c: char| c.is_control() && c != '\n', "\u{fffd}")
}

/// The time of the fault. Other times are shown relative to it.
fn origin(evidence: &Evidence) -> u64 {
    let fault = evidence.timeline.iter().find(|moment| moment.what == MomentKind::Fault);
    fault.map_or(0, |fault| fault.at_ms)
}

pub(super) fn milliseconds(figure: Option<u64>) -> String {
    figure.map_or_else(|| "-".to_owned(), |figure| format!("{figure} ms"))
}
