//! Bots' controls and signals, and tokens that only read.

use serde_json::{Value, json};

use super::*;

fn tell(harness: &mut Harness, signal: Value) {
    harness.tell(Event::Signal(serde_json::from_value(signal).expect("it is a signal")));
}

#[test]
fn an_ephemeral_message_shows_its_labels_without_control_characters() {
    let mut harness = Harness::in_geral(true);
    let mut signal = json!({ "service": "ephemeral", "id": 1, "user": "ci", "channel": "geral" });
    tell(&mut harness, signal.clone());
    signal["message"] = "Publicar?\u{1b}[2J".into();
    let options = vec![json!({ "label": "a", "value": "1" }); 12];
    signal["controls"] = json!([{ "action_id": "a", "label": "Sim\n\u{9b}\u{7}" }, { "action_id": "b", "label": "Onde", "options": options }]);
    tell(&mut harness, signal);
    let lines = harness.lines();
    assert!(lines.len() == 2 && !lines.concat().contains(char::is_control), "{lines:?}");
    assert!(lines[0].starts_with("* #geral, só para você: [bot] ci: Publicar?"), "{lines:?}");
    assert!(lines[1].starts_with("* [Sim") && lines[1].contains("a, a, +2]"), "{lines:?}");
}

#[test]
fn only_an_expired_command_is_reported() {
    let mut harness = Harness::in_geral(true);
    for state in ["waiting", "answered", "expired"] {
        tell(
            &mut harness,
            json!({ "service": "interaction", "interaction": 20, "state": state, "bot": "ci", "command": "deploy" }),
        );
    }
    assert_eq!(harness.lines(), ["* ci não respondeu a tempo: /deploy expirou"]);
}

#[test]
fn a_token_that_only_reads_stops_announcing_and_marking() {
    let mut harness = Harness::in_geral(true);
    harness.wait(10);
    harness.refuse(Refusal::ReadOnlyToken);
    assert!(harness.lines().concat().contains("só serve para ler"));
    harness.notes.asked.borrow_mut().clear();
    harness.say(20, "bia", "geral", "oi");
    harness.wait(10);
    assert!(harness.queries("read").is_empty() && harness.queries("presence").is_empty());
}
