use super::*;

#[test]
fn only_a_team_with_everybody_has_public_channels() {
    let random = "8fj3k2m9x7q1w5e4r6t8y2u3io";
    let teams = json!([{"name": "t"}, {"name": "board", "channels": [{"name": "general", "roles": "channel_admin"}]}]);
    let export = open(lines(&json!([
        {"user": {"username": "boss", "roles": "system_user system_admin", "teams": teams}},
        {"user": {"username": "gone", "delete_at": 5, "teams": null}},
        {"user": {"username": "guest", "roles": "system_guest"}},
        {"user": {"username": "old", "email": "old@localhost"}},
        {"bot": {"username": "new"}},
        post(json!({"message": format!("~general ~{random}")})),
        {"channel": {"team": "board", "name": "general", "type": "O", "deleted_at": 5, "display_name": "Top"}},
        {"channel": {"team": "t", "name": random, "display_name": "人事", "type": "P"}},
    ])));
    assert_eq!(people(&export)[2..], ["boss Admin", "gone Member", "guest Guest", "old Bot", "new Bot"]);
    assert_eq!(
        conversations(&export),
        ["t-general Public [0, 1]", "board-general Private [2]", "人事 Private []"]
    );
    let board = &export.contents.conversations[1];
    assert_eq!((board.key.as_str(), board.owner, board.is_archived), ("board/general", Some(2), true));
    assert_eq!(board.subject.as_deref(), Some("Top"));
    assert_eq!(export.contents.people[0].key, "ana");
    assert_eq!(texts(&export), [format!("#T-GENERAL ~{random}")]);
}

#[test]
fn somebody_without_a_team_closes_no_channel() {
    let export = open(lines(
        &json!([{"user": {"username": "teo"}}, {"user": {"username": "root", "roles": "system_admin"}}]),
    ));
    assert_eq!(conversations(&export), ["general Public [0, 1]"]);
    assert_eq!(
        Vec::from_iter(export.contents.people.iter().map(|it| it.is_teamless)),
        [false, false, true, false]
    );
}

#[test]
fn a_private_conversation_is_its_members() {
    let direct =
        |members| json!({"direct_post": {"channel_members": members, "user": "ana", "create_at": 1}});
    let export = open(lines(&json!([
        {"direct_channel": {"participants": [{"username": "bia.b"}, {"username": "ana"}]}},
        {"direct_channel": {"members": ["ana", "ana"]}}, {"direct_channel": {"members": ["ana"]}},
        direct(json!(["Ana", "bia.b"])), direct(json!(null)), post(json!({"channel": 404, "replies": [{}]})),
        {"plugin": 1},
    ])));
    assert_eq!(conversations(&export)[1..], [" Direct [0, 1]", " Direct [0]", " Direct [0]"]);
    assert_eq!(Vec::from_iter(messages(&export).iter().map(|it| it.conversation)), [1]);
    assert_eq!(["readers", "does not have"].map(|it| count(&export.notes.left_out, it)), [3, 1]);
}

#[test]
fn posts_of_the_same_moment_keep_their_own_replies() {
    let thread = |kind, time| post(json!({"type": kind, "replies": [{"user": "ana", "create_at": time}]}));
    let export = open(lines(&json!([
        thread("system_join_channel", 3000),
        thread("", 2000),
        thread("custom_poll", 5)
    ])));
    let keys = messages(&export)
        .into_iter()
        .map(|it| format!("{} < {}", it.id.key, it.root.map(|it| it.key).unwrap_or_default()));
    let expected = [
        "ana post 0 < ",
        "ana post 1 < ",
        "ana reply 0 < ana post 1",
        "ana reply 0 < ana post 0",
        "ana post 0 < ",
    ];
    assert_eq!(Vec::from_iter(keys), expected);
}

#[test]
fn a_post_brings_all_its_parts() {
    let lines = lines(&json!([
        {"emoji": {"name": "ours", "image": "exported_emoji/1/image"}},
        {"bot": {"username": "ci", "profile_image": "users/1/profile.png"}},
        post(json!({
            "is_pinned": true, "attachments": [{"path": "2020/a.txt"}],
            "reactions": [{"user": "bia.b", "emoji_name": "+1_medium_dark_skin_tone"}],
            "props": {"override_username": "CI", "attachments": [{"color": "#f00", "text": "*by* @ana"}]},
        })),
    ]));
    let export = open(zipped(&files(&json!({
        "x/bulk.json": lines, "x/data/2020/a.txt": "a", "x/exported_emoji/1/image": "b", "x/data/users/1/profile.png": "c",
    }))));
    let (post, contents) = (&messages(&export)[0], &export.contents);
    assert_eq!(
        (post.text.as_str(), post.color.as_deref(), post.is_pinned),
        ("**CI**\n\n*by* @ANA", Some("#ff0000"), true)
    );
    assert_eq!(post.reactions, [(1, "👍🏾".to_owned())]);
    let all =
        [&post.files[0], &contents.emoji[0].picture, contents.people[2].picture.as_ref().expect("a picture")];
    assert_eq!(all.map(|it| content(&export, it)), ["a", "b", "c"]);
}
