use super::*;

fn of_slack(mut message: Value) -> String {
    message["ts"] = "1".into();
    texts(&open_slack(&json!({DAY: [message]}))).remove(0)
}

fn rich(text: &str, elements: &Value) -> String {
    of_slack(json!({"text": text, "blocks": [{"type": "rich_text", "elements": [{"elements": elements}]}]}))
}

#[test]
fn mrkdwn_reads_as_it_did() {
    for (text, expected) in [
        ("*<@U1|old>* ~in~ <#C1|old> <!here>", "**@ANA** ~~in~~ #GENERAL @here"),
        ("a<@U1>b &lt;@U1&gt; \u{fdd0}c1\u{fdd0}", "a @ANA b <@U1> c1"),
        ("<#G1> <#G1|> <#G1|plans>", "#private-channel #private-channel #plans"),
        ("<a.mov|film> <b|c>", "film (a.mov) <b|c>"),
        ("# of *bugs*", "#\u{a0}of **bugs**"),
        ("&gt;&gt;&gt;1\n2", "> 1\n> 2"),
        ("```ls\npwd\n```", "```\nls\npwd\n```"),
    ] {
        assert_eq!(of_slack(json!({ "text": text })), expected);
    }
}

#[test]
fn code_reads_as_it_was_typed() {
    for (stored, typed) in [
        ("curl <https://a.example/?a=1&amp;b=&amp;lt;>", "curl https://a.example/?a=1&b=&lt;"),
        ("ping <http://db.example|db.example>", "ping db.example"),
        ("git clone <mailto:git@a.example|git@a.example>:b", "git clone git@a.example:b"),
        ("cp <s3://a/b> <tel:5550100|555-0100> <!here>", "cp s3://a/b 555-0100 @here"),
        ("<https://a.example/long|a.example/l…>", "https://a.example/long"),
        ("&lt;<https://a.example>&gt; Vec<a::B>", "<https://a.example> Vec<a::B>"),
    ] {
        for mark in ["`", "```", "\n```\n"] {
            let text = format!("{mark}{stored}{mark} <https://b.example|b>");
            let section = json!({"type": "section", "text": {"type": "mrkdwn", "text": text}});
            for message in [
                json!({"text": text}),
                json!({"attachments": [{"text": text}]}),
                json!({"blocks": [section]}),
            ] {
                assert_eq!(of_slack(message), format!("{mark}{typed}{mark} [b](https://b.example)").trim());
            }
        }
    }
}

#[test]
fn rich_text_reads_as_it_did() {
    let text = |text| json!({"type": "text", "text": text});
    let elements = json!([
        {"type": "user", "user_id": "U2", "style": {"bold": true}}, text(" <@U1> "),
        {"type": "usergroup", "usergroup_id": "S1"}, text(" "), {"type": "channel", "channel_id": "G1"},
        {"type": "emoji", "name": "wave", "skin_tone": 6},
    ]);
    assert_eq!(rich("<!subteam^S1|@devs>", &elements), "**@BIA** <@U1> @devs #private-channel👋🏿");
    assert_eq!(rich("all of it", &json!([text("all"), {"type": "new"}])), "all of it");
    assert_eq!(rich("", &json!([{"type": "text", "text": "a", "style": {"bold": true}}, text("/b")])), "a/b");
}

#[test]
fn a_private_message_shows_elsewhere_only_if_it_was_forwarded() {
    let preview =
        |is_share| json!({"is_msg_unfurl": true, "is_share": is_share, "channel_id": "G1", "text": "b"});
    assert_eq!(
        [false, true].map(|it| of_slack(json!({"text": "a", "attachments": [preview(it)]}))),
        ["a", "a\n\nb"]
    );
    let unlisted = json!({"is_msg_unfurl": true, "channel_id": "D9", "text": "b"});
    assert_eq!(of_slack(json!({"text": "a", "attachments": [unlisted]})), "a");
}

#[test]
fn no_text_is_shortened() {
    for words in [3_000, 20_000] {
        let text = "*é* and so on, ".repeat(words);
        let shown =
            of_slack(json!({"text": format!("a {text}"), "attachments": [{"text": text}, {"title": "é"}]}));
        assert_eq!(shown.matches('é').count(), 2 * words + 1);
    }
}

#[test]
fn secrets_are_removed() {
    for (text, expected) in [
        ("<https://a.example/f?t=xoxe-1-SECRET|f>", "[f](https://a.example/f)"),
        ("https://a.example/f?pub_secret=SECRET&amp;b=1", "https://a.example/f?b=1"),
        ("<https://slack-files.com/T1-F1-SECRET>", "https://slack-files.com/T1-F1"),
        (
            "https://files.slack.com/files-pri/T1-F1/a.png?t=SECRET",
            "https://files.slack.com/files-pri/T1-F1/a.png",
        ),
        ("https://example.org/hooks/abcdefghijklmnopqrstuvwxy1", "https://example.org/hooks/"),
        ("https://example.org/files/f/public?h=SECRET", "https://example.org/files/f/public?h="),
        ("https://hooks.slack.com/services/T1/B1/SECRET", "https://hooks.slack.com/"),
        ("`xoxb-1-SECRET` xo\0xp-SECRET. xoxo-ana", "`…` …. xoxo-ana"),
    ] {
        let export = open_slack(&json!({
            "channels.json": [{"id": "C1", "name": "general", "topic": {"value": text}}],
            DAY: [{"ts": "1", "text": text}, {"ts": "2", "attachments": [{"text": text}], "files": [{"name": text}]}],
            "xoxb-SECRET/1.json": [{}],
        }));
        assert_eq!(texts(&export), [expected; 2]);
        assert!(!format!("{:?}", (&export.contents, &export.notes, messages(&export))).contains("SECRET"));
    }
}

#[test]
fn mattermosts_markdown_reads_as_it_did() {
    let same = "`@ana \\*` a@ana https://a.example/@ana @ana-b ~~general~~ C:\\dir\n```\n@ana &lt;\n```";
    for (text, expected) in [
        (same, same),
        ("_@Ana_, @ana/@bia.b. ~general", "_@ANA_, @ANA/@BIA.B. #GENERAL"),
        (r"a\_b 2 \* 3 &lt; __c__", "a_b 2 * 3 < **c**"),
        (r"\*a\*", "`*`a`*`"),
        (
            "<https://a.example> [*b*](https://b.example \"title\")",
            "https://a.example [*b*](https://b.example)",
        ),
        ("~~~sh\n@ana\n~~~\n+ :wave_dark_skin_tone:", "```sh\n@ana\n```\n- 👋🏿"),
    ] {
        assert_eq!(texts(&open(lines(&json!([post(json!({ "message": text }))])))), [expected]);
    }
}
