//! Display names, roles, default channels and invitation links.

use std::time::Duration;

use papo_chat::{Invitation, channels, invitations};
use papo_fuzz::samples::name;
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::Payload;
use papo_protocol::operation::Login;
use papo_protocol::{ConversationId, InvitationGrant, PasswordHash, Refusal, Signal};

use super::*;

/// The team, whose administrator is Eva.
fn administered() -> MemoryChat {
    let mut chat = team();
    chat.invite("eva", true);
    chat
}

fn person(chat: &mut MemoryChat, user: &str) -> Value {
    let people = chat.ask("ana", "people", json!({})).expect("she is there");
    list(&people["people"]).iter().find(|it| it["user"] == user).cloned().unwrap_or_default()
}

fn link(chat: &mut MemoryChat, author: &str, keys: Value) -> String {
    let index = chat.must(author, "invitation_link", keys);
    chat.state.invitations.invitation_link_at(index).expect("it is new")
}

fn grant(chat: &MemoryChat, invitation: &str) -> Option<InvitationGrant> {
    chat.state.invitations.invitation_link_grant(invitation, chat.time)
}

fn register(chat: &mut MemoryChat, user: &str, grant: Option<InvitationGrant>) -> Result<Index, Refusal> {
    chat.write(user, false, Login { hash: Some(PasswordHash::new("$argon2id$")), grant }.into())
}

#[test]
fn a_display_name_is_erased_when_it_is_replaced_or_its_account_is_deleted() {
    let mut chat = team();
    for display_name in ["Beatriz", "Bia Lima"] {
        chat.must("bia", "profile", json!({"display_name": display_name}));
    }
    assert_eq!(person(&mut chat, "bia"), json!({"user": "bia", "display_name": "Bia Lima"}));
    assert!(!is_stored(&chat, "Beatriz") && is_stored(&chat, "Bia Lima"));
    chat.must("bia", "forget", json!({}));
    assert!(!is_stored(&chat, "Bia Lima"));
    chat.must("bia", "login", json!({}));
    assert_eq!(person(&mut chat, "bia"), json!({"user": "bia"}));
}

#[test]
fn people_come_in_pages_without_gaps() {
    let mut chat = MemoryChat::new(TIME);
    let names: Vec<_> = (0..1001).map(|number| format!("pessoa {number}")).collect();
    for user in &names {
        chat.must(user, "login", json!({}));
    }
    let (mut found, mut sizes, mut after) = (Vec::new(), Vec::new(), Some(0));
    while after.is_some() {
        let page = chat.ask("pessoa 0", "people", json!({"after": after})).expect("a user");
        found.extend(list(&page["people"]).iter().map(|it| it["user"].clone()));
        sizes.push(list(&page["people"]).len());
        after = page["next"].as_u64();
    }
    assert_eq!((json!(found), sizes), (json!(names), vec![500, 500, 1]));
}

#[test]
fn administrators_appoint_and_dismiss_but_not_whom_an_operator_appointed_nor_the_last() {
    let mut chat = administered();
    chat.must("zeca", "login", json!({}));
    chat.must("eva", "remove", json!({"user": "dora"}));
    for (author, user, admin, expected) in [
        ("bia", "bia", true, Err(Refusal::Denied)),
        ("eva", "eva", false, Err(Refusal::LastAdmin)),
        ("eva", "zeca", true, Err(Refusal::NoPassword)),
        ("eva", "dora", true, Err(Refusal::Denied)),
        ("eva", "bia", true, Ok(())),
        ("bia", "eva", true, Ok(())),
        ("bia", "eva", false, Err(Refusal::Denied)),
        ("bia", "caio", true, Ok(())),
        ("caio", "bia", false, Ok(())),
        ("bia", "caio", false, Err(Refusal::Denied)),
    ] {
        let outcome = chat.tries(author, "role", json!({"user": user, "admin": admin}));
        assert_eq!(outcome.map(drop), expected, "{author} makes {user} {admin}");
    }
    assert_eq!(person(&mut chat, "eva"), json!({"user": "eva", "admin": true, "by_operator": true}));
    assert_eq!(person(&mut chat, "caio"), json!({"user": "caio", "admin": true}));
    assert_eq!(person(&mut chat, "dora"), json!({"user": "dora", "removed": true}));
    chat.must("eva", "role", json!({"user": "eva", "admin": false}));
}

#[test]
fn an_owner_chooses_a_default_channel_only_while_there_is_no_administrator() {
    let (mut chat, geral) = (team(), json!({"channel": "geral"}));
    assert_eq!(chat.tries("bia", "default_channel", geral.clone()), Err(Refusal::Denied));
    assert_eq!(chat.tries("ana", "default_channel", json!({"channel": "cofre"})), Err(Refusal::Denied));
    chat.must("ana", "default_channel", geral.clone());
    chat.invite("eva", true);
    assert_eq!(chat.tries("ana", "default_channel", geral.clone()), Err(Refusal::Denied));
    chat.must("eva", "default_channel", geral);
}

#[test]
fn a_newcomer_joins_the_default_channels_which_shows_in_messages_and_a_signal_but_not_in_history() {
    let mut chat = team();
    chat.must("ana", "channel", json!({"channel": "velho"}));
    for channel in ["geral", "velho"] {
        chat.must("ana", "default_channel", json!({"channel": channel}));
    }
    chat.must("ana", "archive", json!({"channel": "velho"}));
    let before = say(&mut chat, "ana", "geral", "antes");
    let at = chat.must("zeca", "login", json!({}));
    let update = chat.accepted.last().expect("it was accepted").clone();
    assert_eq!(update.timelines, [], "programs of earlier releases count what `history` returns");
    chat.live.announce(&chat.state, &update);
    let signals: Vec<_> = chat.live.signals.take_signals().into_iter().map(|(_, signal)| signal).collect();
    assert_eq!(signals, [Signal::MemberJoined { channel: "geral".into(), user: "zeca".into(), at }]);

    chat.must("zeca", "join", json!({"channel": "geral"}));
    say(&mut chat, "ana", "geral", "depois");
    let events = |chat: &mut MemoryChat, keys| {
        let page = page(chat, keys);
        json!(list(&page["events"]).iter().map(|it| [&it["service"], &it["by"]]).collect::<Vec<_>>())
    };
    assert_eq!(events(&mut chat, json!({"after": before})), json!([["join", "zeca"]]));
    assert_eq!(events(&mut chat, json!({"limit": 1})), json!([]), "it is older than the page");
    let all = ["ana", "bia", "caio", "zeca"].map(|user| ["join", user]);
    assert_eq!(events(&mut chat, json!({})), json!(all));
    let unread = chat.ask("zeca", "unread", json!({})).expect("he is there");
    assert_eq!(list(&unread["conversations"]).iter().map(|it| &it["unread"]).collect::<Vec<_>>(), [1]);

    chat.must("zeca", "join", json!({"channel": "velho"}));
    chat.must("zeca", "leave", json!({"channel": "geral"}));
    chat.invite("zeca", false);
    assert_eq!(joined(&chat, "zeca"), ["velho"], "he is not new");
}

fn joined<'a>(chat: &'a MemoryChat, user: &str) -> Vec<&'a str> {
    channels::joined(&chat.state, &name(user)).map(|(_, channel)| channel).collect()
}

#[test]
fn somebody_whose_name_was_imported_joins_the_default_channels_at_the_first_login() {
    let mut chat = team();
    let imported =
        Payload::Imported { operation: Login::default().into(), time: TIME, clock: Lamport::new(1) };
    chat.append(Some(&name("zeca")), false, None, imported).expect("the name is free");
    chat.must("ana", "default_channel", json!({"channel": "geral"}));
    register(&mut chat, "zeca", None).expect("nobody has registered it");
    assert_eq!(joined(&chat, "zeca"), ["geral"]);
}

#[test]
fn a_single_invitation_ends_when_its_issuer_is_dismissed_or_its_user_appointed() {
    for (user, admin) in [("bia", false), ("dora", true)] {
        let mut chat = administered();
        chat.must("eva", "role", json!({"user": "bia", "admin": true}));
        let invitation =
            Invitation { id: 1, until: WallTime::NEVER, is_admin: false, user: Some("dora".into()) };
        let invitation = invitations::sign_invitation_by(&chat.state, chat.user("bia"), &invitation)
            .expect("it is founded");
        assert!(invitations::invitation_grant(&chat.state, &invitation, &name("dora"), TIME).is_some());
        chat.must("eva", "role", json!({"user": user, "admin": admin}));
        assert_eq!(
            invitations::invitation_grant(&chat.state, &invitation, &name("dora"), TIME),
            None,
            "{user}"
        );
    }
}

#[test]
fn somebody_who_is_removed_from_a_private_channel_learns_by_whom() {
    let mut chat = team();
    chat.must("ana", "remove", json!({"channel": "cofre", "user": "bia"}));
    chat.live.announce(&chat.state, chat.accepted.last().expect("it was accepted"));
    let inbox = channels::topic(&chat.state, ConversationId::User(chat.user("bia").expect("she is there")));
    let left = Signal::MemberLeft { channel: "cofre".into(), user: "bia".into(), by: Some("ana".into()) };
    assert_eq!(chat.live.signals.take_signals(), [(inbox, left)]);
}

#[test]
fn members_add_colleagues_to_a_public_channel_but_end_no_ban() {
    let mut chat = team();
    chat.must("ana", "remove", json!({"channel": "geral", "user": "caio"}));
    for (author, channel, user, expected) in [
        ("dora", "geral", "eva", Err(Refusal::Denied)),
        ("bia", "cofre", "eva", Err(Refusal::Denied)),
        ("bia", "geral", "caio", Err(Refusal::Denied)),
        ("bia", "geral", "eva", Ok(())),
    ] {
        let outcome = chat.tries(author, "invite", json!({"channel": channel, "user": user}));
        assert_eq!(outcome.map(drop), expected, "{author} adds {user} to {channel}");
    }
}

/// The log of a release must be replayed with the outcomes that it had.
#[test]
fn before_the_second_version_members_add_nobody() {
    let mut chat = MemoryChat::of_version(1, TIME);
    for user in USERS {
        chat.must(user, "login", json!({}));
    }
    chat.must("ana", "channel", json!({"channel": "geral"}));
    chat.must("bia", "join", json!({"channel": "geral"}));
    assert_eq!(chat.tries("bia", "invite", json!({"channel": "geral", "user": "eva"})), Err(Refusal::Denied));
}

#[test]
fn a_link_lets_in_as_many_as_it_says_even_if_they_come_at_once() {
    let mut chat = administered();
    assert_eq!(chat.tries("bia", "invitation_link", json!({})), Err(Refusal::Denied));
    let invitation = link(&mut chat, "eva", json!({"uses": 2}));
    assert_eq!(grant(&chat, &format!("{invitation}0")), None);
    let granted = grant(&chat, &invitation);
    assert_eq!(register(&mut chat, "bia", granted), Err(Refusal::UserExists));
    register(&mut chat, "gil", granted).expect("the first");
    let open = chat.ask("eva", "invitations", json!({})).expect("she administers")["invitations"][0].take();
    assert_eq!(
        json!([open["invitation"], open["by"], open["uses"], open["used"]]),
        json!([invitation, "eva", 2, 1])
    );
    assert_eq!(chat.ask("gil", "invitations", json!({})), Err(Refusal::Denied));
    register(&mut chat, "hugo", granted).expect("the second");
    assert_eq!(register(&mut chat, "ivo", granted), Err(Refusal::InvitationUsed));
    assert_eq!(chat.ask("eva", "invitations", json!({})), Ok(json!({"invitations": []})));
}

#[test]
fn a_link_ends_when_it_expires_is_revoked_or_its_author_is_dismissed() {
    let mut chat = administered();
    chat.must("eva", "role", json!({"user": "bia", "admin": true}));
    let links = [("eva", 0), ("bia", 0), ("eva", 60), ("eva", 0)];
    let links = links.map(|(author, seconds)| link(&mut chat, author, json!({"expires_in": seconds})));
    let on_their_way = links.each_ref().map(|invitation| grant(&chat, invitation));
    let id =
        chat.ask("bia", "invitations", json!({})).expect("she administers")["invitations"][0]["id"].take();
    assert_eq!(chat.tries("caio", "revoke_invitation", json!({"id": id})), Err(Refusal::Denied));
    chat.must("bia", "revoke_invitation", json!({"id": id}));
    chat.must("eva", "role", json!({"user": "bia", "admin": false}));
    chat.time = chat.time.plus(Duration::from_secs(60));
    assert_eq!(
        links.each_ref().map(|invitation| grant(&chat, invitation).is_some()),
        [false, false, false, true]
    );
    let registered = on_their_way.map(|granted| register(&mut chat, "gil", granted).err());
    let used = Some(Refusal::InvitationUsed);
    assert_eq!(registered, [used, used, used, None]);
    let has_secret = |invitation: &String| is_stored(&chat, invitation.rsplit('.').next().expect("a secret"));
    assert_eq!(links.each_ref().map(has_secret), [false, false, true, true]);
}

#[test]
fn at_most_a_hundred_links_are_open() {
    let mut chat = administered();
    for _ in 0..100 {
        link(&mut chat, "eva", json!({}));
    }
    assert_eq!(chat.tries("eva", "invitation_link", json!({})), Err(Refusal::TooManyInvitations));
    chat.time = chat.time.plus(Duration::from_hours(7 * 24));
    link(&mut chat, "eva", json!({}));
}
