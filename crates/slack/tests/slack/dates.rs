use papo_markup::Node;
use papo_slack::{Ids, to_app_mrkdwn, to_rich_text};
use proptest::prelude::*;
use serde_json::{Value, json};

use crate::fuzz::{config, text};
use crate::{links, nodes, read};

const DATE: &str = "<!date^1592222400^{date_num} at {time}|earlier>";
const NO_IDS: Ids<'_> = Ids { user: &|_| None, handle: &|_| None, channel: &|_| None };

fn convert(text: &str) -> String {
    read(&json!({ "text": text })).text
}

fn plain(markdown: &str) -> String {
    papo_markup::parse(markdown, |_| None).iter().map(Node::plain).collect()
}

fn formats(markdown: &str) -> Vec<String> {
    let format = |node| {
        if let Node::Time { timestamp: 1_592_222_400, format, .. } = node { Some(format) } else { None }
    };
    nodes(markdown).into_iter().filter_map(format).collect()
}

fn rich_text(element: &Value) -> Value {
    json!({ "blocks": [{ "type": "rich_text", "elements": [{ "type": "rich_text_section", "elements": [element] }] }] })
}

#[test]
fn a_date_reads_as_its_time_in_utc_and_only_otherwise_as_its_fallback() {
    for (date, expected) in [
        (DATE, "2020-06-15 at 12:00 UTC"),
        ("<!date^1592222400.000200^Due {date_long_pretty}, {time_secs}!|x>", "Due 2020-06-15, 12:00:00 UTC!"),
        ("*<!date^1592222400^{ago}>*", "2020-06-15 12:00 UTC"),
        ("<!date^1592222400^{day_divider_pretty}: {time}>", "2020-06-15 UTC: 12:00 UTC"),
        ("`<!date^1592222400^{time}|x>`", "12:00 UTC"),
        ("<!date^1592222400^{moon}|earlier>", "earlier"),
        ("<!date^1592222400000^{date}|earlier>", "earlier"),
        ("<!date^1592222400^{moon}>", "2020-06-15 12:00:00 UTC"),
        ("<!date^soon^{date}>", "<!date^soon^{date}>"),
    ] {
        assert_eq!(plain(&convert(date)), expected);
    }
}

#[test]
fn a_date_keeps_its_format_wherever_it_stands() {
    let element = json!({ "type": "date", "timestamp": 1_592_222_400, "format": "{date_num} at {time}", "fallback": "x" });
    let section = json!({ "type": "section", "fields": [{ "type": "mrkdwn", "text": format!("_{DATE}_") }] });
    for payload in [
        json!({ "text": DATE, "mrkdwn": false }),
        json!({ "markdown_text": format!("| a | b |\n|-|-|\n| {DATE} | c |") }),
        json!({ "blocks": [section] }),
        json!({ "attachments": [{ "title": DATE, "title_link": "https://a.org" }] }),
        json!({ "attachments": [{ "text": "a", "footer": DATE }] }),
        rich_text(&element),
    ] {
        assert_eq!(formats(&read(&payload).text), ["{date_num} at {time}"], "{payload}");
    }
}

#[test]
fn a_date_can_be_a_link() {
    let element =
        json!({ "type": "date", "timestamp": 1_592_222_400, "format": "{date}", "url": "https://a.org" });
    let imported = papo_slack::history::slack(rich_text(&element), &mut |_, _, _| String::new()).text;
    for markdown in
        [convert("<!date^1592222400^{date}^https://a.org|x>"), read(&rich_text(&element)).text, imported]
    {
        assert_eq!([formats(&markdown), links(&markdown)], [["{date}"], ["https://a.org"]]);
    }
}

#[test]
fn a_bot_gets_a_date_back() {
    let markdown = convert("<!date^1592222400^{time}|x>");
    assert_eq!(to_app_mrkdwn(&markdown, NO_IDS), "<!date^1592222400^{time}|12:00 UTC>");
    let element = &to_rich_text(&markdown, NO_IDS).unwrap()["elements"][0]["elements"][0];
    assert_eq!(
        *element,
        json!({ "type": "date", "timestamp": 1_592_222_400, "format": "{time}", "fallback": "12:00 UTC" })
    );
}

#[test]
fn a_long_text_is_not_cut_inside_a_time() {
    for padding in (0..50).step_by(7) {
        let text = convert(&format!("{} {}", "q".repeat(padding), format!("{DATE} ").repeat(300)));
        assert!(!plain(&text).contains(['<', '>']));
    }
}

proptest! {
    #![proptest_config(config(300))]

    #[test]
    fn any_format_is_shown_without_its_tokens(format in text(&["{date_short}¦{time}¦{ago}¦ ¦é¦*¦_¦`¦:¦.¦/¦(¦)¦[¦]¦~¦-"])) {
        let shown = plain(&convert(&format!("<!date^1592222400^{format}|x>")));
        prop_assert!(!shown.contains(['{', '<']), "{shown}");
    }
}
