use papo_client::operation::{DeleteMessage, EditMessage, Extensions, React};
use papo_client::query::{ChannelEvent, MessagePage, PresentMessage};
use serde_json::{Value, json};

use super::*;
use crate::output::OutputFormat;

const TIME: &str = "1970-01-01T00:00:00.000000Z";

fn present(index: u64, user: &str, text: &str) -> PresentMessage {
    let (user, message, timestamp) = (user.to_owned(), Some(text.to_owned()), TIME.to_owned());
    PresentMessage { index, user, message, timestamp, link: format!("link-{index}"), ..Default::default() }
}

fn geral(messages: Vec<PresentMessage>) -> MessagePage {
    MessagePage { channel: Some("geral".to_owned()), messages, ..MessagePage::default() }
}

fn reply(page: MessagePage) -> Answer {
    Answer::Read(QueryReply::Messages(page.into()))
}

fn edit(target: u64, text: &str) -> EditMessage {
    EditMessage { channel: Some("geral".into()), ..EditMessage::new(target, text.into()) }
}

#[test]
fn people_see_labels_and_scripts_see_the_lines_of_earlier_releases() {
    let lines = |interactive| {
        let mut harness = Harness::in_geral(interactive);
        harness.say(20, "bia", "geral", "almoço?");
        let extensions = Extensions::reply(20);
        harness.deliver(
            21,
            "caio",
            SendToChannel { channel: "geral".into(), message: "sim".into(), extensions },
        );
        harness.deliver(22, "bia", edit(20, "jantar?"));
        harness.deliver(23, "caio", React { channel: Some("geral".into()), ..React::new(20, "👍", false) });
        harness.deliver(
            24,
            "caio",
            DeleteMessage { channel: Some("geral".into()), ..DeleteMessage::new(21) },
        );
        harness.lines()
    };
    let people = [
        "^a #geral bia: almoço?",
        "^b #geral caio ↳ ^a: sim",
        "* #geral: bia editou ^a: jantar?",
        "* #geral: caio reagiu com 👍 a ^a “jantar?”",
        "* #geral: caio apagou uma mensagem (^b)",
    ];
    assert_eq!(lines(true), people);
    let scripts = [
        "#geral bia: almoço?",
        "#geral caio: sim",
        "* #geral: bia editou ^20: jantar?",
        "* #geral: caio reagiu com 👍 a ^20 “jantar?”",
        "* #geral: caio apagou uma mensagem",
    ];
    assert_eq!(lines(false), scripts);
}

#[test]
fn a_reply_to_a_private_message_stays_private() {
    let mut harness = Harness::in_geral(true);
    harness.deliver(20, "bia", SendMessage::new("ana".into(), "um segredo".into()));
    harness.enter("/reply ^a outro");
    let reply = SendMessage { dst: "bia".into(), message: "outro".into(), extensions: Extensions::reply(20) };
    assert_eq!(harness.last().1, reply.into());
}

#[test]
fn an_edit_without_a_name_changes_the_message_that_was_sent_last() {
    let mut harness = Harness::in_geral(true);
    harness.say(5, "ana", "geral", "em público");
    harness.enter("/msg bia segerdo");
    assert_eq!(harness.controller.correction(), None, "it is not stored yet");
    harness.succeed();
    assert_eq!(harness.controller.correction().as_deref(), Some("/editar ^b segerdo"));
    harness.enter("/ajuda");
    assert_eq!(harness.controller.correction(), None, "Up repeats the command");
    harness.enter("/edit segredo");
    let edit = EditMessage { dst: Some("bia".into()), ..EditMessage::new(9, "segredo".into()) };
    assert_eq!(harness.last().1, edit.into());
}

#[test]
fn a_message_of_an_earlier_run_is_looked_up_and_drafted_without_control_characters() {
    let mut harness = Harness::in_geral(true);
    harness.enter("/edit");
    harness.answer(reply(geral(vec![
        present(3, "ana", "um"),
        present(4, "ana", "do\u{1b}is"),
        present(5, "bia", "três"),
    ])));
    assert_eq!(harness.controller.draft().as_deref(), Some("/editar ^a dois"));
    harness.enter("/editar ^a 2");
    assert_eq!(harness.last().1, edit(4, "2").into());
}

#[test]
fn a_script_names_a_message_by_its_index() {
    let mut harness = Harness::in_geral(false);
    harness.enter("/react ^77 :+1:");
    assert_eq!(harness.last().1, React::new(77, "👍", false).into());
    harness.succeed();
    harness.enter("/link ^77");
    harness.answer(reply(geral(vec![present(77, "bia", "oi"), present(78, "bia", "tchau")])));
    assert_eq!(harness.lines().last().map(String::as_str), Some("link-77"));
    assert!(!harness.controller.has_failed());
    harness.enter("/react ^zz 👍");
    assert!(harness.controller.has_failed());
}

#[test]
fn a_history_shows_people_the_messages_as_they_are_now() {
    let mut harness = Harness::in_geral(true);
    harness.enter("/historico 2");
    let reactions = [("👍".to_owned(), vec!["ana".to_owned(), "caio".to_owned()])].into();
    let first =
        PresentMessage { reactions, replies: 2, edited: Some(TIME.to_owned()), ..present(4, "bia", "oi") };
    let archive =
        ChannelEvent { index: 5, service: "archive".to_owned(), by: "bia".to_owned(), ..Default::default() };
    harness.answer(reply(MessagePage {
        events: vec![archive],
        older: true,
        ..geral(vec![first, present(6, "ana", "olá")])
    }));
    let expected = [
        "* (há mensagens mais antigas: /historico geral mais)",
        "^a #geral bia: oi",
        "      └ 👍 você, caio · editada · 2 respostas: /topico ^a",
        "* #geral: bia arquivou o canal",
        "^b #geral ana: olá",
        "* até aqui: #geral",
    ];
    assert_eq!(harness.lines(), expected);
    harness.enter("/historico mais");
    harness.enter("/topico ^a");
    let queries = harness.queries("messages");
    assert_eq!((&queries[1]["before"], &queries[2]["thread"]), (&json!(4), &json!(4)));
}

#[test]
fn scripts_get_the_history_of_events() {
    let mut harness = Harness::in_geral(false);
    harness.enter("/historico geral");
    assert!(matches!(harness.last().1, Ask::History { .. }));
}

#[test]
fn programs_get_each_page_of_a_long_read() {
    let mut harness = Harness::in_geral(false);
    harness.enter("/messages bia 3");
    harness.refuse(Refusal::NoSuchChannel);
    let page = |indices: &[u64]| {
        let messages = indices.iter().map(|index| present(*index, "bia", "oi")).collect();
        reply(MessagePage { with: Some("bia".to_owned()), messages, older: true, ..MessagePage::default() })
    };
    harness.answer(page(&[7, 8]));
    assert_eq!(harness.queries("messages")[2], json!({ "with": "bia", "before": 7, "limit": 1 }));
    harness.answer(page(&[6]));
    assert!(!harness.controller.is_busy() && !harness.controller.has_failed());
    let lines = harness.print(&OutputFormat::Json);
    let events = lines.iter().map(|line| serde_json::from_str::<Value>(line).expect("it is JSON"));
    let firsts: Vec<_> =
        events.filter(|it| it["event"] == "messages").map(|it| it["messages"][0]["index"].clone()).collect();
    assert_eq!(firsts, [7, 6]);
}

#[test]
fn a_link_opens_its_message_among_its_neighbours_and_marks_nothing() {
    let mut harness = Harness::in_geral(true);
    harness.enter("/open link-5");
    assert_eq!(harness.queries("messages")[0]["link"], "link-5");
    let messages = vec![present(4, "bia", "antes"), present(5, "bia", "esta")];
    harness.answer(reply(MessagePage { found: Some(5), newer: true, ..geral(messages) }));
    let expected =
        ["^a #geral bia: antes", "▶ ^b #geral bia: esta", "* até aqui: #geral (há mais novas: /abrir ^b)"];
    assert_eq!(harness.lines(), expected);
    harness.wait(1);
    assert!(harness.queries("read").is_empty());
}
