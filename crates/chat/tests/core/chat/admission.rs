use papo_chat::admission_to_keep;
use papo_fuzz::samples::name;
use papo_protocol::log::{NameKind, Payload};
use papo_protocol::{ConversationId, Refusal, RegistrationRule};

use super::*;

const AUTO: RegistrationRule = RegistrationRule::Auto;

fn is_open(chat: &MemoryChat) -> [bool; 2] {
    [chat.state.is_open_to_newcomers(AUTO), chat.state.admits_keyless(AUTO)]
}

fn geral(chat: &MemoryChat) -> ConversationId {
    ConversationId::Channel(chat.state.id_of(NameKind::Channel, &name("geral")).unwrap())
}

#[test]
fn a_chat_with_an_administrator_closes_when_its_upgrade_is_finished() {
    let mut chat = team_of_version(5);
    chat.invite("chefe", true);
    assert_eq!((is_open(&chat), chat.state.guards_passwords()), ([true; 2], false));
    chat.append(None, false, None, Payload::RaiseClusterVersion(6)).unwrap();
    assert_eq!((is_open(&chat), chat.state.guards_passwords()), ([false; 2], true));
}

#[test]
fn only_administrators_choose_and_only_operators_close() {
    let mut chat = team();
    assert_eq!(is_open(&chat), [true; 2]);
    chat.invite("chefe", true);
    assert_eq!(chat.tries("ana", "admission", json!({"keyless": true})), Err(Refusal::Denied));
    assert_eq!(
        chat.tries("chefe", "admission", json!({"registration": "closed"})),
        Err(Refusal::SetByOperator)
    );
    chat.must("chefe", "admission", json!({"keyless": true}));
    assert_eq!(is_open(&chat), [false, true]);
    chat.must("chefe", "admission", json!({"registration": "open"}));
    assert_eq!(is_open(&chat), [true; 2]);
    assert!(!chat.state.is_open_to_newcomers(RegistrationRule::Invite), "a flag wins");
}

#[test]
fn a_pass_changes_when_a_member_loses_it_and_its_listeners_are_told() {
    let mut chat = team();
    chat.invite("chefe", true);
    let geral = geral(&chat);
    for (author, service, keys) in [
        ("bia", "leave", json!({"channel": "geral"})),
        ("caio", "logout", json!({"all": true})),
        ("chefe", "deactivate", json!({"user": "caio"})),
    ] {
        let (before, since) = (chat.state.pass(geral), chat.state.last_applied());
        chat.must(author, service, keys);
        assert_ne!(chat.state.pass(geral), before, "{service}");
        assert!(chat.state.recent_tips(since).any(|(topic, _)| topic == before), "{service}");
    }
    assert_eq!(chat.state.topic(geral).to_string(), "geral", "clients with a key notice nothing");

    let before = chat.state.pass(geral);
    chat.must("chefe", "admission", json!({"registration": "invite"}));
    assert_eq!(chat.state.pass(geral), before, "this choice does not concern it");
    let since = chat.state.last_applied();
    chat.must("chefe", "admission", json!({"keyless": true}));
    assert!(chat.state.recent_tips(since).any(|(topic, _)| topic == before));
    chat.must("ana", "leave", json!({"channel": "geral"}));
    chat.must("chefe", "admission", json!({"keyless": false}));
    assert_ne!(chat.state.pass(geral), before, "she left while passes were not needed");
}

#[test]
fn a_strict_broker_is_remembered_unless_an_administrator_has_chosen() {
    let keeping = |chat: &MemoryChat, is_strict| admission_to_keep(&chat.state, AUTO, is_strict);
    let mut chat = team();
    assert_eq!(keeping(&chat, false), None);
    assert_eq!(keeping(&chat, true).map(|write| write.keyless), Some(Some(false)));
    chat.invite("chefe", true);
    chat.must("chefe", "admission", json!({"keyless": true}));
    assert_eq!(keeping(&chat, true), None);
}
