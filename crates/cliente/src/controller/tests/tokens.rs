//! Tokens, and the marks of bots.

use papo_client::operation::{Color, Extensions, React, SetAnnouncements};
use papo_client::query::{PeoplePage, Person};

use super::*;
use crate::complete::complete;
use crate::output::{OutputFormat, Paint, Text};

const TOKEN: &str = "papo_0123456789abcdef0123456789abcdef01234567";

fn people(persons: &[&str], bots: &[&str]) -> Answer {
    let person =
        |user: &&str| Person { user: (*user).to_owned(), bot: bots.contains(user), ..Person::default() };
    let people = persons.iter().chain(bots).map(person).collect();
    Answer::Read(QueryReply::People(PeoplePage { people, next: None }.into()))
}

fn of_bot(text: &str, color: Option<Color>) -> SendToChannel {
    let extensions = Extensions { bot: true, color, ..Extensions::default() };
    SendToChannel { extensions, ..SendToChannel::new("geral".into(), text.into()) }
}

#[test]
fn no_command_sends_a_token_or_repeats_it() {
    let mut harness = Harness::in_geral(true);
    for line in ["X", "use X", "/say X", "/msg bia X", "/subject X", "/nick X", "/channel X", "/token X"] {
        for token in [TOKEN, &TOKEN.replace("papo", "hook"), &TOKEN[..35]] {
            harness.enter(&line.replace('X', token));
            assert!(harness.lines()[0].starts_with("✗ Isso contém um token"), "{line}");
        }
    }
    assert_eq!(*harness.notes.asked.borrow(), []);
    let Line::Mistake(text) = harness.controller.read(&format!("/{TOKEN}"), true) else {
        panic!("no command")
    };
    harness.controller.mistake(text);
    assert!(!harness.lines()[0].contains("0123"));
}

#[test]
fn a_token_never_becomes_a_name_or_a_password() {
    let mut harness = Harness::new(Options::default());
    harness.enter(&TOKEN[..35]);
    harness.controller.prove("ana".to_owned(), TOKEN.replace("papo", "hook").into());
    assert_eq!(harness.controller.question(), Some(Question::Password("ana".to_owned())));
    harness.controller.set_password(TOKEN.to_owned().into());
    assert!(harness.notes.asked.borrow().is_empty());

    harness.controller.register("ana".to_owned(), TOKEN.to_owned().into(), None);
    let Ask::Login { user, saved: Some(saved), password: None, register: false, .. } = harness.last().1
    else {
        panic!("{:?}", harness.last())
    };
    assert_eq!((user.as_str(), saved.token.as_str()), ("", TOKEN));
}

#[test]
fn the_token_of_another_account_is_refused_at_a_password_prompt() {
    let mut harness = Harness::new(Options::default());
    harness.controller.prove("ana".to_owned(), TOKEN.to_owned().into());
    harness
        .done(harness.last().0, OperationReply { user: Some("ci".to_owned()), ..OperationReply::default() });
    assert!(harness.lines()[0].starts_with("✗ Esse token é de ci, não de ana."));
    assert_eq!(harness.controller.question(), Some(Question::Password("ana".to_owned())));
    assert!(harness.controller.user().is_none() && !harness.controller.is_busy());
}

#[test]
fn no_token_is_created_on_a_screen_that_is_logged() {
    let mut harness = Harness::in_geral(true);
    harness.controller.options.unlogged_client = Some("another client".to_owned());
    for line in ["/token laptop", "/bot ci", "/bot-token ci again", "/hook alerts"] {
        harness.enter(line);
        assert!(harness.lines()[0].contains("log do contêiner"), "{line}");
    }
    assert_eq!(*harness.notes.asked.borrow(), []);
}

#[test]
fn a_name_that_is_too_long_for_a_token_is_explained() {
    let mut harness = Harness::in_geral(true);
    harness.enter(&format!("/token {}", "x".repeat(200)));
    assert!(harness.lines()[0].starts_with("✗ O nome de um token tem no máximo"));
}

#[test]
fn a_secret_that_the_answer_lacks_is_reported_as_lost() {
    let mut harness = Harness::in_geral(true);
    harness.enter("/token laptop");
    harness.succeed();
    assert!(harness.lines()[0].contains("o segredo se perdeu"));
}

#[test]
fn bots_are_marked_and_no_person_can_imitate_the_mark() {
    for interactive in [true, false] {
        let mut harness = Harness::in_geral(interactive);
        harness.deliver(20, "ci", of_bot("oi", None));
        harness.say(21, "[bot] ci", "geral", "oi");
        harness.say(22, "⟦BOT⟧ ci", "geral", "oi");
        harness.deliver(23, "ci", React { channel: Some("geral".into()), ..React::new(20, "👍", false) });
        let lines = harness.lines();
        let parts =
            ["geral [bot] ci: oi", "geral “[bot] ci”: oi", "geral “⟦BOT⟧ ci”: oi", "geral: [bot] ci reagiu"];
        assert!(
            lines.len() == 4 && lines.iter().zip(parts).all(|(line, part)| line.contains(part)),
            "{lines:?}"
        );
    }
}

#[test]
fn only_names_that_resemble_the_mark_are_quoted() {
    let is_quoted = |name| crate::output::account(name, false).starts_with('“');
    assert!(["[b\u{43e}t] ci", "［bot］ci", "[ B0T ] ci"].into_iter().all(is_quoted));
    assert!(!["bot", "bot ci", "ci[bot]", "[dev] ana", "_robot"].into_iter().any(is_quoted));
}

#[test]
fn a_list_waits_to_learn_whether_a_new_account_is_a_bot() {
    let mut harness = Harness::in_geral(true);
    harness.enter("/people");
    harness.answer(people(&["ana"], &[]));
    harness.lines();
    harness.enter("/users");
    harness.answer(Answer::Users(vec!["ana".to_owned(), "ci".to_owned()]));
    assert!(harness.lines().is_empty() && harness.controller.is_busy());
    harness.answer(people(&["ana"], &["ci"]));
    assert_eq!(harness.lines(), ["  ana", "  [bot] ci"]);
}

#[test]
fn bots_are_completed_and_webhooks_are_not() {
    let mut harness = Harness::in_geral(true);
    harness.deliver(20, "alerts", of_bot("oi", None));
    harness.deliver(21, "assistant", of_bot("oi", None));
    harness.wait(1);
    harness.answer_all("people", &people(&["ana"], &["assistant"]));
    let completed = |line| complete(line, harness.controller.known(), true).1;
    assert_eq!(completed("/msg a"), ["ana ", "assistant "]);
    assert_eq!(completed("/bot-token a"), ["assistant "]);
}

#[test]
fn a_colour_is_a_bar_beside_every_line() {
    let mut harness = Harness::in_geral(true);
    harness.deliver(20, "alerts", of_bot("disk full\non db-1", Some(Color([0xff, 0, 0]))));
    let text = Text { paint: Paint::new(true, |_| None), zone: jiff::tz::TimeZone::UTC, terminal: true };
    let printed = harness.print(&OutputFormat::Text(text)).concat();
    let barred: Vec<_> =
        printed.lines().filter_map(|line| line.split_once("\x1b[38;5;196m▌\x1b[0m ")).collect();
    assert_eq!(barred.iter().map(|(_, text)| *text).collect::<Vec<_>>(), ["disk full", "on db-1"]);
}

#[test]
fn a_second_factor_leads_to_a_token_and_to_no_further_login() {
    for is_on in [true, false] {
        let mut harness = Harness::new(Options::default());
        harness.controller.prove("ana".to_owned(), "um bom segredo".to_owned().into());
        if is_on {
            harness.refuse(Refusal::CodeRequired);
        } else {
            let (request, _) = harness.last();
            harness.tell(Event::LoggedIn { user: "ana".to_owned() });
            harness
                .done(request, OperationReply { second_factor_required: true, ..OperationReply::default() });
        }
        assert!(harness.lines().concat().contains("um token lá"));
        assert_eq!(harness.controller.question(), None);
        assert!(harness.controller.user().is_none() && !harness.controller.is_busy());
    }
    let mut harness = Harness::in_geral(true);
    harness.tell(Event::SessionRejected(Failure::new(None, Refusal::SecondFactorRequired.into())));
    assert!(harness.lines()[0].contains("um token lá") && !harness.controller.is_busy());
}

#[test]
fn guests_announcements_and_the_makers_of_tokens_are_shown() {
    let mut harness = Harness::in_geral(true);
    harness.enter("/people");
    let people = vec![Person { user: "gil".to_owned(), guest: true, ..Person::default() }];
    harness.answer(Answer::Read(QueryReply::People(PeoplePage { people, next: None }.into())));
    harness.enter("/tokens");
    let token = serde_json::json!({"id": 1, "name": "deploy", "user": "ci", "created": "", "by": "bia"});
    let list =
        serde_json::from_value(serde_json::json!({"tokens": [token], "bots": [], "may_create_bot": false}))
            .expect("a list");
    harness.answer(Answer::Read(QueryReply::Tokens(list)));
    harness.say(20, "gil", "geral", "oi");
    for (index, remove) in [(21, false), (22, true)] {
        harness.deliver(
            index,
            "bia",
            SetAnnouncements { channel: "geral".into(), users: Vec::new(), remove },
        );
    }
    let printed = harness.lines().join("\n");
    for part in [
        "gil: convidado",
        "ci (criado por bia)",
        "gil [convidado]: oi",
        "bia reservou o canal",
        "bia deixou todos",
    ] {
        assert!(printed.contains(part), "{part} is not in {printed}");
    }
}
