use papo_chat::{accounts, admission_to_keep, channels, credentials};
use papo_fuzz::samples::name;
use papo_protocol::log::{NameKind, Payload};
use papo_protocol::{ConversationId, Refusal, RegistrationRule};

use super::*;

const AUTO: RegistrationRule = RegistrationRule::Auto;

fn is_open(chat: &MemoryChat) -> [bool; 2] {
    [accounts::is_open_to_newcomers(&chat.state, AUTO), accounts::admits_keyless(&chat.state, AUTO)]
}

fn geral(chat: &MemoryChat) -> ConversationId {
    ConversationId::Channel(channels::id_of(&chat.state, NameKind::Channel, &name("geral")).unwrap())
}

#[test]
fn a_chat_with_an_administrator_closes_when_its_upgrade_is_finished() {
    let mut chat = team_of_version(5);
    chat.invite("chefe", true);
    assert_eq!((is_open(&chat), credentials::guards_passwords(&chat.state)), ([true; 2], false));
    chat.append(None, false, None, Payload::RaiseClusterVersion(6)).unwrap();
    assert_eq!((is_open(&chat), credentials::guards_passwords(&chat.state)), ([false; 2], true));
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
    assert!(!accounts::is_open_to_newcomers(&chat.state, RegistrationRule::Invite), "a flag wins");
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
        let (before, since) = (channels::pass(&chat.state, geral), chat.state.last_applied());
        chat.must(author, service, keys);
        assert_ne!(channels::pass(&chat.state, geral), before, "{service}");
        assert!(channels::recent_tips(&chat.state, since).any(|(topic, _)| topic == before), "{service}");
    }
    assert_eq!(channels::topic(&chat.state, geral).to_string(), "geral", "clients with a key notice nothing");

    let before = channels::pass(&chat.state, geral);
    chat.must("chefe", "admission", json!({"registration": "invite"}));
    assert_eq!(channels::pass(&chat.state, geral), before, "this choice does not concern it");
    let since = chat.state.last_applied();
    chat.must("chefe", "admission", json!({"keyless": true}));
    assert!(channels::recent_tips(&chat.state, since).any(|(topic, _)| topic == before));
    chat.must("ana", "leave", json!({"channel": "geral"}));
    chat.must("chefe", "admission", json!({"keyless": false}));
    assert_ne!(channels::pass(&chat.state, geral), before, "she left while passes were not needed");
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
