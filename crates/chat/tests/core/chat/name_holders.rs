//! What each asker learns about a name that is taken.

use papo_chat::NameResolver;
use papo_chat::descriptions::name_holder;
use papo_fuzz::samples::name;
use papo_protocol::log::{Entry, NameKind, Payload, Salt};
use papo_protocol::wire::reply::NameHolder;
use papo_protocol::{Operation, Outcome, Refusal};

use super::*;

/// What the owner of `cofre`, a member outside it, a guest in `geral` and a stranger are told.
fn told(chat: &MemoryChat, kind: NameKind, wanted: &str) -> [Option<&'static str>; 4] {
    [chat.user("ana"), chat.user("dora"), chat.user("caio"), None]
        .map(|asker| name_holder(&chat.state, asker, kind, &name(wanted)).map(NameHolder::as_str))
}

fn team_with_guest() -> MemoryChat {
    let mut chat = team();
    chat.invite("ana", true);
    chat.must("ana", "guest", json!({"user": "caio"}));
    chat
}

#[test]
fn only_the_readers_of_a_channel_learn_what_has_become_of_it() {
    let chat = &mut team_with_guest();
    for channel in ["obras", "antigo"] {
        chat.must("ana", "channel", json!({"channel": channel}));
    }
    chat.must("ana", "archive", json!({"channel": "antigo"}));
    for (channel, title) in [("obras", "reforma"), ("obras", "predio"), ("cofre", "sala")] {
        chat.must("ana", "rename", json!({"channel": channel, "title": title}));
    }
    let public = |holder| [Some(holder), Some(holder), None, Some(holder)];
    for (wanted, expected) in [
        ("geral", [Some("channel"); 4]),
        ("predio", public("channel")),
        ("obras", public("renamed_channel")),
        ("reforma", public("renamed_channel")),
        ("antigo", public("archived_channel")),
        ("sala", [Some("channel"), None, None, None]),
        ("cofre", [Some("renamed_channel"), None, None, None]),
        ("livre", [None; 4]),
    ] {
        assert_eq!(told(chat, NameKind::Channel, wanted), expected, "{wanted}");
    }
}

#[test]
fn guests_and_strangers_learn_nothing_about_the_names_of_accounts() {
    let chat = &mut team_with_guest();
    chat.must("ana", "bot", json!({"name": "robo"}));
    chat.must("ana", "handle", json!({"channel": "geral", "handle": "pessoal"}));
    chat.must("ana", "hook", json!({"name": "alertas", "channel": "geral"}));
    chat.must("dora", "profile", json!({"display_name": "Teodora Lima", "display_key": "teodora lima"}));
    chat.must("ana", "deactivate", json!({"user": "bia"}));
    for (wanted, holder) in [
        ("dora", "person"),
        ("teodora", "person"),
        ("bia", "deactivated_person"),
        ("robo", "bot"),
        ("alertas", "webhook"),
        ("pessoal", "handle"),
    ] {
        assert_eq!(told(chat, NameKind::User, wanted), [Some(holder), Some(holder), None, None], "{wanted}");
    }
}

#[test]
fn the_webhook_of_a_private_channel_is_not_revealed_outside_it() {
    let chat = &mut team_with_guest();
    chat.must("ana", "hook", json!({"name": "salarios", "channel": "cofre"}));
    assert_eq!(told(chat, NameKind::User, "salarios"), [Some("webhook"), None, None, None]);
    assert_eq!(
        name_holder(&chat.state, chat.user("bia"), NameKind::User, &name("salarios")),
        Some(NameHolder::Webhook)
    );
    chat.must("ana", "delete_channel", json!({"channel": "cofre"}));
    assert_eq!(told(chat, NameKind::User, "salarios")[1], None);
}

#[test]
fn a_write_for_an_unknown_channel_does_not_take_its_name_from_the_corrected_one() {
    let writes = [("hook", "name"), ("handle", "handle"), ("rename", "title")];
    for (service, key) in writes {
        let (mut chat, mut names) = (team(), NameResolver::default());
        let (ana, first) = (name("ana"), chat.state.last_applied() + 1);
        // Both are appended before the coordinator has applied either.
        let entries = [(first, "nada"), (first + 1, "geral")].map(|(index, channel)| {
            let keys = json!({"channel": channel, key: "alertas"});
            let operation = Operation::read(service, keys).expect("its keys").expect("an operation");
            let write = chat.authorize("ana", operation).expect("it is well-formed");
            let (author, payload) = names.resolve(&chat.state, index, Some(&ana), write, Salt([7; 16]));
            Entry { index, author, payload, ..chat.entry(Some(&ana), true, None, Payload::Noop) }
        });
        let outcomes = entries.map(|entry| chat.state.apply(&entry).outcome);
        assert_eq!(outcomes, [Outcome::Refused(Refusal::NoSuchChannel), Outcome::Done], "{service}");
    }
}
