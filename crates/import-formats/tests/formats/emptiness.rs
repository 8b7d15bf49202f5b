//! Why a conversation has no messages.

use papo_import_formats::Emptiness::*;

use super::*;

#[test]
fn an_empty_conversation_of_slack_has_its_cause() {
    let day = json!([{"ts": "1", "text": "a"}]);
    for (changes, cause, warning) in [
        (json!({}), NoFolder, None),
        (json!({"FC:F1:Plan/2020-01-01.json": day, "integration_logs.json": day}), NoFolder, None),
        (json!({DAY: []}), NoRecords, None),
        (json!({DAY: [{"ts": "1", "subtype": "channel_join"}]}), OnlyNotices, None),
        (json!({DAY: ""}), Unreadable, None),
        (json!({DAY: [7]}), Unreadable, None),
        (json!({DAY: [{"text": "a"}, {"ts": "1", "subtype": "channel_join"}]}), Unreadable, None),
        (json!({"general/2020-01-01.json.txt": day}), OtherFiles, None),
        (json!({"general (1)/2020-01-01.json": day}), StrayFolder, Some("no listed conversation")),
        (json!({"2020-01-01.json": day}), StrayFolder, Some("in no conversation's folder")),
        (json!({"dms.json": [{"id": "D1"}], "D1/1.json": day}), StrayFolder, Some("no members")),
        (json!({"groups.json": [{"id": "G1", "name": "general"}], DAY: day}), SharedFolder, Some("several")),
    ] {
        let export = open_slack(&changes);
        assert_eq!(
            (export.contents.messages, export.contents.conversations[0].emptiness),
            (0, cause),
            "{changes}"
        );
        assert_eq!(
            count(&export.notes.warnings, warning.unwrap_or("")),
            u64::from(warning.is_some()),
            "{changes}"
        );
    }
}

#[test]
fn an_empty_conversation_of_mattermost_has_its_cause() {
    for (record, cause, warnings) in [
        (json!({}), NoPosts, 0),
        (post(json!({"delete_at": 5})), OnlyNotices, 0),
        (post(json!({"create_at": null})), Unreadable, 0),
        (post(json!({"channel": "other"})), StrayPosts, 1),
        (json!({"post": 7}), StrayPosts, 0),
    ] {
        let export = open(lines(&json!([record])));
        assert_eq!(export.contents.conversations[0].emptiness, cause, "{record}");
        assert_eq!(count(&export.notes.warnings, "does not list"), warnings, "{record}");
    }
}
