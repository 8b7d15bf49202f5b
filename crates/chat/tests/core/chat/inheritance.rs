//! Nothing is orphaned when somebody goes.

use papo_chat::channels;
use papo_fuzz::Orphans;
use papo_fuzz::chat::CHANNELS;
use papo_fuzz::samples::name;
use papo_protocol::log::{Name, Payload};
use papo_protocol::{CLUSTER_VERSION, ConversationId, Operation, Refusal};

use super::*;

/// The team, with Caio in `cofre` too, and Eva as an administrator outside it.
fn administered(mut chat: MemoryChat) -> MemoryChat {
    chat.must("ana", "invite", json!({"channel": "cofre", "user": "caio"}));
    chat.invite("eva", true);
    chat
}

fn owner(chat: &mut MemoryChat, reader: &str, channel: &str) -> Value {
    chat.ask(reader, "about", json!({"channel": channel})).expect("it can be read")["owner"].take()
}

fn expel(chat: &mut MemoryChat, user: &str) {
    chat.must("eva", "remove", json!({"user": user}));
}

/// Deletes the account, and returns the `with` of its conversations.
fn forget(chat: &mut MemoryChat, user: &str) -> String {
    let id = chat.user(user).expect("it has an account");
    chat.must(user, "forget", json!({}));
    Name::deleted_handle(id)
}

fn tell(chat: &mut MemoryChat, user: &str, dst: &str, message: &str) -> Index {
    chat.must(user, "message", json!({"dst": dst, "message": message}))
}

fn abandoned(chat: &mut MemoryChat, user: &str) -> Value {
    chat.ask(user, "directory", json!({})).expect("anybody may ask")["abandoned"].take()
}

fn operate(chat: &mut MemoryChat, service: &str, keys: Value) -> Result<Index, Refusal> {
    let operation = Operation::read(service, keys).expect("its keys").expect("an operation");
    let payload = chat.authorize("", operation).expect("it refers to no message");
    chat.append(None, false, None, payload)
}

fn finish_upgrade(chat: &mut MemoryChat) {
    chat.append(None, false, None, Payload::RaiseClusterVersion(CLUSTER_VERSION))
        .expect("it is never refused");
}

#[test]
fn a_private_channel_passes_to_its_oldest_active_member_for_good() {
    let mut chat = administered(team());
    expel(&mut chat, "bia");
    expel(&mut chat, "ana");
    assert_eq!(owner(&mut chat, "caio", "cofre"), "caio");
    assert_eq!(
        chat.tries("caio", "transfer", json!({"channel": "cofre", "user": "bia"})),
        Err(Refusal::Denied)
    );
    chat.must("caio", "invite", json!({"channel": "cofre", "user": "dora"}));
    chat.invite("ana", false);
    assert_eq!(owner(&mut chat, "ana", "cofre"), "caio");
    chat.must("caio", "leave", json!({"channel": "cofre"}));
    assert_eq!(owner(&mut chat, "ana", "cofre"), "ana");
    forget(&mut chat, "ana");
    assert_eq!(owner(&mut chat, "dora", "cofre"), "dora");
}

#[test]
fn a_bot_inherits_only_if_no_person_can_and_goes_with_its_maker() {
    let mut chat = team();
    chat.must("caio", "bot", json!({"name": "robo"}));
    chat.must("zeca", "login", json!({}));
    for user in ["robo", "zeca"] {
        chat.must("ana", "invite", json!({"channel": "cofre", "user": user}));
    }
    for (leaver, heir) in [("ana", "bia"), ("bia", "zeca"), ("zeca", "robo")] {
        chat.must(leaver, "leave", json!({"channel": "cofre"}));
        assert_eq!(owner(&mut chat, "robo", "cofre"), heir);
    }
    chat.must("robo", "invite", json!({"channel": "cofre", "user": "dora"}));
    assert_eq!(owner(&mut chat, "dora", "cofre"), "robo");
    forget(&mut chat, "caio");
    assert_eq!(owner(&mut chat, "dora", "cofre"), "dora");
}

#[test]
fn a_public_channel_passes_to_a_member_only_while_there_is_no_administrator() {
    let mut chat = team();
    let said = say(&mut chat, "ana", "geral", "adeus");
    forget(&mut chat, "ana");
    assert_eq!(owner(&mut chat, "caio", "geral"), "bia");
    chat.must("bia", "delete", json!({"target": said}));
    chat.must("bia", "remove", json!({"channel": "geral", "user": "eva"}));
    chat.invite("eva", true);
    assert_eq!(owner(&mut chat, "caio", "geral"), Value::Null);
    assert_eq!(chat.tries("bia", "archive", json!({"channel": "geral"})), Err(Refusal::Denied));
    // Her ban would leave the channel to nobody.
    chat.must("eva", "archive", json!({"channel": "geral"}));
}

#[test]
fn a_former_administrator_who_is_banned_from_a_channel_does_not_inherit_it() {
    let mut chat = team();
    chat.must("ana", "remove", json!({"channel": "geral", "user": "bia"}));
    chat.invite("bia", true);
    forget(&mut chat, "ana");
    for user in ["bia", "caio"] {
        chat.must(user, "join", json!({"channel": "geral"}));
    }
    operate(&mut chat, "role", json!({"user": "bia", "admin": false})).expect("an operator may");
    assert_eq!(owner(&mut chat, "caio", "geral"), "caio");
}

#[test]
fn an_abandoned_channel_that_is_made_public_passes_on_like_any_public_channel() {
    let mut chat = team();
    forget(&mut chat, "ana");
    forget(&mut chat, "bia");
    let cofre = json!({"channel": "cofre"});
    operate(&mut chat, "make_public", cofre.clone()).expect("it is private");
    assert_eq!(owner(&mut chat, "caio", "cofre"), Value::Null);

    chat.must("caio", "join", cofre.clone());
    assert_eq!(owner(&mut chat, "caio", "cofre"), "caio");

    chat.invite("eva", true);
    assert_eq!(owner(&mut chat, "caio", "cofre"), Value::Null);
    assert_eq!(chat.tries("caio", "archive", cofre.clone()), Err(Refusal::Denied));

    operate(&mut chat, "role", json!({"user": "eva", "admin": false})).expect("an operator may");
    chat.must("caio", "archive", cofre);
}

#[test]
fn the_last_active_member_cannot_leave_a_private_channel_but_can_delete_it() {
    let mut chat = administered(team());
    chat.must("ana", "leave", json!({"channel": "cofre"}));
    expel(&mut chat, "caio");
    let is_told = |chat: &mut MemoryChat, channel| {
        chat.ask("bia", "messages", json!({"channel": channel})).unwrap()["may"]["is_last_member"] == true
    };
    assert_eq!([is_told(&mut chat, "cofre"), is_told(&mut chat, "geral")], [true, false]);
    assert_eq!(chat.tries("bia", "leave", json!({"channel": "cofre"})), Err(Refusal::LastInChannel));
    chat.must("bia", "delete_channel", json!({"channel": "cofre"}));
}

#[test]
fn only_an_administrator_deletes_an_abandoned_channel_and_cannot_read_it() {
    let mut chat = administered(team());
    say(&mut chat, "ana", "cofre", "segredo");
    let cofre = json!({"channel": "cofre", "user": "eva"});
    for user in ["ana", "bia", "caio"] {
        assert_eq!(abandoned(&mut chat, "eva"), Value::Null);
        assert_eq!(chat.tries("eva", "delete_channel", cofre.clone()), Err(Refusal::NoSuchChannel));
        expel(&mut chat, user);
    }
    assert_eq!((abandoned(&mut chat, "eva"), abandoned(&mut chat, "dora")), (json!(["cofre"]), Value::Null));
    assert_eq!(chat.ask("eva", "messages", cofre.clone()), Err(Refusal::NoSuchChannel));
    for (user, service) in
        [("eva", "transfer"), ("eva", "invite"), ("eva", "join"), ("dora", "delete_channel")]
    {
        assert_eq!(chat.tries(user, service, cofre.clone()), Err(Refusal::NoSuchChannel), "{service}");
    }

    let mut returned = chat.clone();
    returned.invite("bia", false);
    assert_eq!(
        (owner(&mut returned, "bia", "cofre"), abandoned(&mut returned, "eva")),
        (json!("bia"), Value::Null)
    );

    chat.must("eva", "delete_channel", cofre);
    chat.purge();
    assert!(!is_stored(&chat, "segredo"));
    chat.must("dora", "channel", json!({"channel": "cofre"}));
}

#[test]
fn the_last_administrator_cannot_delete_their_account() {
    let mut chat = administered(team());
    assert_eq!(chat.tries("eva", "forget", json!({})), Err(Refusal::LastAdmin));
    chat.must("eva", "role", json!({"user": "dora", "admin": true}));
    forget(&mut chat, "eva");
}

#[test]
fn a_conversation_outlives_the_other_account() {
    let mut chat = team();
    let file = chat.upload("ana", "contrato.gif", b"termos", true).expect("it is stored");
    let own = chat.must("ana", "message", json!({"dst": "dora", "message": "meu contrato", "files": [file]}));
    let (theirs, other) =
        (tell(&mut chat, "dora", "ana", "resposta dela"), tell(&mut chat, "eva", "ana", "outra"));
    assert_eq!(chat.tries("ana", "delete", json!({"target": theirs})), Err(Refusal::NoSuchMessage));
    let (dora, eva) = (forget(&mut chat, "dora"), forget(&mut chat, "eva"));
    chat.must("dora", "login", json!({"hash": "$argon2id$"}));
    let page = |chat: &mut MemoryChat, user, with: &str| chat.ask(user, "messages", json!({"with": with}));

    let shown = page(&mut chat, "ana", &dora).expect("it is hers");
    assert_eq!((indices(&shown["messages"]), &shown["with"]), (vec![own, theirs], &json!(dora)));
    let (others, own_rights) = (["react", "pin"], ["edit", "delete", "react", "pin"]);
    assert_eq!(
        shown["may"],
        json!({"own": own_rights, "others": others, "departed": ["delete"], "here": []})
    );
    for (user, with, expected) in [
        ("ana", &*eva, vec![other]),
        ("ana", "dora", vec![]),
        ("dora", "ana", vec![]),
        ("bia", &*dora, vec![]),
    ] {
        assert_eq!(indices(&page(&mut chat, user, with).expect("it may be asked")["messages"]), expected);
    }
    let living = Name::deleted_handle(chat.user("bia").expect("she is there"));
    assert_eq!(page(&mut chat, "ana", &living), Err(Refusal::NoSuchUser));
    let found = chat.ask("ana", "search", json!({"query": "contrato"})).expect("she may search");
    assert_eq!((indices(&found["messages"]), &found["messages"][0]["with"]), (vec![own], &json!(dora)));

    chat.ask("ana", "read", json!({"with": dora, "upto": theirs})).expect("it is hers");
    chat.save_markers();
    let unread = chat.ask("ana", "unread", json!({})).expect("she may ask");
    let counts = list(&unread["conversations"]).iter().filter(|it| it["with"].is_string());
    assert_eq!(
        json!(counts.map(|it| [&it["with"], &it["unread"]]).collect::<Vec<_>>()),
        json!([[dora, 0], [eva, 1]])
    );

    for dst in [&dora, &living] {
        assert_eq!(
            chat.tries("ana", "message", json!({"dst": dst, "message": "oi"})),
            Err(Refusal::NoSuchRecipient)
        );
    }
    for (user, target) in [("dora", own), ("dora", theirs), ("bia", theirs)] {
        assert_eq!(chat.tries(user, "delete", json!({"target": target})), Err(Refusal::NoSuchMessage));
    }
    assert_eq!(
        chat.tries("ana", "edit", json!({"target": theirs, "message": "forjada"})),
        Err(Refusal::Denied)
    );
    chat.must("ana", "edit", json!({"target": own, "message": "novo contrato"}));
    for target in [own, theirs] {
        chat.must("ana", "delete", json!({"target": target}));
    }
    assert_eq!(page(&mut chat, "ana", &dora).expect("it is hers")["messages"], json!([]));
    assert!(!is_stored(&chat, "contrato") && !is_stored(&chat, "resposta dela"));
    assert_eq!(chat.ask("ana", "storage", json!({})).expect("she may ask")["account_used"], 0);
}

#[test]
fn an_edit_for_a_deleted_account_is_published_only_on_the_secret_inbox_of_its_author() {
    for has_password in [true, false] {
        let mut chat = team();
        chat.must("zeca", "login", if has_password { json!({"hash": "$argon2id$"}) } else { json!({}) });
        chat.must("davi", "login", json!({}));
        let target = tell(&mut chat, "zeca", "davi", "oi");
        forget(&mut chat, "davi");
        let edit = Operation::read("edit", json!({"target": target, "message": "segredo"}));
        let payload =
            chat.authorize("zeca", edit.expect("its keys").expect("an operation")).expect("it is his");
        let applied = chat.state.apply(&chat.entry(Some(&name("zeca")), true, None, payload));
        assert!(applied.view_update.is_some(), "it takes effect");
        let inbox =
            channels::topic(&chat.state, ConversationId::User(chat.user("zeca").expect("he is there")));
        assert_eq!(applied.delivery.map(|it| (it.topic, it.copy)), has_password.then_some((inbox, None)));
    }
}

#[test]
fn a_private_message_of_somebody_who_never_registered_can_be_deleted() {
    let mut chat = team();
    let target = tell(&mut chat, "visitante", "ana", "propaganda");
    chat.must("ana", "delete", json!({"target": target}));
    assert!(!is_stored(&chat, "propaganda"));
}

#[test]
fn the_members_of_a_group_delete_the_messages_of_those_who_are_gone() {
    let mut chat = administered(team());
    chat.must("ana", "group", json!({"users": ["bia", "caio", "dora"]}));
    let group = chat.state.channels.channels().next_back().expect("it was made").to_owned();
    let [of_ana, of_bia, of_caio] = ["ana", "bia", "caio"].map(|user| say(&mut chat, user, &group, "oi"));
    expel(&mut chat, "ana");
    forget(&mut chat, "bia");
    assert_eq!(chat.tries("dora", "delete", json!({"target": of_caio})), Err(Refusal::Denied));
    for target in [of_ana, of_bia] {
        assert_eq!(chat.tries("eva", "delete", json!({"target": target})), Err(Refusal::NoSuchMessage));
        chat.must("dora", "delete", json!({"target": target}));
    }
}

#[test]
fn the_conversation_of_two_deleted_accounts_is_erased() {
    let mut chat = team();
    // More than one step erases, and more than one read looks at.
    for number in 0..1200 {
        let (dst, message) = if number % 2 == 0 { ("eva", "entre elas") } else { ("ana", "para ana") };
        tell(&mut chat, "dora", dst, message);
    }
    let file = chat.upload("eva", "foto delas.gif", b"GIF", true).expect("it is stored");
    let target = chat.must("eva", "message", json!({"dst": "dora", "message": "antes", "files": [file]}));
    chat.must("eva", "edit", json!({"target": target, "message": "editada"}));
    tell(&mut chat, "dora", "dora", "nota dela");
    let dora = forget(&mut chat, "dora");
    chat.expire();
    let texts = ["entre elas", "editada", "foto delas", "nota dela"];
    assert_eq!(texts.map(|text| is_stored(&chat, text)), [true, true, true, false]);
    forget(&mut chat, "eva");
    chat.expire();
    assert_eq!(
        (texts.map(|text| is_stored(&chat, text)), chat.state.retention.account_to_sweep()),
        ([false; 4], None)
    );
    let unread = chat.ask("ana", "unread", json!({})).expect("she may ask");
    let kept = list(&unread["conversations"]).iter().find(|it| it["with"] == dora).expect("it is listed");
    assert_eq!(kept["unread"], 600);
}

fn make_hook(chat: &mut MemoryChat, channel: &str) -> u64 {
    let index = chat.must("ana", "hook", json!({"channel": channel, "name": "maria"}));
    let mut operation = chat.record(index).expect("it is a record").operation;
    operation.handler_mut().token_mut().expect("it makes a token").1.id()
}

#[test]
fn the_name_of_a_hook_is_free_once_its_last_hook_has_ended() {
    let mut chat = team();
    let hook = make_hook(&mut chat, "geral");
    make_hook(&mut chat, "cofre");
    let alert = say(&mut chat, "maria", "geral", "alerta");
    chat.must("ana", "revoke_token", json!({"id": hook}));
    assert_eq!(chat.tries("maria", "login", json!({})), Err(Refusal::UserExists));
    chat.must("ana", "delete_channel", json!({"channel": "cofre"}));

    let mut replaced = chat.clone();
    make_hook(&mut replaced, "geral");
    say(&mut replaced, "maria", "geral", "outro alerta");
    assert_eq!(replaced.tries("maria", "login", json!({})), Err(Refusal::UserExists));
    assert_eq!(chat.tries("bia", "bot", json!({"name": "maria"})), Err(Refusal::UserExists));
    chat.clone().must("maria", "sso_login", json!({"identity": "dela"}));

    chat.must("maria", "login", json!({}));
    let maria = chat.user("maria").expect("she has registered");
    assert_eq!(channels::topic(&chat.state, ConversationId::User(maria)).to_string(), "user:maria");
    for service in ["edit", "delete"] {
        assert_eq!(
            chat.tries("maria", service, json!({"target": alert, "message": "falso"})),
            Err(Refusal::Denied)
        );
    }
    say(&mut chat, "maria", "geral", "sou eu");
    let shown = page(&mut chat, json!({}));
    let authors: Vec<_> = list(&shown["messages"]).iter().map(|it| [&it["user"], &it["bot"]]).collect();
    assert_eq!(json!(authors), json!([["maria", true], ["maria", null]]));
    forget(&mut chat, "maria");
    assert!(!is_stored(&chat, "maria"));
}

#[test]
fn finishing_the_upgrade_repairs_what_is_orphaned_and_changes_nothing_before() {
    let mut chat = administered(team_of_version(2));
    chat.must("dora", "channel", json!({"channel": "sala", "private": true}));
    chat.must("dora", "leave", json!({"channel": "sala"}));
    let hook = make_hook(&mut chat, "geral");
    chat.must("ana", "revoke_token", json!({"id": hook}));
    let target = tell(&mut chat, "caio", "dora", "meu contrato");
    tell(&mut chat, "dora", "dora", "nota dela");
    forget(&mut chat, "dora");
    expel(&mut chat, "bia");
    chat.must("ana", "leave", json!({"channel": "cofre"}));
    let observe = |chat: &MemoryChat| {
        let mut chat = chat.clone();
        chat.expire();
        let tries = [
            ("caio", "archive", json!({"channel": "cofre"})),
            ("eva", "delete_channel", json!({"channel": "sala"})),
            ("caio", "delete", json!({"target": target})),
            ("maria", "login", json!({})),
        ];
        (
            tries.map(|(user, service, keys)| chat.tries(user, service, keys).is_ok()),
            is_stored(&chat, "nota dela"),
        )
    };
    assert_eq!(observe(&chat), ([false; 4], true));
    finish_upgrade(&mut chat);
    assert_eq!(observe(&chat), ([true; 4], false));
}

/// Acts at random, with more departures than [`MemoryChat::act`] has. Returns the first orphan.
fn orphan_after_a_step(
    chat: &mut MemoryChat,
    orphans: &mut Orphans,
    random: &mut fastrand::Rng,
) -> Option<String> {
    let [author, user] = [(); 2].map(|()| USERS[random.usize(..USERS.len())]);
    let known = chat.accepted.len();
    match random.u8(..30) {
        0 | 1 => chat.invite(user, random.u8(..3) == 0),
        2 | 3 => _ = chat.tries(author, "remove", json!({"user": user})),
        4 => _ = chat.tries(author, "forget", json!({})),
        5 => _ = operate(chat, "role", json!({"user": user, "admin": false})),
        6 if chat.state.cluster.cluster_version() >= 4 && random.u8(..3) == 0 => {
            let channel = CHANNELS[random.usize(..CHANNELS.len())];
            _ = operate(chat, "make_public", json!({"channel": channel}));
        }
        _ => chat.act(random),
    }
    chat.accepted[known..]
        .iter()
        .for_each(|update| orphans.accepted(&chat.tables.log[update.index as usize - 1]));
    orphans.find(&chat.state)
}

proptest::proptest! {
    #![proptest_config(papo_fuzz::cases(40))]

    #[test]
    fn nothing_is_orphaned_after_any_operation(seed: u64, steps_before_upgrade in 0..200) {
        let (mut chat, mut orphans, mut random) = (team_of_version(2), Orphans::default(), fastrand::Rng::with_seed(seed));
        chat.tables.log.iter().for_each(|entry| orphans.accepted(entry));
        for _ in 0..steps_before_upgrade {
            orphan_after_a_step(&mut chat, &mut orphans, &mut random);
        }
        finish_upgrade(&mut chat);
        assert_eq!(orphans.find(&chat.state), None, "after the upgrade");
        for _ in 0..200 {
            let orphan = orphan_after_a_step(&mut chat, &mut orphans, &mut random);
            assert_eq!(orphan, None, "after {:?}", chat.records().next_back());
        }
    }
}

#[test]
fn the_check_finds_the_orphans_of_the_version_before() {
    let mut chat = administered(team_of_version(2));
    let found = |chat: &MemoryChat| {
        let mut orphans = Orphans::default();
        chat.tables.log.iter().for_each(|entry| orphans.accepted(entry));
        orphans.find(&chat.state)
    };
    let said = tell(&mut chat, "dora", "bia", "adeus");
    assert_eq!(found(&chat), None);
    forget(&mut chat, "dora");
    assert_eq!(found(&chat), Some(format!("nobody can delete message {said}")));
    expel(&mut chat, "ana");
    assert_eq!(found(&chat).as_deref(), Some("nobody manages the channel cofre"));
}
