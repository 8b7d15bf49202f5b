use papo_markup::OMISSION;
use serde_json::{Value, json};

use crate::{links, read, shown};

fn attachment(attachment: &Value) -> String {
    read(&json!({ "attachments": [attachment] })).text
}

#[test]
fn colours_have_names_or_digits() {
    for (color, expected) in [
        (json!("good"), Some("#2eb886")),
        (json!(" Danger\n"), Some("#d00000")),
        (json!("#D63232"), Some("#d63232")),
        (json!("1ac600"), Some("#1ac600")),
        (json!("#345"), Some("#334455")),
        (json!("ff00"), Some("#00ff00")),
        (json!("#11223380"), Some("#112233")),
        (json!("red;x:url(y)"), None),
        (json!("#ééé"), None),
        (json!(["good"]), None),
    ] {
        let message = read(&json!({ "text": "a", "attachments": [{}, { "color": color }] }));
        assert_eq!(message.color.as_deref(), expected, "{color}");
    }
}

#[test]
fn the_worst_colour_wins() {
    let color = |colors: [&str; 2]| {
        read(&json!({ "attachments": colors.map(|color| json!({ "color": color })) })).color
    };
    let ranks = [
        "good #36a64f #439fe0 #ccc #000 purple",
        "warning #ff0 #ecb22e",
        "orange",
        "danger #e01e5a #a30200 #f88",
    ];
    for pair in ranks.windows(2) {
        for (better, worse) in
            pair[0].split(' ').flat_map(|it| pair[1].split(' ').map(move |worse| (it, worse)))
        {
            assert_eq!(color([better, worse]), color([worse, ""]), "{better} {worse}");
            assert_eq!(color([worse, better]), color([worse, ""]), "{worse} {better}");
        }
    }
    assert_eq!(color(["good", "#ccc"]), color(["good", ""]));
    assert_eq!(
        read(&json!({ "blocks": { "type": "alert", "level": "error", "text": "a" } })).color,
        color(["danger", ""])
    );
}

#[test]
fn an_import_keeps_its_names_and_first_colour_and_gets_no_marks() {
    let first =
        json!({ "color": "good", "text": "@all <!here>", "actions": [{ "type": "button", "text": "Go" }] });
    let shown = papo_slack::history::mattermost(
        json!([first, { "color": "danger", "blocks": [{ "type": "file" }] }]),
    );
    assert_eq!((shown.text.as_str(), shown.color.as_deref()), ("@all @here", Some("#2eb886")));
}

#[test]
fn the_fallback_stands_in_only_for_a_missing_text() {
    assert_eq!(attachment(&json!({ "fallback": "a", "text": "b" })), "b");
    assert_eq!(attachment(&json!({ "fallback": "a", "footer": "b" })), "a\n\nb");
    assert_eq!(read(&json!({ "fallback": "a" })).text, "a");
    assert_eq!(read(&json!({ "text": "a", "blocks": [{ "type": "section", "text": "b" }] })).text, "b");
    assert_eq!(read(&json!({ "text": "a", "blocks": [{ "type": "input" }] })).text, "a\n\n[input]");
}

#[test]
fn odd_types_are_forgiven() {
    let fields = json!([null, 7, { "title": "Load", "value": 1.5 }, { "title": "Up:", "value": false }]);
    let odd = json!({ "title": 404, "title_link": {}, "text": ["x"], "fields": fields, "actions": "y" });
    let message = read(&json!({ "text": 0, "blocks": true, "attachments": odd, "mrkdwn": null }));
    assert_eq!(message.text, "0\n\n**404**\n\nx\n\n**Load:** 1.5\n**Up:** false");
}

#[test]
fn a_title_is_one_bold_line() {
    for (title, link, expected) in [
        ("a\n b ", "", "**a b**"),
        ("*a* b", "https://a.org", "**[`*a*` b](https://a.org)**"),
        ("see <https://a.org|this>", "", "**[see this](https://a.org)**"),
        ("a", "javascript:x", "**a (javascript:x)**"),
        ("", "https://a.org", "**https://a.org**"),
    ] {
        assert_eq!(attachment(&json!({ "title": title, "title_link": link })), expected);
    }
}

#[test]
fn one_part_does_not_change_the_next() {
    let fields = json!([{ "title": "a", "value": "_x `" }, { "title": "b", "value": "y_ `" }]);
    let text = attachment(&json!({ "text": "```\nopen", "fields": fields }));
    assert_eq!(shown(&text), "opena:_x`b:y_`");
}

#[test]
fn blocks_are_flattened() {
    let (plain, mrkdwn) = (
        |text| json!({ "type": "plain_text", "text": text }),
        |text| json!({ "type": "mrkdwn", "text": text }),
    );
    let button = |name, url| json!({ "type": "button", "text": plain(name), "url": url });
    let blocks = json!([
        { "type": "header", "text": plain("Deploy") },
        { "type": "section", "text": mrkdwn("*done*"), "accessory": button("Log", "https://a.org/l") },
        { "type": "section", "fields": [mrkdwn("*Env:*\nprod"), plain("*raw*")] },
        { "type": "divider" },
        { "type": "context", "elements": [{ "type": "image", "image_url": "https://a.org/i" }, mrkdwn("a"), plain("b")] },
        { "type": "actions", "elements": [button("Open", "https://a.org/o"), button("Approve", "")] },
        { "type": "image", "image_url": "https://a.org/g.png", "alt_text": "graph" },
        { "type": "markdown", "text": "*italic*" },
    ]);
    let expected = [
        "**Deploy**",
        "**done**",
        "[Log](https://a.org/l)",
        "**Env:**\nprod",
        "`*raw*`",
        "---",
        "a · b",
        "[Open](https://a.org/o) · [button: Approve]",
        "[graph](https://a.org/g.png)",
        "*italic*",
    ];
    assert_eq!(read(&json!({ "blocks": blocks })).text, expected.join("\n\n"));
}

#[test]
fn rich_text_keeps_its_styles() {
    let text = |text, style: &str| json!({ "type": "text", "text": text, "style": { style: true } });
    let section = |elements| json!({ "type": "rich_text_section", "elements": elements });
    let parts = json!([
        section(json!([
            { "type": "broadcast", "range": "here" }, text(" bold ", "bold"), text("a*b", "code"), text(" in", "none"),
            text("side ", "italic"), { "type": "link", "url": "https://a.org", "text": "link" }, { "type": "emoji", "name": "fire" },
        ])),
        { "type": "rich_text_list", "style": "ordered", "elements": [section(json!([text("a", "strike")])), section(json!([text("b", "none")]))] },
        { "type": "rich_text_quote", "elements": [text("c\nd", "italic")] },
        { "type": "rich_text_preformatted", "elements": [text("*e* &amp;", "none")] },
    ]);
    assert_eq!(
        read(&json!({ "blocks": [{ "type": "rich_text", "elements": parts }] })).text,
        "@here **bold** `a*b` inside [link](https://a.org)🔥\n\n1. ~~a~~\n2. b\n\n> _c_\n> _d_\n\n```\n*e* &amp;\n```"
    );
}

#[test]
fn a_storm_keeps_its_first_and_last_alerts_and_its_colour() {
    let alert = |number| json!({ "title": format!("Alert {number}"), "title_link": "https://a.org/x", "color": "danger" });
    let message = read(&json!({ "attachments": (0..5000).map(alert).collect::<Vec<_>>() }));
    assert!(
        message.text.starts_with("**[Alert 0](")
            && message.text.ends_with("**[Alert 4999](https://a.org/x)**")
            && message.text.contains(&format!(")**\n\n{OMISSION}\n\n**["))
    );
    assert!(links(&message.text).len() > 200);
    assert_eq!(message.color.as_deref(), Some("#d00000"));
}

#[test]
fn tables_arrive_as_tables() {
    let cell = |text| json!({ "type": "raw_text", "text": text });
    let block = json!({ "type": "table", "rows": [[cell("a"), cell("b")], [cell("c|d"), cell("e")]] });
    for payload in
        [json!({ "blocks": [block] }), json!({ "text": "|**a**|b|\n|-|-|\n|`c|d`|<https://a.org|e>|" })]
    {
        let text = read(&payload).text;
        assert!(matches!(crate::nodes(&text)[0], papo_markup::Node::Table { .. }), "{text}");
        assert_eq!(shown(&text), "a|bc|d|e");
    }
}

#[test]
fn the_parts_of_an_attachment_count_at_the_top_of_a_body() {
    let parts = json!({
        "color": "danger", "pretext": "Alert", "author_name": "cron", "title": "Disk", "title_link": "https://a.org", "text": "Full",
        "fields": [{ "title": "Owner", "value": "<@ana>, not @all" }], "footer": "db1", "fallback": "unseen",
    });
    let attached = read(&json!({ "attachments": [parts] }));
    let expected = papo_slack::Message { unfurls_links: true, ..attached.clone() };
    assert_eq!(read(&parts), expected);
    let mut form = form_urlencoded::Serializer::new(String::new());
    for (key, value) in parts.as_object().unwrap() {
        form.append_pair(key, &value.as_str().map_or_else(|| value.to_string(), str::to_owned));
    }
    assert_eq!(papo_slack::Message::read(form.finish().as_bytes()).unwrap(), expected);
    assert_eq!(
        read(&json!({ "color": "good", "fields": parts["fields"], "attachments": [parts] })),
        attached
    );
    assert_eq!(read(&json!({ "fields": [{ "title": "a", "value": 1 }], "fallback": "b" })).text, "**a:** 1");
    assert!(papo_slack::Message::read(br#"{"title": "Disk", "message": "Full"}"#).is_err());
}
