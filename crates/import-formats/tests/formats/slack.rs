use super::*;

#[test]
fn everybody_gets_a_role_or_a_placeholder() {
    let export = open_slack(&json!({
        "users.json": [
            {"id": "U1", "name": "ana", "team_id": "T1", "is_primary_owner": true},
            {"id": "U2", "name": "bia", "is_restricted": true, "deleted": true},
            {"id": "U3", "name": "ci", "team_id": "T2", "is_bot": true, "profile": {"bot_id": "B3"}},
            {"id": "U4", "name": "partner", "team_id": "T2", "is_admin": true},
        ],
        DAY: [
            {"ts": "1", "bot_id": "B3", "username": "Deploy", "text": "<@U5>"},
            {"ts": "2", "user": "U5", "user_profile": {"name": "eva"}, "text": "hi"},
            {"ts": "3", "bot_id": "B6", "text": "ok"},
            {"ts": "4", "subtype": "bot_add", "text": "added <https://a.example/services/B6|ci>"},
        ],
    }));
    assert_eq!(
        people(&export),
        ["ana Admin", "bia Guest", "ci Bot", "partner Outsider", "eva Outsider", "ci Bot"]
    );
    assert_eq!(export.contents.team, "T1");
    assert!(export.contents.people[1].is_deactivated && !export.contents.people[4].is_listed);
    assert_eq!(Vec::from_iter(messages(&export).iter().map(|it| it.author)), [2, 4, 5]);
    assert_eq!(texts(&export), ["@EVA", "hi", "ok"]);
    assert_eq!(export.contents.people[2].display_name.as_deref(), Some("Deploy"));
}

#[test]
fn a_bot_with_several_names_shows_each() {
    let message = |ts, name| json!({"ts": ts, "bot_id": "B1", "username": name, "text": "a"});
    assert_eq!(
        texts(&open_slack(&json!({DAY: [message(1, "Build"), message(2, "Deploy")]}))),
        ["a", "**Deploy**\n\na"]
    );
}

#[test]
fn an_audience_is_never_guessed() {
    let day = json!([{"ts": "1", "text": "a"}]);
    let export = open_slack(&json!({
        "channels.json": [
            {"id": "C1", "name": "layoffs", "topic": {"value": "<@U1> &amp;\n<#G1>"}, "purpose": {"value": "b"}},
            {"id": "C2", "name": "hidden", "is_private": true, "members": ["U2", "U2"]},
        ],
        "dms.json": [{"id": "D1", "members": ["U1", "U2"]}, {"id": "D2", "members": null}],
        "mpims.json": [{"id": "G2", "name": "mpdm", "members": ["U1", "U2", "U9"]}],
        "D1/1.json": day, "mpdm/1.json": day, "D2/1.json": day, "unlisted/1.json": day, "layoffs/1.json": day,
    }));
    let expected = [
        "layoffs Public []",
        "hidden Private [1]",
        " Direct [0, 1]",
        "layoffs Private [0]",
        " Direct [0, 1, 2]",
    ];
    assert_eq!(conversations(&export), expected);
    assert_eq!(export.contents.conversations[0].subject.as_deref(), Some("@ana & #private-channel · b"));
    assert_eq!(Vec::from_iter(messages(&export).iter().map(|it| it.conversation)), [2, 4]);
    assert_eq!(count(&export.notes.left_out, "readers"), 3);
}

#[test]
fn a_workspace_of_a_grid_keeps_its_channels_to_itself() {
    let (ana, bia) = (json!({"id": "W1", "team_id": "T1"}), json!({"id": "W2", "team_id": "T2"}));
    let export = open(zipped(&files(&json!({
        "org_users.json": [ana, bia, {"id": "W3"}], "channels.json": [{"id": "C0", "name": "shared"}],
        "teams/a/users.json": [ana, bia], "teams/a/channels.json": [{"id": "C1", "name": "x"}],
        "teams/b/users.json": [bia], "teams/b/channels.json": [{"id": "C2", "name": "x", "members": ["W2"]}],
        "teams/b/x/1.json": [{"ts": "1", "user": "W2"}],
    }))));
    assert_eq!(people(&export), ["W1 Member", "W2 Member", "W3 Member"]);
    assert_eq!(conversations(&export), ["shared Private []", "x Public []", "x Private [1]"]);
    assert_eq!(messages(&export)[0].conversation, 2);
    let teams =
        export.contents.teams.iter().map(|it| format!("{} {:?} {:?}", it.name, it.channels, it.outsiders));
    assert_eq!(Vec::from_iter(teams), ["shared-channels [0] [0]", "a [] []", "b [2] [0]"]);
    assert_eq!(Vec::from_iter(export.contents.people.iter().map(|it| it.is_teamless)), [false, false, true]);
}

#[test]
fn threads_reactions_and_pins_arrive_once() {
    let reactions =
        json!([{"name": "clap::skin-tone-2", "users": ["U1", "U1"]}, {"name": "ours", "users": ["U2"]}]);
    let export = open_slack(&json!({
        "channels.json": [{"id": "C1", "name": "general", "pins": [{"id": "9.000001"}]}],
        "general/1.json": [
            {"ts": "10.5", "thread_ts": "9.000001", "subtype": "thread_broadcast", "pinned_to": ["C1"]},
            {"ts": "9.000001"},
        ],
        "general/2.json": [{"ts": "9.000001", "thread_ts": "9.000001", "reactions": reactions}],
    }));
    let [root, reply] = &messages(&export)[..] else { panic!("two messages") };
    assert_eq!((root.id.key.as_str(), &root.root, reply.root.as_ref()), ("9.000001", &None, Some(&root.id)));
    assert_eq!(root.reactions, [(0, "👏🏻".to_owned()), (1, ":ours:".to_owned())]);
    assert!(root.is_pinned && reply.is_pinned && reply.also_to_channel);
    assert_eq!(count(&export.notes.left_out, "copies"), 1);
}

#[test]
fn odd_records_are_repaired_or_counted() {
    let day = r#"[7, {"ts": oops}, {"text": "a"}, {"ts": "99999999999"}, {"ts": "-1"},
        {"ts": "1", "subtype": "channel_join"}, {"ts": "1", "subtype": "message_deleted"},
        {"ts": 2.5, "text": 404, "user": {}, "reactions": 1}, {"ts": "3", "text": "\ud83d\ud83d\ude00\u0000\\ud83d"},
        {"ts": "4", "subtype": "new", "text": "],\"", "thread_ts": "5"}, {"ts": "5"}, {"ts": "6", "te"#;
    let export = open_slack(&json!({DAY: day, "canvases.json": [{}]}));
    assert_eq!(texts(&export), ["404", "\u{fffd}😀\\ud83d", "],\"", "…"]);
    let cases = ["JSON object", "valid time", "notices", "deleted", "reactions", "cut short", "canvases"];
    assert_eq!(cases.map(|it| count(&export.notes.left_out, it)), [2, 3, 1, 1, 1, 1, 1]);
}

#[test]
fn files_are_packed_linked_or_missing() {
    let link = "https://files.example/a?t=xoxe-1";
    let export = open_slack(&json!({
        "users.json": [{"id": "U1"}, {"id": "U2", "profile": {"image_512": "https://secure.gravatar.com/a"}}],
        "__uploads/F1/users.json": "one", "general/attachments/F2-a-b.json": "two", "__avatars/U1/a.png": "face",
        DAY: [
            {"ts": "1", "file": {"id": "F1"}, "files": [
                {"id": "F1"}, {"id": "F2"}, {"id": "F3", "url_private": link}, {"id": "F4", "mode": "tombstone"},
                {"id": "F5", "is_external": true, "title": "Plan", "url_private": "https://docs.example/p"},
            ]},
            {"ts": "2", "subtype": "file_comment", "file": {"id": "F1"}, "comment": {"user": "U2", "comment": "nice"}},
        ],
    }));
    let [upload, comment] = &messages(&export)[..] else { panic!("two messages") };
    let all = upload.files.iter().chain(export.contents.people.iter().flat_map(|it| &it.picture));
    assert_eq!(
        Vec::from_iter(all.map(|it| content(&export, it))),
        ["one", "two", link, "deleted in Slack", "face"]
    );
    assert_eq!(upload.text, "[Plan](https://docs.example/p)");
    assert_eq!((comment.author, comment.text.as_str(), comment.files.len()), (1, "nice", 0));
}
