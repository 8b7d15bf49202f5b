//! Slack's user groups.

use serde_json::json;

use super::chat::{Chat, each};
use super::export::{Workspace, ids, zip};

#[test]
fn a_user_group_becomes_a_handle_whose_people_a_program_can_replace() {
    let (chat, mut slack) = (Chat::start(), Workspace::of(&["ana", "bia", "caio"]));
    slack.person("caio")["is_restricted"] = true.into();
    let groups = vec![
        json!({"id": "S1", "handle": "oncall", "name": "On call", "date_delete": 0, "users": ids(&["bia", "caio", "nobody"])}),
        json!({"id": "S2", "handle": "geral", "users": ids(&["ana"])}),
        json!({"id": "S3", "handle": "ana", "users": ids(&["ana"])}),
        json!({"id": "S4", "handle": "former", "date_delete": 1_700_000_000, "users": ids(&["ana"])}),
    ];
    let with_list =
        zip(slack.entries().chain([("usergroups.json".to_owned(), json!(groups).to_string().into())]));
    chat.unchanged_by(|| chat.import(&with_list, &["--check"])).adds(&[("user groups", 2)]);
    chat.import(slack.zip(), &[]).notes("Left out", "user groups", "token");
    *chat.slack.user_groups.lock().expect("nobody panics") = groups;
    chat.import_with_token(slack.zip(), &[])
        .adds(&[("user groups", 2)])
        .notes("Changed", "user groups", "@geral → #geral-group")
        .notes("Left out", "guests", "caio in @oncall")
        .notes("Left out", "taken here", "ana");
    let ana = chat.claim("ana");
    assert_eq!(each(&ana.get("handles", "handles"), "handle"), ["oncall", "geral"]);
    let about = ana.at("oncall", "about");
    assert_eq!(json!([about["users"], about["subject"]]), json!([["bia"], "On call"]));

    chat.operate("role ana admin");
    ana.must("group_member", &json!({"channel": "oncall", "user": "bia", "remove": true}));
    assert_eq!(ana.at("oncall", "about")["users"], json!([]));
    chat.unchanged_by(|| chat.import(&with_list, &[]));
    let restored = chat.restored();
    restored.unchanged_by(|| restored.import(&with_list, &[]));
}
