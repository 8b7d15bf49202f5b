use std::time::Duration;

use papo_verify::Verdict;
use quick_junit::{NonSuccessKind, TestCase, TestCaseStatus, TestSuite};

use super::{DrillResult, Report};

impl Report {
    /// The report as JUnit XML, for CI servers. A broken promise is a failure, an unknown outcome is an error, and a
    /// drill whose needs are not met is skipped.
    pub fn junit(&self) -> String {
        let mut suite = TestSuite::new("drill");
        for drill in &self.drills {
            let mut case = TestCase::new(drill.evidence.drill.as_str(), status(drill));
            case.set_classname("drill").set_time(Duration::from_millis(drill.evidence.duration_ms));
            case.set_system_out(drill.text());
            suite.add_test_case(case);
        }
        for one in &self.skipped {
            let mut status = TestCaseStatus::skipped();
            if one.failed {
                status = TestCaseStatus::non_success(NonSuccessKind::Error);
            }
            status.set_message(one.because.as_str());
            let mut case = TestCase::new(one.drill, status);
            case.set_classname("drill");
            suite.add_test_case(case);
        }
        let mut report = quick_junit::Report::new("papo");
        report.add_test_suite(suite);
        report.to_string().expect("writing XML into memory does not fail")
    }
}

fn status(drill: &DrillResult) -> TestCaseStatus {
    if drill.as_expected {
        return TestCaseStatus::success();
    }
    let kind = match drill.evidence.verdict {
        Verdict::Unknown => NonSuccessKind::Error,
        Verdict::Pass | Verdict::Fail => NonSuccessKind::Failure,
    };
    let mut status = TestCaseStatus::non_success(kind);
    let sentences = drill.evidence.because.iter().chain(&drill.evidence.not_undone).cloned();
    status.set_message(sentences.collect::<Vec<_>>().join("; "));
    status
}
