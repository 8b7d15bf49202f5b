//! Reaches the overall verdict.

use std::time::Duration;

use papo_kit::Verdict;
use papo_kit::evidence::{Evidence, RateSample};

use crate::papo::Exports;

/// Returns the longest time without any acknowledgement between `from` and `to`, to a tenth of a second.
pub(crate) fn silence(evidence: &Evidence, from: Duration, to: Duration) -> Duration {
    let at = |sample: &RateSample| Duration::from_millis(sample.at_ms);
    let within = evidence.rate.iter().filter(|sample| at(sample) >= from && at(sample) <= to);
    let silent = within.map(|sample| sample.acknowledged == 0).collect::<Vec<_>>();
    let longest = silent.split(|silent| !silent).map(<[bool]>::len).max().unwrap_or(0);
    Duration::from_millis(RateSample::WIDTH_MS * longest as u64)
}

/// Returns the overall verdict, and why it is not pass, in one sentence each.
pub(crate) fn conclude(
    evidence: &Evidence,
    exports: &Exports,
    mut broken: Vec<String>,
    mut doubts: Vec<String>,
) -> (Verdict, Vec<String>) {
    match exports {
        Exports::Equal(_) => {}
        Exports::Differ(why) => broken.push(format!("P3: {why}")),
        Exports::Missing(why) => doubts.push(why.clone()),
    }
    match evidence.verdict {
        Verdict::Pass => {}
        Verdict::Fail => broken.extend(evidence.because.iter().cloned()),
        Verdict::Unknown => doubts.extend(evidence.because.iter().cloned()),
    }
    let verdict = Verdict::of(&broken, &doubts);
    broken.extend(doubts);
    (verdict, broken)
}

/// Returns the numbers in three lines.
pub(crate) fn counts(evidence: &Evidence) -> String {
    let Evidence { messages, files, figures, .. } = evidence;
    format!(
        "messages: {} attempted, {} acknowledged, {} kept, {} lost, {} altered, {} duplicated, {} out of order, {} refused and \
         present, {} unacknowledged and present, {} refused, {} unknown, {} unchecked\nfiles: {files}\n{} requests failed at \
         first; nobody was acknowledged for {} ms at the longest",
        messages.attempted,
        messages.acknowledged,
        messages.kept,
        messages.lost,
        messages.altered,
        messages.duplicated,
        messages.out_of_order,
        messages.refused_present,
        messages.unacknowledged_present,
        messages.refused,
        messages.unknown_outcome,
        messages.unchecked,
        figures.failed_requests,
        figures.silence_ms.unwrap_or(0),
    )
}
