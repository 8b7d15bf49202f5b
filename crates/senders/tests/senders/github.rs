use papo_protocol::Severity;
use papo_senders::{Notice, Reading};
use serde_json::{Value, json};

use crate::reading;

const TIME: &str = "2026-01-01T00:00:00Z";

fn payload(action: &str, field: &str, value: Value) -> Value {
    let mut payload = json!({
        "action": action,
        "repository": { "id": 1, "full_name": "acme/app" },
        "sender": { "login": "bia" },
    });
    payload[field] = value;
    payload
}

fn issue() -> Value {
    json!({
        "number": 7, "title": "Fix it", "html_url": "https://g/7", "user": { "login": "ana" },
        "state": "open", "updated_at": TIME, "merged_at": null,
    })
}

pub(crate) fn pull_request(action: &str) -> Value {
    let mut pull_request = issue();
    pull_request["head"] = json!({ "ref": "fix" });
    pull_request["base"] = json!({ "ref": "main" });
    let mut payload = payload(action, "pull_request", pull_request);
    payload["changes"] = json!({ "title": { "from": "Fix" } });
    payload
}

pub(crate) fn review(id: u32, state: &str) -> Value {
    let mut payload = pull_request("submitted");
    payload["review"] = json!({
        "id": id, "state": state, "body": "Ask\n@ana", "html_url": "https://g/r",
        "user": { "login": "caio" }, "submitted_at": TIME,
    });
    payload
}

pub(crate) fn push(commits: u32) -> Value {
    let commit = |n| json!({ "id": format!("{n}abcdef99"), "message": format!("Step {n}\n\nWhy"), "url": "https://g/c" });
    let mut payload = payload("", "commits", (0..commits).map(commit).collect());
    payload["ref"] = json!("refs/heads/main");
    payload["before"] = json!("a");
    payload["after"] = json!("b");
    payload["repository"]["pushed_at"] = json!(100);
    payload
}

pub(crate) fn release() -> Value {
    let release = json!({ "id": 3, "tag_name": "v1", "name": "First", "html_url": "https://g/v1", "published_at": TIME });
    payload("published", "release", release)
}

pub(crate) fn run(conclusion: &str) -> Value {
    let run = json!({
        "id": 5, "workflow_id": 2, "name": "CI", "display_title": "Fix it", "conclusion": conclusion,
        "head_branch": "main", "head_repository": { "id": 1, "full_name": "acme/app" },
        "html_url": "https://g/run", "run_number": 9, "run_attempt": 1, "created_at": TIME,
    });
    payload("completed", "workflow_run", run)
}

#[track_caller]
fn read(event: &str, payload: &Value) -> Notice {
    crate::notice(Some(event), payload)
}

#[test]
fn the_events_of_a_pull_request_share_a_key_and_are_ordered_within_a_second() {
    let opened = read("pull_request", &pull_request("opened"));
    let reviewed = read("pull_request_review", &review(1, "approved"));
    let closed = read("pull_request", &pull_request("closed"));
    assert_eq!(
        opened.english.message,
        "**Open: Fix it**\n[Pull request #7](https://g/7) · acme/app · by ana · fix → main"
    );
    assert_eq!(closed.english.history, "bia closed this without merging");
    assert!(opened.key == reviewed.key && reviewed.key == closed.key);
    assert!(opened.time == closed.time && opened.step < reviewed.step && reviewed.step < closed.step);
    assert_ne!(reviewed.parts, read("pull_request_review", &review(2, "approved")).parts);
}

#[test]
fn a_review_after_the_merge_keeps_the_state() {
    let mut payload = review(1, "changes_requested");
    payload["pull_request"]["state"] = json!("closed");
    payload["pull_request"]["merged_at"] = json!(TIME);
    payload["review"]["submitted_at"] = json!("2026-01-01T00:00:01Z");
    let notice = read("pull_request_review", &payload);
    assert!(notice.portuguese.message.starts_with("**Mesclado: Fix it**"));
    assert_eq!(notice.english.history, "caio [requested changes](https://g/r)\n> Ask `@ana`");
    assert!(notice.time > read("pull_request", &pull_request("closed")).time);
}

#[test]
fn an_issue_shows_its_state() {
    let notice = read("issues", &payload("closed", "issue", issue()));
    assert_eq!(notice.portuguese.message, "**Fechada: Fix it**\n[Issue #7](https://g/7) · acme/app · de ana");
    assert_eq!(notice.severity, Severity::Info);
}

#[test]
fn only_an_edit_of_the_title_counts() {
    let mut payload = pull_request("edited");
    assert_eq!(read("pull_request", &payload).english.history, "bia changed the title to\n> Fix it");
    payload["changes"] = json!({ "body": { "from": "" } });
    assert_eq!(reading(Some("pull_request"), &payload), Reading::Ignored);
}

#[test]
fn a_push_lists_its_newest_commits() {
    let message = read("push", &push(7)).english.message;
    assert!(
        message
            .starts_with("**Push: main** · acme/app · by bia · 7 commits\n- [6abcdef](https://g/c) Step 6\n")
    );
    assert!(message.ends_with("Step 2\n- and 2 more"));
}

#[test]
fn a_push_says_what_happened_to_the_reference() {
    for (reference, flag, headline) in [
        ("refs/heads/a/b", "forced", "**Forced push: a/b**"),
        ("refs/heads/a", "deleted", "**Branch deleted: a**"),
        ("refs/tags/v1", "created", "**New tag: v1**"),
    ] {
        let mut payload = push(0);
        payload["ref"] = json!(reference);
        payload[flag] = json!(true);
        assert!(read("push", &payload).english.message.starts_with(headline));
    }
}

#[test]
fn an_equal_push_at_another_time_has_another_key() {
    let mut later = push(1);
    later["repository"]["pushed_at"] = json!(200);
    assert_ne!(read("push", &later).key, read("push", &push(1)).key);
}

#[test]
fn a_release_links_to_its_notes() {
    assert_eq!(
        read("release", &release()).english.message,
        "**Release: v1 · First**\n[Release notes](https://g/v1) · acme/app · by bia"
    );
}

#[test]
fn a_second_attempt_resolves_a_failed_run_but_a_fork_does_not() {
    let failed = read("workflow_run", &run("failure"));
    assert_eq!((failed.severity, failed.only_updates), (Severity::Critical, false));
    assert_eq!(failed.english.history, "**Failed: CI** · [Run #9](https://g/run) · Fix it");
    let mut payload = run("success");
    payload["workflow_run"]["run_attempt"] = json!(2);
    let passed = read("workflow_run", &payload);
    assert_eq!((passed.severity, passed.only_updates, &passed.key), (Severity::Resolved, true, &failed.key));
    assert!((passed.time, passed.step) > (failed.time, failed.step));
    payload["workflow_run"]["head_repository"]["id"] = json!(2);
    assert_ne!(read("workflow_run", &payload).key, failed.key);
    payload["workflow_run"]["conclusion"] = json!("failure");
    assert_eq!(read("workflow_run", &payload).severity, Severity::Info, "a stranger wakes nobody");
}

#[test]
fn other_events_are_ignored() {
    for (event, payload) in [
        ("ping", json!({ "zen": "Hi" })),
        ("pull_request", json!({ "action": "labeled" })),
        ("release", json!({ "action": "created" })),
        ("workflow_run", run("cancelled")),
    ] {
        assert_eq!(reading(Some(event), &payload), Reading::Ignored);
    }
}
