//! Guests, deactivated and provisioned accounts, and second factors.

use papo_chat::descriptions;
use papo_protocol::PasswordHash;
use papo_protocol::operation::Login;

use super::comeback::{bring_back, delete};
use super::operator::operate;
use super::*;

/// Ana makes a link for guests.
fn link(chat: &mut MemoryChat, channels: &[&str]) -> String {
    let keys = json!({"guest_of": channels, "id": chat.state.last_applied(), "secret": "0123"});
    let index = chat.must("ana", "invitation_link", keys);
    chat.state.invitations.invitation_link_at(index).expect("it is open")
}

fn arrive(chat: &mut MemoryChat, user: &str, link: &str) {
    let grant = Some(chat.state.invitations.invitation_link_grant(link, chat.time).expect("it is open"));
    chat.write(user, false, Login { hash: Some(PasswordHash::new("$argon2id$g")), grant }.into())
        .expect("the name is free");
}

fn enable(chat: &mut MemoryChat, user: &str, letter: &str) {
    chat.must(user, "enable_second_factor", json!({"secret": letter.repeat(32), "step": 1}));
}

/// Gil is a guest in two channels, and Nova has not come yet.
fn company() -> MemoryChat {
    let mut chat = team();
    chat.must("ana", "default_channel", json!({"channel": "geral"}));
    chat.must("ana", "channel", json!({"channel": "obra"}));
    chat.must("bia", "invite", json!({"channel": "cofre", "user": "ana"}));
    let link = link(&mut chat, &["obra", "cofre"]);
    arrive(&mut chat, "gil", &link);
    chat.must("ana", "provision", json!({"name": "nova", "user_name": "n@example.org"}));
    chat.must("ana", "email", json!({"user": "nova", "email": "velho@example.org"}));
    enable(&mut chat, "caio", "A");
    chat
}

fn carry_on(chat: &mut MemoryChat) {
    chat.must("ana", "email", json!({"user": "nova", "email": "novo@example.org"}));
    chat.must("nova", "sso_email", json!({"identity": "1", "email": "novo@example.org"}));
    chat.must("ana", "directory_entry", json!({"user": "nova", "external_id": "7"}));
    chat.must("caio", "use_code", json!({"recovery": 3}));
    chat.must("caio", "token", json!({"name": "laptop"}));
    enable(chat, "bia", "B");
    for service in ["deactivate", "reactivate"] {
        chat.must("ana", service, json!({"user": "bia"}));
    }
    chat.must("ana", "guest", json!({"user": "gil", "remove": true}));
    chat.must("ana", "role", json!({"user": "gil", "admin": true}));
    chat.must("ana", "announcements", json!({"channel": "geral", "users": ["nova"]}));
    operate(chat, "require_second_factor", json!({}));
}

fn channels_of(chat: &MemoryChat, user: &str) -> Vec<String> {
    let is_in = |channel: &&str| {
        let info =
            descriptions::channel_info(&chat.state, Some(&samples::name(user)), &samples::name(channel));
        info.is_some_and(|info| info.users.iter().any(|it| it == user))
    };
    ["geral", "cofre", "obra"].into_iter().filter(is_in).map(str::to_owned).collect()
}

fn is_guest(chat: &MemoryChat, user: &str) -> bool {
    chat.state.channels.is_guest(chat.user(user).expect("it is listed"))
}

fn shown(chat: &mut MemoryChat) -> Value {
    let reads =
        [("", "people"), ("", "accounts"), ("", "tokens"), ("ana", "directory"), ("caio", "second_factor")];
    json!([
        reads.map(|(user, service)| chat.ask(user, service, json!({})).expect(service)),
        channels_of(chat, "gil")
    ])
}

fn restored(backup: &Source) -> MemoryChat {
    let mut chat = MemoryChat::new();
    import(&mut chat, backup).expect("it is restored");
    chat
}

#[test]
fn two_backups_give_the_later_state_in_either_order_wherever_an_import_stops() {
    let mut original = company();
    let older = stream(exported(&mut original));
    carry_on(&mut original);
    let newer = stream(exported(&mut original));
    for (crash, backups) in (0..45).zip([[&older, &newer], [&newer, &older]].into_iter().cycle()) {
        let mut chat = MemoryChat::new();
        for backup in backups {
            chat.answers_left = crash;
            let _ = import(&mut chat, backup);
            chat.forget_requests();
            import(&mut chat, backup).expect("it continues");
        }
        assert_eq!(shown(&mut chat), shown(&mut original), "{crash}");
    }
}

#[test]
fn a_backup_overrules_nothing_that_the_chat_has_decided_since() {
    let mut original = company();
    let mut chat = restored(&stream(exported(&mut original)));
    carry_on(&mut original);
    chat.forget_requests();
    for (service, user) in [
        ("deactivate", "bia"),
        ("deactivate", "caio"),
        ("reactivate", "caio"),
        ("guest", "gil"),
        ("email", "nova"),
        ("directory_entry", "nova"),
    ] {
        chat.must("ana", service, json!({"user": user}));
    }
    chat.invite("caio", false);
    enable(&mut chat, "caio", "C");
    chat.must("ana", "announcements", json!({"channel": "geral", "remove": true}));
    operate(&mut chat, "require_second_factor", json!({"remove": true}));
    let before = shown(&mut chat);
    import(&mut chat, &stream(exported(&mut original))).expect("it is restored");
    assert_eq!(shown(&mut chat), before);
}

#[test]
fn deleted_accounts_stay_deleted_and_get_nothing_back() {
    let mut original = company();
    let mut chat = restored(&stream(exported(&mut original)));
    carry_on(&mut original);
    for user in ["nova", "gil", "bia"] {
        chat.must("ana", "forget", json!({"user": user}));
    }
    import(&mut chat, &stream(exported(&mut original))).expect("it is restored");
    assert_eq!(chat.state.accounts.users().collect::<Vec<_>>(), ["ana", "caio", "dora"]);
    let backup = exported(&mut chat);
    assert!(!String::from_utf8_lossy(&backup).contains("example.org"));
    assert_eq!(shown(&mut restored(&stream(backup))), shown(&mut chat));
}

#[test]
fn a_provisioned_name_clashes_with_another_account() {
    let backup = stream(exported(&mut company()));
    let (mut one, mut other) = (MemoryChat::new(), MemoryChat::new());
    one.must("nova", "login", json!({}));
    operate(&mut other, "provision", json!({"name": "gil"}));
    for mut chat in [one, other] {
        assert!(import(&mut chat, &backup).expect_err("a clash").contains("another account"));
    }
}

#[test]
fn a_guest_stays_one_when_the_channels_of_the_link_go_during_or_before_an_export() {
    let mut original = company();
    original.during_export = Some((13, |chat| delete(chat, "ana", "obra")));
    let chat = restored(&stream(exported(&mut original)));
    assert!(is_guest(&chat, "gil") && channels_of(&chat, "gil") == ["cofre"]);

    let link = link(&mut original, &["cofre"]);
    delete(&mut original, "bia", "cofre");
    let mut chat = restored(&stream(exported(&mut original)));
    arrive(&mut chat, "hugo", &link);
    assert!(["gil", "hugo"].iter().all(|user| is_guest(&chat, user) && channels_of(&chat, user).is_empty()));
}

#[test]
fn a_deleted_channel_returns_with_exactly_the_guests_that_it_had() {
    let mut chat = company();
    let backup = stream(exported(&mut chat));
    let link = link(&mut chat, &["cofre"]);
    arrive(&mut chat, "hugo", &link);
    arrive(&mut chat, "ivo", &link);
    chat.must("bia", "remove", json!({"channel": "cofre", "user": "ana"}));
    arrive(&mut chat, "juca", &link);
    chat.must("bia", "remove", json!({"channel": "cofre", "user": "ivo"}));
    for (owner, channel) in [("bia", "cofre"), ("ana", "geral"), ("bia", "cofre")] {
        delete(&mut chat, owner, channel);
        bring_back(&mut chat, &backup, channel).expect("it returns");
        let channels = ["gil", "hugo", "ivo", "juca"].map(|user| channels_of(&chat, user).join(" "));
        assert_eq!(channels, ["cofre obra", "cofre", "", ""], "{channel}");
    }
}

#[test]
fn a_deleted_channel_returns_with_the_guests_whom_a_further_link_had_let_in() {
    let mut chat = company();
    let first = link(&mut chat, &["obra"]);
    for user in ["hugo", "ivo", "juca"] {
        arrive(&mut chat, user, &first);
    }
    let further = link(&mut chat, &["cofre", "geral"]);
    let id = chat.state.invitations.guest_link(&further).expect("it is for guests");
    chat.must("hugo", "accept_invitation", json!({ "id": id }));
    let backup = stream(exported(&mut chat));
    chat.must("gil", "leave", json!({"channel": "cofre"}));
    chat.must("ana", "invite", json!({"channel": "geral", "user": "juca"}));
    chat.must("ana", "remove", json!({"channel": "geral", "user": "juca"}));
    for user in ["gil", "ivo", "juca"] {
        chat.must(user, "accept_invitation", json!({ "id": id }));
    }
    let memberships = |chat: &MemoryChat| ["gil", "hugo", "ivo", "juca"].map(|user| channels_of(chat, user));
    let before = memberships(&chat);
    assert_eq!(before[3], ["cofre", "obra"]);
    for (owner, channel) in [("bia", "cofre"), ("ana", "geral"), ("bia", "cofre")] {
        delete(&mut chat, owner, channel);
        bring_back(&mut chat, &backup, channel).expect("it returns");
        assert_eq!(memberships(&chat), before, "{channel}");
    }
}

#[test]
fn a_channel_brings_its_guests_to_another_chat_as_guests() {
    let (mut original, mut other) = (company(), MemoryChat::new());
    original.must("ana", "invite", json!({"channel": "geral", "user": "gil"}));
    other.invite("zeca", true);
    for service in ["channel", "default_channel"] {
        other.must("zeca", service, json!({"channel": "obra"}));
    }
    bring_back(&mut other, &stream(exported(&mut original)), "geral").expect("it is restored");
    other.invite("gil", false);
    assert!(is_guest(&other, "gil") && channels_of(&other, "gil") == ["geral"]);
}

#[test]
fn the_first_administrator_and_the_last_name_and_picture_of_the_team_are_restored() {
    let mut original = MemoryChat::new();
    original.invite("ana", false);
    original.must("ana", "setup", json!({}));
    for name in ["Antes", "Depois"] {
        original.must("ana", "team_name", json!({ "name": name }));
        let file = original.upload("ana", "a.gif", name.as_bytes(), true).expect("it is stored");
        original.must("ana", "team_picture", json!({ "file": file }));
    }
    let backup = exported(&mut original);
    assert!(!String::from_utf8_lossy(&backup).contains("Antes"));
    let mut restored = MemoryChat::new();
    import(&mut restored, &stream(backup)).expect("it is restored");
    assert_same(&restored, &original);
    let team = json!({"name": "Depois", "picture": original.state.files.team_picture(), "has_admin": true});
    assert_eq!(restored.ask("ana", "team", json!({})), Ok(team));
}
