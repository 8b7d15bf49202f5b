//! Tests that reports are safe whatever text they contain, and that the worst drill decides the exit status.

use papo_drill::report::Report;
use papo_drill::stop::{Ending, Stop};
use papo_verify::Verdict;
use papo_verify::evidence::{
    Evidence, Figures, FileCounts, MessageCounts, Moment, MomentKind, RateSample, SCHEMA,
};
use serde_json::Value;

const HOSTILE: &str = "</script><script>alert(1)</script>\u{1b}[2J";

fn evidence(drill: &str, verdict: Verdict, lost: u64) -> Evidence {
    Evidence {
        schema: SCHEMA,
        drill: drill.to_owned(),
        seed: 7,
        started: "2026-12-18T16:00:00.000Z".to_owned(),
        duration_ms: 900,
        verdict,
        because: vec![HOSTILE.to_owned()],
        timeline: vec![Moment { at_ms: 300, what: MomentKind::Fault, text: HOSTILE.to_owned() }],
        rate: vec![RateSample { at_ms: 0, acknowledged: 10, failed: 0 }],
        messages: MessageCounts { lost, ..MessageCounts::default() },
        files: FileCounts::default(),
        figures: Figures::default(),
        broken: Vec::new(),
        not_undone: Vec::new(),
    }
}

fn report(outcomes: impl IntoIterator<Item = Result<Evidence, Stop>>) -> Report {
    let mut report = Report::new();
    for outcome in outcomes {
        report.add("freeze", outcome, false);
    }
    report
}

/// The end-to-end test checks that real reports match `crates/drill/evidence.schema.json`.
#[test]
fn the_json_says_which_drills_were_skipped_and_why() {
    let json = report([Err(Stop::Needs("hooks".to_owned()))]).json();
    let json: Value = serde_json::from_str(&json).expect("JSON");
    assert_eq!(json["skipped"][0]["because"], "it needs hooks");
}

#[test]
fn the_table_counts_files() {
    let files =
        FileCounts { confirmed: 40, kept: 34, lost: 1, altered: 2, not_erased: 3, ..FileCounts::default() };
    let text = report([Ok(Evidence { files, ..evidence("freeze", Verdict::Fail, 0) })]).text();
    let row = text.lines().find(|line| line.contains("freeze")).expect("a row");
    assert!(row.split_whitespace().collect::<Vec<_>>().ends_with(&["40", "6"]), "{text}");
}

#[test]
fn text_in_reports_is_escaped() {
    let report = report([Ok(evidence("freeze", Verdict::Pass, 0))]);
    let page = report.html();
    assert_eq!(page.matches("</script>").count(), 2, "the page's own");
    assert!(
        !page.contains("http://")
            || page.matches("http://").count() == page.matches("http://www.w3.org/2000/svg").count()
    );
    assert!(!report.text().contains('\u{1b}') && !report.drills[0].text().contains('\u{1b}'));
    assert!(report.junit().contains("&lt;/script&gt;"));
}

#[test]
fn the_worst_drill_decides_and_unrequested_drills_may_be_skipped() {
    let passed = || Ok(evidence("freeze", Verdict::Pass, 0));
    let ends = |outcomes: Vec<Result<Evidence, Stop>>| report(outcomes).ending();
    assert_eq!(ends(vec![passed(), Err(Stop::Needs("hooks".to_owned()))]), Ending::Pass);
    assert_eq!(ends(vec![passed(), Err(Stop::NotHealthy("no majority".to_owned()))]), Ending::NotHealthy);
    assert_eq!(ends(vec![Ok(evidence("freeze", Verdict::Fail, 1)), passed()]), Ending::Broken);
    let mut asked_for = Report::new();
    asked_for.add("freeze", Err(Stop::Needs("hooks".to_owned())), true);
    assert_eq!(asked_for.ending(), Ending::Refused);
}

#[test]
fn the_negative_control_has_to_lose_messages() {
    let ends = |verdict, lost| report([Ok(evidence("control-broken", verdict, lost))]).ending();
    assert_eq!(ends(Verdict::Fail, 3), Ending::Pass);
    assert_eq!(ends(Verdict::Fail, 0), Ending::Broken, "it was only slow");
    assert_eq!(ends(Verdict::Pass, 0), Ending::Broken);
}
