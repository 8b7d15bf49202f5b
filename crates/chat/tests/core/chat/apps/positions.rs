//! How far a bot has heard, and which of its connections gets the rest.

use papo_protocol::log::ClusterId;
use papo_protocol::{ForkStep, SOCKET_LEASE};

use super::*;

fn status(chat: &mut MemoryChat) -> Value {
    chat.ask("ana", "bot_status", json!({"bot": "robo"})).expect("it is hers")
}

fn lease(chat: &mut MemoryChat, socket: u64, release: bool) -> bool {
    chat.ask("robo", "bot_socket", json!({"socket": socket, "release": release})).unwrap()["granted"] == true
}

#[test]
fn a_position_only_advances_and_never_beyond_the_log() {
    let chat = &mut team_with_bot();
    let [first, second, third] = ["1", "2", "3"].map(|text| say(chat, "bia", "geral", text));
    assert_eq!(pick(&status(chat), "socket_mode connected behind more"), json!([true, false, 3, false]));
    for upto in [second, first] {
        chat.must("robo", "heard", json!({"upto": upto}));
    }
    assert_eq!(chat.tries("robo", "heard", json!({"upto": u64::MAX})), Err(Refusal::Denied));
    for keep_position in [false, true] {
        chat.must("robo", "listen", json!({"keep_position": keep_position}));
    }
    assert_eq!(waiting(chat), [third]);
    assert_eq!(status(chat)["behind"], 1);
}

#[test]
fn skipping_and_restoring_an_archive_end_the_backlog_and_nothing_later() {
    for is_restored in [false, true] {
        let chat = &mut team_with_bot();
        let command = deploy(chat, "bia", "geral").unwrap();
        say(chat, "bia", "geral", "antes");
        if is_restored {
            let fork = ForkStep::Begin { history: ClusterId(7), until: TIME };
            chat.append(None, false, None, Payload::Fork(fork)).expect("it is never refused");
        } else {
            chat.must("ana", "skip_backlog", json!({"bot": "robo"}));
        }
        let later = say(chat, "bia", "geral", "depois");
        assert_eq!(waiting(chat), [later]);
        assert_eq!(own(chat, "interaction_state", json!({"interaction": command}))["state"], "expired");
        assert!(!is_stored(chat, "versão 7"));
    }
}

#[test]
fn a_bot_from_before_the_upgrade_has_an_id_and_starts_at_the_command_that_waits_for_it() {
    let chat = &mut team_of_version(3);
    chat.must("ana", "bot", json!({"name": "robo"}));
    chat.must("robo", "join", json!({"channel": "geral"}));
    say(chat, "bia", "geral", "antes");
    chat.append(None, false, None, Payload::RaiseClusterVersion(4)).expect("it is never refused");
    assert_eq!(pick(&status(chat), "socket_mode behind"), json!([false, 0]));
    chat.must("ana", "command", json!({"bot": "robo", "name": "deploy"}));
    let command = deploy(chat, "bia", "geral").unwrap();
    chat.must("robo", "listen", json!({"keep_position": true}));
    assert_eq!(waiting(chat), [command]);
    let found = chat.ask("robo", "ids", json!({"channels": ["geral"]})).unwrap();
    assert_eq!(pick(&found["ids"], "users/0/user channels/0/channel"), json!(["robo", "geral"]));
}

#[test]
fn one_connection_has_the_events_until_it_ends_or_falls_silent() {
    let chat = &mut team_with_bot();
    for _ in 0..3 {
        assert!(lease(chat, 1, false));
        pass(chat, SOCKET_LEASE.as_secs() - 1);
        lease(chat, 2, true);
        assert!(!lease(chat, 2, false));
    }
    assert_eq!(status(chat)["connected"], true);
    pass(chat, 1);
    assert_eq!(status(chat)["connected"], false);
    assert!(lease(chat, 2, false) && !lease(chat, 1, false));
    lease(chat, 2, true);
    assert!(lease(chat, 1, false));
}
