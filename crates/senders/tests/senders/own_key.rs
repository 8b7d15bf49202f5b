//! Messages to which their sender has given a key.

use papo_protocol::Severity;
use papo_senders::{FormatError, OwnKey};

const BACKUP: OwnKey<'_> =
    OwnKey { key: "backup", state: "", time: "", text: "Running", color: None, delivery: "1" };

#[test]
fn a_state_is_one_of_four_words() {
    let severity = |state| OwnKey { state, ..BACKUP }.notice().map(|notice| notice.severity);
    let expected = [Severity::Info, Severity::Warning, Severity::Critical, Severity::Resolved].map(Ok);
    assert_eq!(["", "warning", "FIRING", "resolved"].map(severity), expected);
    assert_eq!(severity("red"), Err(FormatError::State));
}

#[test]
fn a_time_has_a_zone_or_counts_seconds() {
    let time = |time| OwnKey { time, ..BACKUP }.notice().map(|notice| notice.time);
    for written in ["2027-01-04T09:00:00.5-03:00", "1799064000.5"] {
        assert_eq!(time(written), Ok(Some(1_799_064_000_500_000)), "{written}");
    }
    assert_eq!(time("1799064000"), Ok(Some(1_799_064_000_000_000)));
    for wrong in ["2027-01-04T09:00:00", "1799064000500", "now"] {
        assert_eq!(time(wrong), Err(FormatError::Time), "{wrong}");
    }
}
