//! Whom groups and lists bring into a channel. `papo-import` mixes all of this with older backups.

use papo_chat::channels;
use papo_fuzz::samples::name;
use papo_fuzz::user_groups::id_of;
use papo_protocol::log::NameKind;
use papo_protocol::operation::{SingleSignOn, SsoGroups};
use papo_protocol::{Operation, Refusal};

use super::*;

/// Eva administers the chat. The directory's group `sre` has Bia and Caio, and is tied to Ana's private `cofre`.
fn team_with_group() -> MemoryChat {
    let mut chat = team();
    chat.invite("eva", true);
    chat.must("eva", "user_group", json!({"id": id_of("scim", "sre"), "name": "SRE"}));
    for user in ["bia", "caio"] {
        set_member(&mut chat, user, true);
    }
    chat.must("ana", "tie", tie("scim", "sre"));
    chat
}

fn tie(source: &str, group: &str) -> Value {
    json!({"channel": "cofre", "source": source, "group": group})
}

fn untie(source: &str, group: &str) -> Value {
    json!({"channel": "cofre", "source": source, "group": group, "remove": true})
}

fn set_member(chat: &mut MemoryChat, user: &str, is_member: bool) {
    chat.must(
        "eva",
        "group_member",
        json!({"group": id_of("scim", "sre"), "user": user, "remove": !is_member}),
    );
}

fn readers(chat: &MemoryChat) -> Vec<&'static str> {
    let channel = channels::id_of(&chat.state, NameKind::Channel, &name("cofre")).unwrap();
    USERS
        .into_iter()
        .filter(|user| chat.user(user).is_some() && chat.state.channels.may_read(chat.user(user), channel))
        .collect()
}

fn log_in(chat: &mut MemoryChat, user: &str, subject: &str, groups: &[&str]) {
    let identity = SingleSignOn::identity_of("https://sso.example", subject);
    chat.must(user, "sso_login", json!({"identity": identity, "session_seconds": 60}));
    chat.write(user, true, SsoGroups::new(identity, groups.iter().copied()).unwrap().into()).unwrap();
}

#[test]
fn a_source_removes_only_whom_it_has_added_and_bans_nobody() {
    let chat = &mut team_with_group();
    assert_eq!(readers(chat), ["ana", "bia", "caio"]);
    chat.must("caio", "join", json!({"channel": "cofre"}));
    let leaving = chat.ask("ana", "ties", untie("scim", "SRE")).unwrap()["preview"].take();
    assert_eq!(leaving, json!({"users": ["caio"], "total": 1}));
    for user in ["bia", "caio"] {
        set_member(chat, user, false);
    }
    assert_eq!(readers(chat), ["ana", "bia"], "Bia was invited");
    set_member(chat, "caio", true);
    chat.must("ana", "group_member", json!({"channel": "cofre", "user": "caio"}));
    chat.must("ana", "tie", untie("scim", "sre"));
    assert_eq!(readers(chat), ["ana", "bia", "caio"], "the list still has him");
    chat.operate("group_member", &json!({"channel": "cofre", "user": "caio", "remove": true})).unwrap();
    assert_eq!(readers(chat), ["ana", "bia", "caio"], "that was the file's list");
    chat.must("ana", "group_member", json!({"channel": "cofre", "user": "caio", "remove": true}));
    assert_eq!(readers(chat), ["ana", "bia"]);
}

#[test]
fn an_owner_whom_an_operator_has_chosen_leaves_with_their_group() {
    let chat = &mut team_with_group();
    let mut hand_over = |user| {
        let transfer = Operation::read("transfer", json!({"channel": "cofre", "user": user}));
        let payload = chat.authorize("", transfer.unwrap().unwrap()).unwrap();
        chat.append(None, false, None, payload).map(drop)
    };
    assert_eq!((hand_over("dora"), hand_over("caio")), (Err(Refusal::NotAMember), Ok(())));
    assert_eq!(chat.ask("ana", "about", json!({"channel": "cofre"})).unwrap()["owner"], "caio");
    set_member(chat, "caio", false);
    assert_eq!(readers(chat), ["ana", "bia"]);
}

#[test]
fn the_groups_of_a_directory_count_for_the_duplicate_that_was_kept() {
    let chat = &mut team_with_group();
    chat.must("eva", "keep_account", json!({"user": "dora", "other": "caio"}));
    assert!(readers(chat).contains(&"dora"));
    let mut deleted = chat.clone();
    deleted.must("eva", "forget", json!({"user": "caio"}));
    assert_eq!(readers(&deleted), ["ana", "bia"]);
    set_member(chat, "caio", false);
    assert_eq!(readers(chat), ["ana", "bia"]);
    set_member(chat, "caio", true);
    assert!(readers(chat).contains(&"dora"));
}

#[test]
fn what_people_decide_by_hand_holds_against_a_group() {
    let chat = &mut team_with_group();
    chat.must("caio", "leave", json!({"channel": "cofre"}));
    set_member(chat, "caio", true);
    chat.must("caio", "profile", json!({}));
    assert_eq!(readers(chat), ["ana", "bia"], "the directory has only repeated itself");
    set_member(chat, "caio", false);
    set_member(chat, "caio", true);
    assert_eq!(readers(chat), ["ana", "bia", "caio"]);
    chat.must("ana", "remove", json!({"channel": "cofre", "user": "caio"}));
    set_member(chat, "caio", false);
    set_member(chat, "caio", true);
    assert_eq!(readers(chat), ["ana", "bia"], "he is banned");
    set_member(chat, "dora", true);
    chat.must("ana", "invite", json!({"channel": "cofre", "user": "dora"}));
    chat.must("eva", "user_group", json!({"id": id_of("scim", "sre"), "remove": true}));
    assert_eq!(readers(chat), ["ana", "bia", "dora"]);
    assert_eq!(chat.ask("ana", "ties", json!({"channel": "cofre"})), Ok(json!({"ties": []})));
}

#[test]
fn guests_stay_out_and_deactivated_people_can_still_be_removed() {
    let chat = &mut team_with_group();
    chat.must("eva", "guest", json!({"user": "caio"}));
    assert_eq!(readers(chat), ["ana", "bia"]);
    chat.must("eva", "guest", json!({"user": "caio", "remove": true}));
    assert_eq!(readers(chat), ["ana", "bia", "caio"]);
    chat.must("eva", "deactivate", json!({"user": "caio"}));
    set_member(chat, "caio", false);
    chat.must("eva", "reactivate", json!({"user": "caio"}));
    assert_eq!(readers(chat), ["ana", "bia"]);

    set_member(chat, "dora", true);
    chat.must("dora", "forget", json!({}));
    chat.must("dora", "login", json!({"hash": "$argon2id$"}));
    assert_eq!(readers(chat), ["ana", "bia"], "a namesake inherits no group");
}

#[test]
fn only_the_owner_ties_a_private_channel_sees_who_would_enter_and_is_audited() {
    let chat = &mut team_with_group();
    chat.must("ana", "invite", json!({"channel": "cofre", "user": "eva"}));
    log_in(chat, "dora", "1", &["vendas"]);
    for other in ["bia", "eva"] {
        assert_eq!(chat.tries(other, "tie", tie("sso", "vendas")), Err(Refusal::Denied));
        assert_eq!(chat.ask(other, "ties", tie("sso", "vendas")), Err(Refusal::Denied));
    }
    assert_eq!(
        chat.ask("ana", "ties", tie("sso", "vendas")).unwrap()["preview"],
        json!({"users": ["dora"], "total": 1})
    );
    assert_eq!(chat.tries("ana", "tie", tie("scim", "vendas")), Err(Refusal::NoSuchGroup));
    chat.must("ana", "tie", tie("sso", "vendas"));
    let act = chat.ask("eva", "audit", json!({"action": "tie_group"})).unwrap()["events"][0].take();
    assert_eq!(json!([act["by"], act["channels"], act["group"]]), json!(["ana", ["cofre"], "vendas"]));
    for group in [id_of("sso", "vendas"), id_of("file", "vendas")] {
        assert_eq!(
            chat.tries("eva", "group_member", json!({"group": group, "user": "eva"})),
            Err(Refusal::Denied)
        );
    }
    let known =
        |chat: &mut MemoryChat, user| chat.ask(user, "user_groups", json!({})).unwrap()["total"].take();
    assert_eq!(["ana", "dora", "eva"].map(|user| known(chat, user)), [0, 1, 2]);
}

#[test]
fn the_groups_of_a_provider_end_with_its_login_and_are_erased() {
    let chat = &mut team_with_group();
    chat.must("ana", "tie", tie("sso", "vendas"));
    log_in(chat, "dora", "1", &["vendas", "sindicato"]);
    assert_eq!(readers(chat), ["ana", "bia", "caio", "dora"]);
    let last = chat.ask("ana", "messages", json!({"channel": "cofre"})).unwrap()["events"].take();
    let last = list(&last).last().unwrap();
    assert_eq!(json!([last["service"], last["by"]]), json!(["join", "dora"]));
    log_in(chat, "dora", "1", &["Vendas"]);
    assert_eq!(readers(chat), ["ana", "bia", "caio"]);
    assert!(!is_stored(chat, "sindicato"));
    log_in(chat, "dora", "1", &["vendas", "sindicato"]);
    chat.invite("dora", false);
    assert_eq!(readers(chat), ["ana", "bia", "caio"], "the reset has disconnected her login");
    assert!(!is_stored(chat, "sindicato"));
}

#[test]
fn a_crowd_enters_and_leaves_in_one_entry_and_the_channel_keeps_an_owner_while_it_can() {
    let chat = &mut team_with_group();
    chat.operate("channel", &json!({"channel": "sala", "private": true})).unwrap();
    for user in bystanders(chat, 1000) {
        set_member(chat, &user, true);
    }
    let described = |chat: &mut MemoryChat| {
        chat.ask("", "inspect_team", json!({"channel": "sala"})).unwrap()["channel"].take()
    };
    let mut keys = json!({"channel": "sala", "source": "scim", "group": "sre"});
    chat.operate("tie", &keys).unwrap();
    assert_eq!(
        chat.ask("pessoa999", "about", json!({"channel": "sala", "count": 0})).unwrap()["members"],
        1002
    );
    assert_eq!(described(chat)["owner"], "bia");
    chat.operate("group_member", &json!({"channel": "sala", "user": "pessoa7"})).unwrap();
    keys["remove"] = true.into();
    chat.operate("tie", &keys).unwrap();
    assert_eq!(
        chat.ask("pessoa7", "about", json!({"channel": "sala"})).unwrap()["users"],
        json!(["pessoa7"])
    );
    assert_eq!(described(chat)["owner"], "pessoa7");
}

#[test]
fn operators_manage_no_channel_before_all_servidores_let_them() {
    let chat = &mut team_of_version(5);
    let keys =
        json!({"channel": "geral", "subject": "Obra", "handle": "todas", "user": "bia", "name": "Obra"});
    for service in ["subject", "handle", "transfer", "default_channel", "team_name"] {
        assert_eq!(chat.operate(service, &keys), Err(Refusal::NotAuthenticated), "{service}");
    }
    assert_eq!(
        chat.operate("channel", &json!({"channel": "sala", "private": true})),
        Err(Refusal::NotAuthenticated)
    );
    assert_eq!(
        chat.operate("hook", &json!({"channel": "cofre", "name": "vigia"})),
        Err(Refusal::NoSuchChannel)
    );
}
