//! Single cases of the rule that the newer decision wins, and what the report says of them.

use std::time::Duration;

use papo_chat::accounts;
use papo_protocol::RegistrationRule;

use super::comeback::{bring_back, delete};
use super::facts::Facts;
use super::separate_ways::finish_deletions;
use super::*;

/// A chat, and its restored copy, whose clock is an hour later.
fn parted(mut original: MemoryChat) -> (MemoryChat, MemoryChat) {
    let mut copy = MemoryChat::new();
    import(&mut copy, &stream(exported(&mut original))).expect("it is restored");
    copy.time = original.time.plus(Duration::from_hours(1));
    (original, copy)
}

/// Imports twice, and returns the first report.
fn merge(chat: &mut MemoryChat, from: &mut MemoryChat) -> String {
    let backup = stream(exported(from));
    let report = import(chat, &backup).expect("it is imported");
    let last = chat.state.last_applied();
    import(chat, &backup).expect("it can be repeated");
    assert_eq!(chat.state.last_applied(), last);
    report
}

fn names(report: &str, record: &str, cause: &str) -> bool {
    report.lines().any(|line| line.contains(record) && line.contains(cause))
}

fn reads(chat: &mut MemoryChat, user: &str, channel: &str) -> bool {
    chat.ask(user, "messages", json!({"channel": channel})).is_ok()
}

fn texts(chat: &MemoryChat) -> Vec<String> {
    chat.messages().into_iter().filter_map(|it| Some(chat.record(it)?.text()?.to_owned())).collect()
}

#[test]
fn an_older_backup_neither_lets_a_removed_member_in_nor_erases_an_edit() {
    let (mut original, mut chat) = parted(team());
    for (side, text) in [(&mut original, "velho"), (&mut chat, "novo")] {
        side.must("bia", "invite", json!({"channel": "cofre", "user": "dora"}));
        let target = side.messages()[0];
        side.must("caio", "edit", json!({"target": target, "message": text}));
    }
    chat.must("bia", "remove", json!({"channel": "cofre", "user": "dora"}));
    let report = merge(&mut chat, &mut original);
    assert!(chat.ask("dora", "messages", json!({"channel": "cofre"})).is_err());
    assert_eq!(texts(&chat), ["novo"]);
    assert!(names(&report, "`invite` by bia at 20", "membership of dora in #cofre"), "{report}");
    assert!(
        names(&report, "`edit` by caio", &format!("text of entry {} in #cofre", chat.messages()[0])),
        "{report}"
    );
}

#[test]
fn only_a_newer_invitation_ends_a_removal_from_a_private_channel() {
    for service in ["remove", "leave"] {
        let (mut chat, mut later) = parted(team());
        let author = if service == "leave" { "caio" } else { "bia" };
        chat.must(author, service, json!({"channel": "cofre", "user": "caio"}));
        later.must("caio", "join", json!({"channel": "cofre"}));
        merge(&mut chat, &mut later);
        merge(&mut later, &mut chat);
        for side in [&mut chat, &mut later] {
            assert!(side.ask("caio", "messages", json!({"channel": "cofre"})).is_err());
        }
        later.must("bia", "invite", json!({"channel": "cofre", "user": "caio"}));
        merge(&mut chat, &mut later);
        chat.ask("caio", "messages", json!({"channel": "cofre"})).expect("he is invited");
    }
}

#[test]
fn a_channel_comes_back_without_the_messages_that_were_all_deleted_later() {
    for is_account_deleted in [false, true] {
        let mut chat = team();
        let root = chat.messages()[0];
        chat.must("caio", "edit", json!({"target": root, "message": "segredo editado"}));
        chat.must("bia", "publish", json!({"channel": "cofre", "message": "resposta", "reply_to": root}));
        let backup = stream(exported(&mut chat));
        delete(&mut chat, "bia", "cofre");
        chat.must("ana", "delete_messages", json!({"user": "caio"}));
        finish_deletions(&mut chat);
        if is_account_deleted {
            chat.must("ana", "forget", json!({"user": "caio"}));
        }
        let report = bring_back(&mut chat, &backup, "cofre").expect("it returns");
        assert_eq!(texts(&chat), ["resposta"]);
        assert!(chat.records().all(|it| !json!(it.operation).to_string().contains("segredo")));
        assert!(names(&report, "`publish`", "deletion of all messages of caio in #cofre"), "{report}");
    }
}

#[test]
fn a_reply_to_a_message_that_is_deleted_here_stands_by_itself() {
    let (mut chat, mut later) = parted(team());
    let [ours, theirs] = [&chat, &later].map(|side| side.messages()[0]);
    chat.must("caio", "delete", json!({"target": ours}));
    later.must("caio", "edit", json!({"target": theirs, "message": "de novo"}));
    let reply =
        later.must("bia", "publish", json!({"channel": "cofre", "message": "resposta", "reply_to": theirs}));
    assert!(merge(&mut chat, &mut later).contains("stand by themselves"));
    assert_eq!(texts(&chat), ["resposta"]);
    later.must("bia", "delete", json!({"target": reply}));
    merge(&mut chat, &mut later);
    assert_eq!(
        chat.ask("bia", "messages", json!({"channel": "cofre"})).expect("hers")["messages"],
        json!([])
    );
}

#[test]
fn no_edit_brings_back_a_message_that_has_expired_here() {
    let (mut original, mut chat) = parted(team());
    let target = original.messages()[0];
    original.must("caio", "edit", json!({"target": target, "message": "segredo editado"}));
    chat.must("bia", "retention", json!({"channel": "cofre", "days": 1}));
    chat.forget_requests();
    chat.expire();
    merge(&mut chat, &mut original);
    assert!(chat.records().all(|it| !json!(it.operation).to_string().contains("segredo")));
}

#[test]
fn an_older_backup_deletes_only_the_accounts_that_nobody_has_used_since() {
    let (mut original, mut chat) = parted(team());
    for user in ["caio", "dora"] {
        original.must("ana", "forget", json!({"user": user}));
    }
    chat.must("caio", "publish", json!({"channel": "geral", "message": "oi"}));
    let report = merge(&mut chat, &mut original);
    assert_eq!(chat.state.accounts.users().collect::<Vec<_>>(), ["ana", "bia", "caio"]);
    assert!(
        report.contains("Repeat those") && names(&report, "`forget` by ana", "later activity of caio"),
        "{report}"
    );
}

#[test]
fn an_older_backup_deletes_an_account_that_has_only_lost_access_since() {
    let (mut original, mut chat) = parted(team());
    original.must("ana", "forget", json!({"user": "caio"}));
    chat.must("ana", "guest", json!({"user": "caio"}));
    merge(&mut chat, &mut original);
    assert_eq!(chat.state.accounts.users().collect::<Vec<_>>(), ["ana", "bia", "dora"]);
}

#[test]
fn a_public_channel_that_both_have_made_keeps_its_newer_owner() {
    let (mut original, mut chat) = parted(team());
    for (side, owner) in [(&mut original, "bia"), (&mut chat, "caio")] {
        side.must(owner, "channel", json!({"channel": "obras"}));
        side.must(owner, "publish", json!({"channel": "obras", "message": owner}));
    }
    original.must("bia", "transfer", json!({"channel": "obras", "user": "ana"}));
    merge(&mut chat, &mut original);
    assert_eq!(Facts::of(&mut chat).get("#obras", "owner"), "caio");
    assert_eq!(texts(&chat).len(), 3);
}

#[test]
fn older_reading_does_not_clear_what_was_marked_as_unread_since() {
    let (mut original, mut chat) = parted(team());
    let upto = original.must("bia", "publish", json!({"channel": "cofre", "message": "oi"}));
    original.ask("bia", "read", json!({"channel": "cofre", "upto": upto})).expect("hers");
    original.save_markers();
    original.must("bia", "mark_all_read", json!({}));
    let target = chat.messages()[0];
    chat.must("bia", "mark_unread", json!({"target": target}));
    merge(&mut chat, &mut original);
    let unread = chat.ask("bia", "unread", json!({})).expect("hers");
    assert_eq!(unread["conversations"][0]["unread"], 1, "{unread}");
}

#[test]
fn the_link_and_the_token_of_somebody_who_is_deactivated_here_do_not_arrive() {
    let (mut chat, mut later) = parted(team());
    operator::operate(&mut chat, "deactivate", json!({"user": "ana"}));
    later.must("ana", "invitation_link", json!({}));
    later.must("ana", "token", json!({"name": "laptop"}));
    let before = Facts::of(&mut chat);
    merge(&mut chat, &mut later);
    assert_eq!(Facts::of(&mut chat), before);
}

#[test]
fn somebody_who_has_lost_a_right_here_gives_no_access_with_it() {
    let mut chat = team();
    chat.invite("dora", false);
    chat.must("ana", "role", json!({"user": "caio", "admin": true}));
    let (mut chat, mut later) = parted(chat);
    chat.must("ana", "role", json!({"user": "caio", "admin": false}));
    chat.must("bia", "remove", json!({"channel": "cofre", "user": "caio"}));
    for (author, service, user) in [
        ("caio", "role", "caio"),
        ("caio", "role", "bia"),
        ("bia", "role", "caio"),
        ("caio", "transfer", "caio"),
        ("caio", "hook", "alertas"),
        ("caio", "invite", "dora"),
        ("dora", "join", "dora"),
        ("caio", "invite", "ana"),
        ("ana", "leave", "ana"),
    ] {
        later.must(author, service, json!({"channel": "cofre", "user": user, "name": user, "admin": true}));
    }
    let before = Facts::of(&mut chat);
    merge(&mut chat, &mut later);
    assert_eq!(Facts::of(&mut chat), before);
}

#[test]
fn what_somebody_gave_before_losing_a_right_arrives() {
    let (mut original, mut chat) = parted(team());
    original.must("bia", "invite", json!({"channel": "cofre", "user": "dora"}));
    chat.must("ana", "deactivate", json!({"user": "bia"}));
    merge(&mut chat, &mut original);
    assert!(reads(&mut chat, "dora", "cofre"));
}

#[test]
fn a_merge_neither_bans_whom_no_side_bans_nor_takes_the_last_member() {
    let (mut original, mut chat) = parted(team());
    for service in ["remove", "invite"] {
        original.must("caio", service, json!({"channel": "geral", "user": "bia"}));
    }
    original.must("bia", "leave", json!({"channel": "cofre"}));
    chat.must("bia", "leave", json!({"channel": "geral"}));
    chat.must("bia", "remove", json!({"channel": "cofre", "user": "caio"}));
    merge(&mut chat, &mut original);
    chat.must("bia", "join", json!({"channel": "geral"}));
    assert!(reads(&mut chat, "bia", "cofre"));
}

#[test]
fn a_channel_that_comes_back_admits_nobody_against_the_rule() {
    let (mut chat, mut later) = parted(team());
    chat.must("bia", "invite", json!({"channel": "cofre", "user": "dora"}));
    chat.must("ana", "guest", json!({"user": "caio"}));
    later.must("bia", "remove", json!({"channel": "cofre", "user": "dora"}));
    later.must("caio", "join", json!({"channel": "geral"}));
    delete(&mut chat, "bia", "cofre");
    delete(&mut chat, "ana", "geral");
    merge(&mut chat, &mut later);
    assert!(reads(&mut chat, "bia", "cofre") && reads(&mut chat, "bia", "geral"));
    assert!(!reads(&mut chat, "dora", "cofre") && !reads(&mut chat, "caio", "geral"));
}

#[test]
fn the_report_names_new_channels_and_those_who_used_a_revoked_link() {
    let mut chat = team();
    let made = chat.must("ana", "invitation_link", json!({}));
    let link = chat.state.invitations.invitation_link_at(made).expect("it is open");
    let grant = json!(chat.state.invitations.invitation_link_grant(&link, chat.time));
    let (mut chat, mut later) = parted(chat);
    chat.must("ana", "revoke_invitation", json!({"id": grant["id"]}));
    later.must("eva", "login", json!({"hash": "$argon2id$x", "grant": grant}));
    later.must("eva", "channel", json!({"channel": "obras"}));
    let report = merge(&mut chat, &mut later);
    assert!(names(&report, "had revoked", "eva") && names(&report, "new here", "#obras"), "{report}");
}

#[test]
fn a_channel_comes_back_although_a_read_marker_ends_at_a_mark() {
    let (mut chat, mut later) = parted(team());
    let target = later.messages()[0];
    let upto = later.must("bia", "mark_unread", json!({"target": target}));
    later.ask("bia", "read", json!({"channel": "cofre", "upto": upto})).expect("hers");
    delete(&mut chat, "bia", "cofre");
    merge(&mut chat, &mut later);
    assert_eq!(texts(&chat), ["segredo"]);
}

#[test]
fn too_many_names_for_one_channel_do_not_hold_up_later_messages() {
    let (mut chat, mut later) = parted(team());
    for number in 0..10 {
        chat.must("bia", "rename", json!({"channel": "cofre", "title": format!("aqui{number}")}));
        later.must("bia", "rename", json!({"channel": "cofre", "title": format!("ali{number}")}));
    }
    later.must("bia", "publish", json!({"channel": "cofre", "message": "depois"}));
    let backup = stream(exported(&mut later));
    let tallies = [("backup", Tally::default())].into();
    let inspection = backup::verify(&backup).expect("it is whole");
    take_all(&mut chat, &backup, &inspection, &Scope::default(), &tallies).expect("it goes on");
    assert_eq!(tallies["backup"].failed.get(), 1);
    assert_eq!(texts(&chat), ["segredo", "depois"]);
}

#[test]
fn a_pin_and_a_reaction_that_were_taken_back_later_stay_away() {
    let (mut original, mut chat) = parted(team());
    for service in ["pin", "react"] {
        for (side, remove) in [(&mut original, false), (&mut chat, true)] {
            let target = side.messages()[0];
            side.must("bia", service, json!({"target": target, "emoji": "👍", "remove": remove}));
        }
    }
    let before = Facts::of(&mut chat);
    merge(&mut chat, &mut original);
    assert_eq!(Facts::of(&mut chat), before);
}

#[test]
fn a_backup_brings_back_who_gets_in_but_opens_no_chat_that_is_in_use() {
    let is_open = |chat: &MemoryChat| {
        [
            accounts::is_open_to_newcomers(&chat.state, RegistrationRule::Auto),
            accounts::admits_keyless(&chat.state, RegistrationRule::Auto),
        ]
    };
    let (mut in_use, mut opened) = parted(team());
    in_use.must("ana", "publish", json!({"channel": "geral", "message": "só para nós"}));
    opened.must("ana", "admission", json!({"keyless": true}));
    opened.must("ana", "admission", json!({"registration": "open"}));
    merge(&mut in_use, &mut opened);
    assert_eq!(is_open(&in_use), [false; 2]);
    let mut empty = MemoryChat::new();
    merge(&mut empty, &mut opened);
    assert_eq!(is_open(&empty), [true; 2]);
}

#[test]
fn a_chat_that_was_closed_again_is_never_open_during_its_restore() {
    let mut original = team();
    for keys in [
        json!({"keyless": true}),
        json!({"registration": "open"}),
        json!({"keyless": false}),
        json!({"registration": "auto"}),
    ] {
        original.must("ana", "admission", keys);
    }
    let backup = stream(exported(&mut original));
    for answers in 1.. {
        let mut restored = MemoryChat::new();
        restored.answers_left = answers;
        let is_whole = import(&mut restored, &backup).is_ok();
        assert_eq!(
            restored.state.accounts.registration_rule(RegistrationRule::Auto),
            RegistrationRule::Auto,
            "after {answers} requests"
        );
        if is_whole {
            break;
        }
    }
}

#[test]
fn the_newer_decision_about_copies_on_devices_wins() {
    for is_off in [false, true] {
        let (mut older, mut newer) = parted(team());
        older.must("ana", "device_copies", json!({"off": !is_off}));
        newer.must("ana", "device_copies", json!({"off": is_off}));
        merge(&mut newer, &mut older);
        assert_eq!(newer.state.administration.are_device_copies_off(), is_off);
        merge(&mut older, &mut newer);
        assert_eq!(older.state.administration.are_device_copies_off(), is_off);
    }
}

#[test]
fn a_channel_comes_back_once_without_a_member_who_has_left_it_on_both_sides() {
    let (mut original, mut chat) = parted(team());
    for side in [&mut original, &mut chat] {
        side.must("caio", "leave", json!({"channel": "cofre"}));
    }
    delete(&mut chat, "bia", "cofre");
    merge(&mut chat, &mut original);
    assert!(reads(&mut chat, "bia", "cofre") && !reads(&mut chat, "caio", "cofre"));
}

#[test]
fn hundreds_of_disputed_edits_are_judged_and_named_one_by_one() {
    let mut original = team();
    for _ in 1..600 {
        original.must("caio", "publish", json!({"channel": "cofre", "message": "oi"}));
    }
    let (mut original, mut chat) = parted(original);
    for (side, text, step) in [(&mut original, "velho", 1), (&mut chat, "novo", 2)] {
        for target in side.messages().into_iter().step_by(step) {
            side.must("caio", "edit", json!({"target": target, "message": text}));
        }
    }
    let report = merge(&mut chat, &mut original);
    assert_eq!(texts(&chat), ["novo", "velho"].repeat(300));
    assert_eq!(report.matches("`edit` by caio").count(), 300);
}
