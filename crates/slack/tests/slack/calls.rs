//! Who is called.

use papo_protocol::wire::limits::MESSAGE_BYTES;
use serde_json::{Value, json};

use crate::{links, read, shown};

pub(crate) fn called(markdown: &str) -> String {
    let find = |name: &str| ["all", "channel", "here", "ana"].into_iter().find(|it| *it == name);
    papo_markup::mentions(markdown, find).join(" ")
}

#[track_caller]
fn check(payload: &Value, expected: &str) -> String {
    let text = read(payload).text;
    assert_eq!(called(&text), expected, "{text}");
    assert!(
        text.len() <= MESSAGE_BYTES && !text.contains(|c| ('\u{fdd0}'..='\u{fdef}').contains(&c)),
        "{text}"
    );
    text
}

fn formatted(text: &str) -> Vec<Value> {
    let object = json!({ "type": "mrkdwn", "text": text, "verbatim": true });
    let mut all = vec![
        json!({ "attachments": { "fields": { "title": "a", "value": text } } }),
        json!({ "blocks": { "type": "section", "fields": [object] } }),
        json!({ "blocks": { "type": "context", "elements": [object] } }),
        json!({ "blocks": { "type": "markdown", "text": text } }),
    ];
    all.extend(["text", "pretext", "footer"].map(|key| json!({ "attachments": { key: text } })));
    all.extend(
        [json!(false), json!(0), json!("false")].map(|off| json!({ "text": text, "link_names": off })),
    );
    all
}

fn literal(text: &str) -> Vec<Value> {
    vec![
        json!({ "text": text, "mrkdwn": false }),
        json!({ "attachments": { "title": text, "author_name": text, "fields": { "title": text }, "actions": { "text": text } } }),
        json!({ "blocks": { "type": "header", "text": text } }),
        json!({ "blocks": { "type": "section", "text": { "type": "plain_text", "text": text } } }),
        json!({ "blocks": { "type": "table", "rows": [[{ "type": "raw_text", "text": text }]] } }),
        json!({ "blocks": { "type": "rich_text", "elements": { "elements": { "type": "text", "text": text } } } }),
    ]
}

#[test]
fn a_plain_name_calls_only_from_the_formatted_text() {
    let text = "see @all and ＠ana";
    check(&json!({ "text": text }), "all ana");
    check(&json!({ "markdown_text": text, "link_names": 1, "attachments": { "text": "@here" } }), "all ana");
    assert_eq!(check(&json!({ "text": text, "attachments": { "text": text } }), "all ana"), text);
    check(
        &json!({ "text": text, "blocks": { "type": "section", "text": { "type": "mrkdwn", "text": text } } }),
        "all ana",
    );
    let others = vec![
        json!({ "fallback": text }),
        json!({ "attachments": { "fallback": text } }),
        json!({ "props": { "card": text } }),
        json!({ "text": format!("<https://a.org|fix main.rs {text}> <ssh://a|{text}> <#C1|{text}> &lt;@ana&gt;") }),
    ];
    for payload in [formatted(text), literal(text), others].concat() {
        assert!(shown(&check(&payload, "")).contains("see@alland＠ana"), "{payload}");
    }
}

#[test]
fn brackets_call_from_every_formatted_text() {
    let long = format!(
        "```\nin `main' <!here>{}```\n<!channel> <@ana>",
        format!("{} @all\n", "x".repeat(200)).repeat(200)
    );
    for text in ["*<!channel>* <@U1|ana> @all `<!here>`", "a<!channel><@ana>b", "> <!channel> <@ana>", &long]
    {
        for (payloads, expected) in [(formatted(text), "channel ana"), (literal(text), "")] {
            for payload in payloads {
                check(&payload, expected);
            }
        }
    }
    assert_eq!(check(&json!({ "text": "<!all> a", "blocks": { "text": "b" } }), "all"), "@all\n\nb");
}

#[test]
fn code_and_addresses_stay_exact() {
    let text = "`@all` ana@a.org https://a.org/?q=@all\n```\n@all\n```\n@ana.lima";
    let found = check(&json!({ "attachments": { "text": text } }), "");
    assert_eq!(found, text.replace("@ana.", "\u{2060}@ana."));
    assert_eq!(links(&found), ["mailto:ana@a.org", "https://a.org/?q=@all"]);
}

#[test]
fn shortening_uncovers_no_name() {
    for unit in ["@all ", "-@allx", "`a @all` ", "@all<!here> "] {
        let text = check(
            &json!({ "attachments": { "text": unit.repeat(1600) } }),
            if unit.contains('<') { "here" } else { "" },
        );
        assert!(text.contains(papo_markup::OMISSION));
    }
}

#[test]
fn an_id_in_code_is_a_name_that_calls_nobody() {
    let user = json!({ "type": "user", "user_id": "U1", "style": { "code": true } });
    let parts = [
        json!({ "type": "rich_text_section", "elements": [user] }),
        json!({ "type": "rich_text_preformatted", "elements": [{ "type": "user", "user_id": "U1" }] }),
    ];
    for (payload, expected) in [
        (json!({ "text": "`<@U1> <#C1|x> <!subteam^S1>`" }), "`@ana #ana @ana`"),
        (json!({ "markdown_text": "```\n<@U1> <#else>\n```" }), "```\n@ana <#else>\n```"),
        (json!({ "blocks": [{ "type": "rich_text", "elements": parts }] }), "`@ana`\n\n```\n@ana\n```"),
    ] {
        let mut arguments = payload.as_object().unwrap().clone();
        papo_slack::replace_ids(&mut arguments, &|_| Some("ana".to_owned()));
        assert_eq!(read(&arguments.into()).text, expected);
    }
}
