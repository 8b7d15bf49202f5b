use papo_protocol::Severity;
use papo_senders::Notice;
use serde_json::{Value, json};

use crate::links;

const MINUTE: i64 = 60_000_000;

pub(crate) fn firing(host: &str, minute: u32) -> Value {
    json!({
        "status": "firing",
        "labels": { "alertname": "DiskFull", "env": "prod", "host": host, "severity": "warning" },
        "annotations": { "summary": format!("{host} is full") },
        "startsAt": format!("1970-01-01T00:{minute:02}:00Z"),
        "endsAt": "0001-01-01T00:00:00Z",
        "fingerprint": host,
    })
}

fn resolved(host: &str, start: u32, end: u32) -> Value {
    let mut alert = firing(host, start);
    alert["status"] = json!("resolved");
    alert["endsAt"] = json!(format!("1970-01-01T00:{end:02}:00Z"));
    alert
}

pub(crate) fn group(alerts: &[Value]) -> Value {
    let is_firing = alerts.iter().any(|alert| alert["status"] == "firing");
    json!({
        "groupKey": "{}:{alertname=\"DiskFull\"}",
        "receiver": "papo",
        "status": if is_firing { "firing" } else { "resolved" },
        "groupLabels": { "alertname": "DiskFull", "env": "prod" },
        "alerts": alerts,
    })
}

fn read(alerts: &[Value]) -> Notice {
    crate::notice(None, &group(alerts))
}

fn read_with(alerts: &[Value], field: &str, value: Value) -> Notice {
    let mut payload = group(alerts);
    payload[field] = value;
    crate::notice(None, &payload)
}

#[test]
fn a_group_lists_its_firing_alerts_newest_first() {
    let notice = read(&[firing("db1", 1), firing("db2", 5), resolved("db3", 1, 4)]);
    assert_eq!(
        notice.english.message,
        "**Firing: DiskFull** · warning · 2 alerts · env=prod\n- db2 is full · host=db2\n- db1 is full · host=db1"
    );
    assert_eq!(
        notice.portuguese.history,
        "**Disparado: DiskFull** · aviso · 2 alertas\n- Mais recente: db2 is full · host=db2\n- Resolvido: db3 is full · host=db3"
    );
    assert_eq!((notice.severity, notice.time, notice.step), (Severity::Warning, Some(5 * MINUTE), 4));
    assert_eq!(notice.parts.iter().map(|part| part.is_over).collect::<Vec<_>>(), [false, false, true]);
}

#[test]
fn a_resolved_group_is_short_and_has_the_time_of_its_end() {
    let notice = read(&[resolved("db1", 1, 9), resolved("db2", 5, 7)]);
    assert_eq!(notice.english.message, "**Resolved: DiskFull** · 2 alerts · env=prod");
    assert_eq!((notice.severity, notice.time), (Severity::Resolved, Some(9 * MINUTE)));
}

#[test]
fn a_shared_summary_is_shown_once() {
    let mut alerts = [firing("db1", 1), firing("db2", 1)];
    alerts.iter_mut().for_each(|alert| alert["annotations"] = json!({ "description": "No space" }));
    assert!(read(&alerts).english.message.ends_with("env=prod\nNo space\n- host=db1\n- host=db2"));
}

#[test]
fn a_part_is_one_firing_of_an_alert() {
    let id = |alert: Value| read(&[alert]).parts.remove(0).id;
    assert_eq!(id(firing("db1", 1)), id(resolved("db1", 1, 2)));
    assert_ne!(id(firing("db1", 1)), id(firing("db1", 3)));
    let without_fingerprint = |host| {
        let mut alert = firing(host, 1);
        alert["fingerprint"] = json!("");
        id(alert)
    };
    assert_ne!(without_fingerprint("db1"), without_fingerprint("db2"));
}

#[test]
fn the_worst_firing_alert_sets_the_level() {
    let with_severity = |mut alert: Value, severity| {
        alert["labels"] = severity;
        alert
    };
    for (labels, severity) in [
        (json!({ "severity": "none" }), Severity::Info),
        (json!({ "severity": "Warning" }), Severity::Warning),
        (json!({ "severity": "page" }), Severity::Critical),
        (json!({}), Severity::Critical),
    ] {
        let alerts = [
            with_severity(firing("a", 1), json!({ "severity": "info" })),
            with_severity(firing("b", 1), labels),
            with_severity(resolved("c", 1, 2), json!({ "severity": "critical" })),
        ];
        assert_eq!(read(&alerts).severity, severity);
    }
}

#[test]
fn replicas_share_a_key_but_receivers_and_organizations_do_not() {
    let key = |field, value| read_with(&[firing("db1", 1)], field, value).key;
    let first = key("externalURL", json!("http://am-0"));
    assert_eq!(first, key("externalURL", json!("http://am-1")));
    assert_ne!(first, key("receiver", json!("staging")));
    assert_ne!(first, key("groupKey", json!("other")));
    assert_ne!(key("orgId", json!(1)), key("orgId", json!(2)));
}

#[test]
fn truncated_alerts_are_counted() {
    let alerts: Vec<_> = (0..12).map(|number| firing(&format!("db{number}"), 1)).collect();
    let notice = read_with(&alerts, "truncatedAlerts", json!(30));
    assert!(
        notice.english.message.contains("42 alerts") && notice.english.message.ends_with("- and 32 more")
    );
    assert_eq!((notice.parts.len(), notice.step), (12, 42));
    let notice = read_with(&[resolved("db1", 1, 2)], "truncatedAlerts", json!(3));
    assert!(notice.english.message.ends_with("left out 3 of the alerts, which may still be firing."));
}

#[test]
fn alertmanager_gets_a_link_that_silences_the_group() {
    let notice = read_with(&[firing("db1", 1), firing("db2", 1)], "externalURL", json!("http://am/"));
    let filter = "%7Balertname%3D%22DiskFull%22%2Cenv%3D%22prod%22%2Cseverity%3D%22warning%22%7D";
    assert_eq!(links(&notice.english.message), [format!("http://am/#/silences/new?filter={filter}")]);
}

#[test]
fn grafana_brings_its_links_and_only_http_is_linked() {
    let mut alert = firing("db1", 1);
    alert["generatorURL"] = json!("mailto:a@b.org?://");
    alert["annotations"]["runbook_url"] = json!("https://g/runbook");
    alert["dashboardURL"] = json!("https://g/dashboard");
    alert["panelURL"] = json!("https://g/panel");
    alert["silenceURL"] = json!("https://g/silence");
    let links_of = |alerts: &[Value]| links(&read_with(alerts, "orgId", json!(1)).english.message);
    assert_eq!(links_of(&[alert.clone()]), ["https://g/runbook", "https://g/panel", "https://g/silence"]);
    assert_eq!(links_of(&[alert.clone(), alert]), ["https://g/runbook", "https://g/panel"]);
}
