use papo_client::query::{PresentMessage, SearchHit, SearchPage};
use papo_protocol::FileInfo;
use serde_json::{Value, json};

use super::*;
use crate::output::{OutputFormat, Paint, Text};

fn hit(index: u64, text: &str, highlight: &str) -> SearchHit {
    let (user, timestamp) = ("bia".to_owned(), "1970-01-01T00:00:00.000000Z".to_owned());
    let message =
        PresentMessage { index, user, message: Some(text.to_owned()), timestamp, ..Default::default() };
    SearchHit {
        message,
        channel: Some("obras".to_owned()),
        highlights: vec![highlight.to_owned()],
        ..Default::default()
    }
}

fn found(messages: Vec<SearchHit>, next: Option<u64>) -> Answer {
    Answer::Read(QueryReply::Search(
        SearchPage { messages, more: next.is_some(), next, ..Default::default() }.into(),
    ))
}

/// The text and the `before` of each search so far.
fn searches(harness: &Harness) -> Vec<Value> {
    harness.queries("search").iter().map(|keys| json!([keys["query"], keys["before"]])).collect()
}

#[test]
fn hits_are_marked_continued_and_opened() {
    let mut harness = Harness::in_geral(true);
    harness.enter("/buscar casa de:bia");
    let mut private = SearchHit { channel: None, with: Some("bia".to_owned()), ..hit(30, "", "casa") };
    private.message.files = vec![FileInfo { name: "casa.pdf".to_owned(), ..FileInfo::default() }];
    harness.answer(found(vec![hit(40, "Casa de casamento", "Casa"), private], Some(30)));
    let lines = [
        "^a #obras bia: «Casa» de casamento",
        "^b bia → você: (1 arquivo: /baixar ^b)",
        "      📎 «casa».pdf (0 B)",
        "* para ver um resultado na conversa: /abrir ^a; os mais antigos: /buscar mais",
    ];
    assert_eq!(harness.lines(), lines);

    harness.enter("/search more");
    harness.answer(found(Vec::new(), Some(20)));
    assert_eq!(harness.lines(), [""; 0], "a page that the deadline left empty is not the end");
    harness.answer(found(Vec::new(), None));
    assert_eq!(harness.lines(), ["* não há resultados mais antigos"]);
    harness.enter("/search more");
    assert!(harness.lines()[0].contains("Não há mais resultados"));
    let asked = [Value::Null, json!(30), json!(20)].map(|before| json!(["casa de:bia", before]));
    assert_eq!(searches(&harness), asked);

    harness.enter("/abrir ^a");
    let context = &harness.queries("messages")[0];
    assert_eq!((&context["channel"], &context["around"]), (&json!("obras"), &json!(40)));
}

#[test]
fn hits_have_a_colour_for_people_and_keys_for_programs() {
    let printed = |format| {
        let mut harness = Harness::in_geral(true);
        harness.enter("/search \"more\" 北京");
        assert_eq!(searches(&harness), [json!(["\"more\" 北京", null])]);
        harness.answer(found(vec![hit(40, "**我在北京**\x1b", "北京")], None));
        harness.print(&format).pop().expect("the hits come last")
    };
    let text = Text { paint: Paint::new(true, |_| None), zone: jiff::tz::TimeZone::UTC, terminal: true };
    let shown = printed(OutputFormat::Text(text));
    assert!(shown.contains("\x1b[1m我在\x1b[0m\x1b[1;30;43m北京\x1b[0m␛"), "{shown:?}");
    let event: Value = serde_json::from_str(&printed(OutputFormat::Json)).expect("one object");
    assert_eq!((&event["event"], &event["messages"][0]["highlights"]), (&json!("search"), &json!(["北京"])));
}

#[test]
fn a_mistyped_date_is_explained() {
    let mut harness = Harness::in_geral(false);
    harness.enter("/search Depois:12/31/2026");
    let bad_dates = vec!["Depois:12/31/2026".to_owned()];
    let page = SearchPage { unknown: bad_dates.clone(), bad_dates, ..Default::default() };
    harness.answer(Answer::Read(QueryReply::Search(page.into())));
    assert_eq!(harness.lines(), ["* não há data em Depois:12/31/2026 (escreva-a como 31/12/2026)"]);
}

#[test]
fn an_unknown_name_in_a_filter_is_explained() {
    let mut harness = Harness::in_geral(false);
    harness.enter("/search from:zed");
    let page = SearchPage { unknown: vec!["from:zed".to_owned()], ..Default::default() };
    harness.answer(Answer::Read(QueryReply::Search(page.into())));
    assert_eq!(harness.lines(), ["* não há pessoa nem conversa para from:zed (veja: /pessoas, /canais)"]);
}

#[test]
fn a_filter_of_another_chat_is_named() {
    let mut harness = Harness::in_geral(false);
    harness.enter("/search is:unread");
    let unknown = vec!["is:unread".to_owned()];
    let page = SearchPage { unsupported: unknown.clone(), unknown, ..Default::default() };
    harness.answer(Answer::Read(QueryReply::Search(page.into())));
    assert!(harness.lines()[0].starts_with("* o Papo não tem o filtro is:unread"));
}
