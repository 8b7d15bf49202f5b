//! The name and the picture of the team, and the copies on its devices.

use papo_chat::channels;
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::TIME;
use papo_protocol::log::Name;
use papo_protocol::operation::{OperationHandler, SetTeamName};
use papo_protocol::{ConversationId, Refusal, Signal};
use serde_json::json;

fn team() -> MemoryChat {
    let mut chat = MemoryChat::new(TIME);
    chat.invite("ana", true);
    chat.invite("bia", true);
    chat.invite("gil", false);
    chat.must("ana", "guest", json!({"user": "gil"}));
    chat
}

#[test]
fn replaced_and_refused_names_are_erased_and_changes_are_signalled() {
    let mut chat = team();
    chat.ask("gil", "presence", json!({})).unwrap();
    chat.must("ana", "team_name", json!({"name": "Antes"}));
    chat.must("bia", "team_name", json!({"name": "Depois"}));
    chat.live.announce(&chat.state, chat.accepted.last().unwrap());
    assert!(chat.live.signals.take_signals().iter().any(|(_, signal)| *signal == Signal::TeamChanged));
    assert_eq!(chat.tries("gil", "team_name", json!({"name": "Recusado"})), Err(Refusal::Denied));
    assert_eq!(chat.ask("gil", "team", json!({})), Ok(json!({"name": "Depois", "has_admin": true})));
    let stored = json!(chat.tables.log).to_string();
    assert!(stored.contains("Depois") && !stored.contains("Antes") && !stored.contains("Recusado"));
}

#[test]
fn a_name_is_one_short_line_and_an_empty_one_removes_it() {
    let checked = |name: &str| {
        let mut operation = SetTeamName::new(Some(name.into()));
        operation.check(false).ok().map(|()| operation)
    };
    assert_eq!(checked(" \n"), Some(SetTeamName::new(None)));
    assert!(checked(&"ç".repeat(64)).is_some());
    assert_eq!(checked(&"ç".repeat(65)), None);
    assert_eq!(checked("a\u{1b}[2J"), None);
}

#[test]
fn the_picture_outlasts_its_uploader_and_ends_when_it_is_replaced() {
    let mut chat = team();
    let first = chat.upload("ana", "a.gif", b"GIF", true).unwrap();
    assert_eq!(chat.tries("bia", "team_picture", json!({"file": first})), Err(Refusal::NoSuchFile));
    chat.must("ana", "team_picture", json!({"file": first}));
    chat.must("ana", "forget", json!({}));
    assert_eq!(chat.ask("gil", "team", json!({})).unwrap()["picture"], json!(first));
    assert!(chat.ask("gil", "download", json!({"file": first, "offset": 0})).is_ok());

    let second = chat.upload("bia", "b.gif", b"GIF", true).unwrap();
    chat.must("bia", "team_picture", json!({"file": second}));
    assert_eq!(chat.state.files.file_info(first), None);
    chat.must("bia", "team_picture", json!({}));
    assert_eq!(chat.state.files.file_info(second), None);
}

#[test]
fn everybody_learns_that_an_administrator_has_turned_the_copies_on_devices_off() {
    let mut chat = team();
    chat.invite("eva", false);
    chat.ask("gil", "presence", json!({})).unwrap();
    assert_eq!(chat.tries("eva", "device_copies", json!({"off": true})), Err(Refusal::Denied));
    assert_eq!(chat.ask("gil", "team", json!({})), Ok(json!({"has_admin": true})));

    chat.must("ana", "device_copies", json!({"off": true}));
    chat.live.announce(&chat.state, chat.accepted.last().unwrap());
    assert!(chat.live.signals.take_signals().iter().any(|(_, signal)| *signal == Signal::TeamChanged));
    assert_eq!(chat.ask("gil", "team", json!({})).unwrap()["device_copies_off"], true);

    chat.must("bia", "device_copies", json!({"off": false}));
    assert_eq!(chat.ask("gil", "team", json!({})), Ok(json!({"has_admin": true})));
}

#[test]
fn people_who_share_no_channel_hear_of_changes_but_guests_do_not() {
    let mut chat = team();
    chat.invite("edu", false);
    for user in ["bia", "gil"] {
        chat.ask(user, "presence", json!({})).unwrap();
    }
    let person = |user: &str| Signal::Person { user: user.into() };
    for (author, service, keys, signal, expected) in [
        ("edu", "profile", json!({"display_name": "Eduardo"}), person("edu"), &["bia", "edu"][..]),
        ("ana", "forget", json!({"user": "edu"}), person(Name::DELETED_USER), &["bia"]),
        ("ana", "channel", json!({"channel": "obras"}), Signal::TeamChanged, &["bia"]),
        ("ana", "delete_channel", json!({"channel": "obras"}), Signal::TeamChanged, &["bia"]),
        ("ana", "channel", json!({"channel": "cofre", "private": true}), Signal::TeamChanged, &[]),
        ("ana", "delete_channel", json!({"channel": "cofre"}), Signal::TeamChanged, &[]),
        ("ana", "retention", json!({"days": 9, "whole_chat": true}), Signal::TeamChanged, &["bia", "gil"]),
    ] {
        chat.must(author, service, keys);
        chat.live.announce(&chat.state, chat.accepted.last().unwrap());
        let signals = chat.live.signals.take_signals();
        let mut receivers: Vec<_> =
            signals.iter().filter(|(_, sent)| *sent == signal).map(|(topic, _)| topic.of.name()).collect();
        receivers.sort_unstable();
        assert_eq!(receivers, expected, "{service}");
    }
}

#[test]
fn a_burst_of_changes_is_not_signalled_to_each_onlooker_one_by_one() {
    let mut chat = team();
    chat.ask("bia", "presence", json!({})).unwrap();
    chat.must("ana", "channel", json!({"channel": "obras"}));
    for _ in 0..5000 {
        chat.live.announce(&chat.state, chat.accepted.last().unwrap());
    }
    let signals = chat.live.signals.take_signals();
    let count = signals.iter().filter(|(_, signal)| *signal == Signal::TeamChanged).count();
    assert!((1..=1001).contains(&count), "{count}");
}

#[test]
fn the_members_of_a_private_channel_hear_at_once_that_its_topic_has_changed() {
    for service in ["remove", "deactivate"] {
        let mut chat = team();
        chat.invite("caio", false);
        let channel = chat.must("ana", "channel", json!({"channel": "cofre", "private": true}));
        chat.must("ana", "invite", json!({"channel": "cofre", "user": "caio"}));
        let before = channels::topic(&chat.state, ConversationId::Channel(channel));
        let index = chat.must("ana", service, json!({"channel": "cofre", "user": "caio"}));
        let removal = chat.accepted.len() - 1;
        chat.must("ana", "team_name", json!({"name": "Obras"}));
        let mut notices = |update: usize| {
            chat.live.announce(&chat.state, &chat.accepted[update]);
            chat.live.signals.take_notices()
        };
        assert!(notices(removal).contains(&(before, index)), "{service}");
        assert_eq!(notices(removal + 1), []);
    }
}
