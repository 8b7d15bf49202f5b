//! Quotas: what counts against them, who pays, and what gives the room back.

use std::time::Duration;

use papo_chat::usage::{self, Excess, Quotas, Writer};
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::name;
use papo_protocol::log::RequestId;
use papo_protocol::query::{AccountUsage, StorageInfo, UsageOf};
use papo_protocol::{Operation, Refusal};
use serde_json::{Value, json};

use super::{busy_team, is_stored, say, team};

const NONE: Quotas = Quotas {
    disk: Quotas::NO_LIMIT,
    memory: Quotas::NO_LIMIT,
    log: Quotas::NO_LIMIT,
    residue: Quotas::NO_LIMIT,
    requests: Quotas::NO_LIMIT,
    names: Quotas::NO_LIMIT,
};

/// The team, with Eva as its administrator.
fn office() -> MemoryChat {
    let mut chat = team();
    chat.invite("eva", true);
    chat
}

fn check(chat: &MemoryChat, quotas: Quotas, user: &str, service: &str, keys: Value) -> Result<(), Excess> {
    let operation = Operation::read(service, keys).expect("its keys").expect("an operation");
    let payload = chat.authorize(user, operation).expect("it is allowed");
    let writer = Writer { name: Some(&name(user)), authenticated_user: chat.user(user) };
    quotas.check(&chat.state, chat.time, writer, payload.operation().expect("it has one"))
}

/// Writes until a quota refuses that. Returns how many writes have passed, and the refusal.
fn flood(
    chat: &mut MemoryChat,
    quotas: Quotas,
    user: &str,
    service: &str,
    keys: impl Fn(u64) -> Value,
) -> (u64, Excess) {
    for number in 0..2000 {
        let keys = keys(chat.state.last_applied());
        if let Err(excess) = check(chat, quotas, user, service, keys.clone()) {
            return (number, excess);
        }
        let _refused = chat.tries(user, service, keys);
    }
    panic!("{service} has no limit");
}

fn storage(chat: &MemoryChat, user: &str) -> StorageInfo {
    let mut reply = StorageInfo::default();
    usage::add_usage(&chat.state, &NONE, chat.time, chat.user(user).expect("a user"), &mut reply);
    reply
}

fn used(chat: &MemoryChat, user: &str) -> AccountUsage {
    storage(chat, user).usage.expect("everybody is told")
}

fn long(channel: &str) -> Value {
    json!({"channel": channel, "message": "x".repeat(1024)})
}

/// Does what a coordinator does after `delete_creations` and `delete_messages`.
fn clear(chat: &mut MemoryChat) {
    let mut begun = None;
    loop {
        let mut writes: Vec<_> =
            usage::next_deletions(&chat.state).into_iter().map(|(author, it)| (Some(author), it)).collect();
        if let Some(deletion) = papo_chat::messages::bulk_deletion(&chat.state, begun) {
            let (deletions, reached) = deletion.run(&chat.tables);
            writes.extend(deletions);
            begun = Some(reached);
        } else if writes.is_empty() {
            return chat.purge();
        }
        for (author, operation) in writes {
            let author = author.map(|author| chat.state.accounts.account_name(author));
            let id = RequestId::Operator(chat.state.last_applied().to_string());
            let _refused = chat.append(author.as_ref(), author.is_some(), Some(id), operation.into());
        }
    }
}

#[test]
fn each_kind_of_holding_ends_at_the_quota_of_its_maker_alone() {
    type Keys = fn(u64) -> Value;
    let kinds: [(&str, Keys); 6] = [
        ("channel", |number| json!({"channel": format!("c{number}"), "private": true})),
        ("rename", |number| json!({"channel": "geral", "title": format!("c{number}")})),
        ("hook", |number| json!({"channel": "geral", "name": format!("h{number}")})),
        ("token", |_| json!({"name": "t"})),
        ("upload", |_| json!({"name": "vazio", "size": 0})),
        ("schedule", |_| json!({"channel": "geral", "message": "oi", "at": "2025-11-10T12:00:00.000000Z"})),
    ];
    let quotas = Quotas { memory: 8 << 10, ..NONE };
    for (service, keys) in kinds {
        let mut chat = office();
        let (made, excess) = flood(&mut chat, quotas, "ana", service, keys);
        assert!(made > 3, "{service}");
        assert_eq!(excess, Excess::Refused(Refusal::MemoryQuota), "{service}");
        assert_eq!(check(&chat, quotas, "bia", service, keys(0)), Ok(()), "{service}");
        assert_eq!(check(&chat, quotas, "ana", "publish", long("geral")), Ok(()), "{service}");
    }
}

#[test]
fn deleting_a_channel_gives_back_all_that_was_in_it() {
    let mut chat = office();
    let (before, names) = (used(&chat, "ana"), chat.state.name_memory());
    chat.must("ana", "channel", json!({"channel": "obras", "private": true}));
    chat.must("ana", "invite", json!({"channel": "obras", "user": "bia"}));
    chat.must("ana", "subject", json!({"channel": "obras", "subject": "s".repeat(4000)}));
    chat.must("ana", "handle", json!({"channel": "obras", "handle": "equipe"}));
    chat.must("ana", "rename", json!({"channel": "obras", "title": "sala"}));
    let file = chat.upload("ana", "a.gif", &[1; 5000], true).expect("it is stored");
    let target = chat.must("ana", "publish", json!({"channel": "sala", "message": "oi", "files": [file]}));
    chat.must("ana", "edit", json!({"target": target, "message": "y".repeat(2000)}));
    let during = used(&chat, "ana");
    assert!(during.disk > 11_000 && during.memory > before.memory + 7000, "{during:?}");
    chat.must("ana", "delete_channel", json!({"channel": "sala"}));
    chat.purge();
    assert_eq!((used(&chat, "ana"), chat.state.name_memory()), (before, names));
}

#[test]
fn long_messages_end_at_the_quota_until_they_are_deleted_or_expire() {
    let (mut chat, quotas) = (office(), Quotas { disk: 20 << 10, ..NONE });
    assert_eq!(
        flood(&mut chat, quotas, "bia", "publish", |_| long("geral")),
        (10, Excess::Refused(Refusal::DiskQuota))
    );
    assert_eq!(check(&chat, quotas, "bia", "publish", json!({"channel": "geral", "message": "oi"})), Ok(()));
    assert_eq!(check(&chat, quotas, "ana", "publish", long("geral")), Ok(()));
    chat.must("ana", "delete", json!({"target": chat.state.last_applied()}));
    assert_eq!(flood(&mut chat, quotas, "bia", "publish", |_| long("geral")).0, 1);
    chat.must("ana", "retention", json!({"channel": "geral", "days": 1}));
    chat.time = chat.time.plus(Duration::from_hours(48));
    say(&mut chat, "ana", "geral", "hoje");
    chat.expire();
    assert_eq!(used(&chat, "bia").disk, 0);
}

#[test]
fn uploads_count_from_when_they_are_announced() {
    let (mut chat, quotas) = (office(), Quotas { disk: 3000, ..NONE });
    let announced = flood(&mut chat, quotas, "bia", "upload", |_| json!({"name": "a", "size": 1000}));
    assert_eq!(announced, (3, Excess::Refused(Refusal::DiskQuota)));
}

#[test]
fn even_refused_writes_use_up_the_allowance_and_time_gives_it_back() {
    for quotas in [Quotas { log: 51_200, ..NONE }, Quotas { requests: 100, ..NONE }] {
        let mut chat = office();
        let lost = |_| json!({"channel": "nenhum", "message": "oi"});
        assert_eq!(
            flood(&mut chat, quotas, "dora", "publish", lost),
            (100, Excess::Refused(Refusal::WriteQuota))
        );
        assert_eq!(check(&chat, quotas, "ana", "publish", lost(0)), Ok(()));
        let slowed = Excess::Slowed(chat.user("dora").expect("a user"));
        assert_eq!(flood(&mut chat, quotas, "dora", "leave", |_| json!({"channel": "geral"})), (25, slowed));
        chat.time = chat.time.plus(Duration::from_hours(24 * 30));
        assert!(flood(&mut chat, quotas, "dora", "publish", lost).0 > 50);
    }
}

#[test]
fn long_lists_and_erased_long_texts_count_with_their_size() {
    let retries: Vec<_> =
        (0..100).map(|part| json!({"index": u32::MAX, "part": 1000 + part, "left": 3})).collect();
    let refused = Excess::Refused(Refusal::WriteQuota);
    let heard = |keys: Value| {
        let quotas = Quotas { log: 51_200, ..NONE };
        flood(&mut office(), quotas, "dora", "heard", |_| keys.clone()).0
    };
    assert!(heard(json!({"upto": 1, "retries": retries})) < 60);
    assert!(heard(json!({"upto": 1})) > 400);

    let (mut chat, quotas) = (office(), Quotas { disk: 20 << 10, ..NONE });
    for _ in 0..20 {
        assert_eq!(check(&chat, quotas, "dora", "publish", long("geral")), Ok(()));
        let target = chat.must("dora", "publish", long("geral"));
        chat.must("dora", "delete", json!({"target": target}));
    }
    assert_eq!(check(&chat, quotas, "dora", "publish", long("geral")), Err(refused));
    assert_eq!(check(&chat, quotas, "dora", "publish", json!({"channel": "geral", "message": "oi"})), Ok(()));
    chat.time = chat.time.plus(Duration::from_hours(1));
    assert_eq!(check(&chat, quotas, "dora", "publish", long("geral")), Ok(()));
}

#[test]
fn what_can_be_erased_does_not_count_as_written_for_good() {
    let (mut chat, quotas) = (office(), Quotas { log: 10_000, ..NONE });
    chat.upload("dora", "a.gif", &[1; 50_000], true).expect("it is stored");
    for _ in 0..3 {
        chat.must("dora", "schedule", json!({"channel": "geral", "message": "x".repeat(8000), "now": true}));
    }
    assert_eq!(check(&chat, quotas, "dora", "publish", json!({"channel": "geral", "message": "oi"})), Ok(()));
}

#[test]
fn a_guest_has_quotas_that_a_deactivation_does_not_reset() {
    let (mut chat, quotas) = (office(), Quotas { disk: 20 << 10, ..NONE });
    let refused = Excess::Refused(Refusal::DiskQuota);
    chat.must("eva", "guest", json!({"user": "caio"}));
    assert_eq!(flood(&mut chat, quotas, "caio", "publish", |_| long("geral")), (10, refused));
    chat.must("eva", "deactivate", json!({"user": "caio"}));
    assert_eq!(storage(&chat, "eva").heaviest[0].user.as_deref(), Some("caio"));
    chat.must("eva", "reactivate", json!({"user": "caio"}));
    assert_eq!(check(&chat, quotas, "caio", "publish", long("geral")), Err(refused));
}

#[test]
fn an_import_leaves_its_authors_their_allowance_of_writes() {
    let (mut chat, quotas) = (office(), Quotas { log: 10_000, requests: 50, ..NONE });
    for _ in 0..300 {
        super::search::import(&mut chat, "de 2019", 1);
    }
    assert_eq!(check(&chat, quotas, "caio", "publish", json!({"channel": "geral", "message": "oi"})), Ok(()));
}

#[test]
fn writing_and_deleting_cannot_fill_the_memory() {
    let (mut chat, quotas) = (office(), Quotas { residue: 1000, ..NONE });
    let hello = json!({"channel": "geral", "message": "oi"});
    for _ in 0..100 {
        let target = chat.must("bia", "publish", hello.clone());
        chat.must("bia", "delete", json!({"target": target}));
    }
    assert_eq!(check(&chat, quotas, "bia", "publish", hello), Err(Excess::Refused(Refusal::WriteQuota)));
}

#[test]
fn a_member_pays_for_their_bots_and_hooks_and_an_administrator_does_not() {
    let mut chat = team();
    chat.must("ana", "bot", json!({"name": "robo"}));
    chat.must("ana", "hook", json!({"channel": "geral", "name": "alertas"}));
    chat.must("bia", "channel", json!({"channel": "obras"}));
    chat.must("bia", "hook", json!({"channel": "obras", "name": "alertas"}));
    for (writer, channel) in [("robo", "geral"), ("alertas", "geral"), ("alertas", "obras")] {
        chat.must(writer, "publish", long(channel));
    }
    assert_eq!(["ana", "robo", "bia"].map(|user| used(&chat, user).disk), [4096, 4096, 2048]);
    chat.invite("eva", true);
    chat.must("eva", "bot", json!({"name": "vigia"}));
    chat.must("vigia", "publish", long("geral"));
    assert_eq!(["eva", "vigia"].map(|user| used(&chat, user).disk), [0, 2048]);
}

#[test]
fn a_member_who_copies_the_name_of_a_hook_pays_for_it() {
    let mut chat = team();
    chat.invite("eva", true);
    for number in 0..8 {
        let channel = format!("obras{number}");
        chat.must("bia", "channel", json!({"channel": channel}));
        for maker in ["eva", "bia", "eva"] {
            chat.must(maker, "hook", json!({"channel": channel, "name": "alertas"}));
        }
        chat.must("alertas", "publish", long(&channel));
    }
    assert_eq!(used(&chat, "bia").disk, 8 * 2048);
}

#[test]
fn claiming_a_name_uses_up_nothing_of_its_owner() {
    let (mut chat, quotas) = (office(), Quotas { requests: 20, ..NONE });
    let claimed = Operation::read("publish", long("geral")).expect("its keys").expect("an operation");
    for _ in 0..50 {
        assert_eq!(chat.write("bia", false, claimed.clone()), Err(Refusal::NotAuthenticated));
    }
    assert_eq!(check(&chat, quotas, "bia", "publish", long("geral")), Ok(()));
    assert_eq!(check(&chat, quotas, "nova", "login", json!({})), Ok(()));
}

#[test]
fn the_last_names_are_kept_for_newcomers() {
    let (mut chat, quotas) = (office(), Quotas { names: 16_000, ..NONE });
    let full = Excess::Refused(Refusal::NamesFull);
    assert_eq!(
        flood(&mut chat, quotas, "ana", "channel", |number| json!({"channel": format!("c{number}")})).1,
        full
    );
    for number in 0..10 {
        let user = format!("nova{number}");
        assert_eq!(check(&chat, quotas, &user, "login", json!({})), Ok(()));
        chat.must(&user, "login", json!({}));
    }
    assert_eq!(check(&chat, quotas, "tarde", "login", json!({})), Err(full));
    assert_eq!(check(&chat, quotas, "ana", "delete_channel", json!({"channel": "geral"})), Ok(()));
}

#[test]
fn clients_without_a_login_leave_names_for_channels() {
    let (mut chat, quotas) = (office(), Quotas { names: 16_000, ..NONE });
    let hello = Operation::read("publish", json!({"channel": "geral", "message": "oi"}));
    let hello = hello.expect("its keys").expect("an operation");
    let is_admitted = |number: &u32| {
        let stranger = name(&format!("estranho{number}"));
        let writer = Writer { name: Some(&stranger), authenticated_user: None };
        let is_admitted = quotas.check(&chat.state, chat.time, writer, &hello).is_ok();
        if is_admitted {
            let _refused = chat.append(Some(&stranger), false, None, hello.clone().into());
        }
        is_admitted
    };
    assert!((0..100).take_while(is_admitted).count() < 20);
    assert_eq!(check(&chat, quotas, "ana", "channel", json!({"channel": "obras"})), Ok(()));
}

#[test]
fn a_channel_stays_if_somebody_writes_in_it_while_its_deletion_is_on_the_way() {
    let mut chat = office();
    chat.must("bia", "channel", json!({"channel": "obras"}));
    chat.must("eva", "delete_creations", json!({"user": "bia"}));
    let [(_, deletion)] = usage::next_deletions(&chat.state).try_into().expect("she has one channel");
    say(&mut chat, "caio", "obras", "bom dia");
    let id = Some(RequestId::Operator("1".to_owned()));
    assert!(chat.append(Some(&name("eva")), true, id, deletion.into()).is_err());
    assert!(is_stored(&chat, "bom dia") && usage::next_deletions(&chat.state).is_empty());
    chat.must("eva", "delete_channel", json!({"channel": "obras"}));
}

#[test]
fn a_member_gets_only_half_of_the_commands() {
    let mut chat = team();
    chat.must("ana", "bot", json!({"name": "robo"}));
    let command = |number| json!({"bot": "robo", "name": format!("c{number}")});
    assert_eq!(
        flood(&mut chat, NONE, "ana", "command", command),
        (500, Excess::Refused(Refusal::ShareQuota))
    );
}

#[test]
fn an_administrator_clears_away_a_flood_and_spares_what_others_use() {
    let mut chat = team();
    let names = chat.state.name_memory();
    chat.must("bia", "bot", json!({"name": "robo"}));
    chat.invite("eva", true);
    for number in 0..100 {
        let channel = format!("lixo{number}");
        chat.must("bia", "channel", json!({"channel": channel, "private": true}));
        chat.must("bia", "invite", json!({"channel": channel, "user": "caio"}));
        chat.must("bia", "publish", long(&channel));
    }
    chat.must("bia", "group", json!({"users": ["caio", "dora"]}));
    chat.must("bia", "channel", json!({"channel": "obras"}));
    chat.must("bia", "handle", json!({"channel": "obras", "handle": "equipe"}));
    chat.must("bia", "hook", json!({"channel": "obras", "name": "alertas"}));
    for writer in ["caio", "alertas", "robo"] {
        say(&mut chat, writer, "obras", &format!("de {writer}"));
    }
    let file = chat.upload("bia", "a.gif", &[1; 5000], true).expect("it is stored");
    chat.must("bia", "add_emoji", json!({"name": "lixo", "file": file}));
    chat.upload("bia", "b.gif", &[1; 5000], true).expect("it is stored");
    assert_eq!(storage(&chat, "eva").heaviest[0], used(&chat, "bia"));
    assert_eq!(storage(&chat, "ana").heaviest, []);

    assert_eq!(chat.tries("ana", "delete_creations", json!({"user": "bia"})), Err(Refusal::Denied));
    assert_eq!(chat.tries("eva", "delete_channel", json!({"channel": "lixo0"})), Err(Refusal::NoSuchChannel));
    chat.must("eva", "deactivate", json!({"user": "bia"}));
    chat.must("eva", "delete_creations", json!({"user": "bia"}));
    say(&mut chat, "caio", "lixo7", "ainda serve");
    assert!(used(&chat, "bia").clearing);
    clear(&mut chat);
    assert_eq!(chat.state.channels.channels().collect::<Vec<_>>(), ["geral", "cofre", "lixo7", "obras"]);
    assert_eq!(["de caio", "de alertas", "de robo"].map(|text| is_stored(&chat, text)), [true, false, false]);
    assert_eq!(chat.state.name_memory(), names + 2 * 400);
    let left = used(&chat, "bia");
    assert_eq!((left.channels, left.bots, left.files, left.disk, left.clearing), (2, 0, 0, 2048, false));
}

#[test]
fn the_channels_of_deleted_accounts_are_shown_together_and_can_be_cleared_away() {
    let mut chat = office();
    for user in ["bia", "caio"] {
        chat.must(user, "channel", json!({"channel": format!("de {user}"), "private": true}));
        chat.must("eva", "forget", json!({"user": user}));
    }
    let of_deleted =
        |chat: &MemoryChat| storage(chat, "eva").heaviest.into_iter().find(|it| it.of == UsageOf::Deleted);
    assert_eq!(of_deleted(&chat).map(|usage| (usage.user, usage.channels)), Some((None, 2)));
    chat.must("eva", "delete_creations", json!({}));
    clear(&mut chat);
    assert_eq!((of_deleted(&chat), chat.state.channels.channels().len()), (None, 2));
}

#[test]
fn the_counts_are_those_of_the_chat_whatever_has_happened() {
    for seed in 0..5 {
        let mut chat = busy_team(seed, 400);
        chat.must("nova", "login", json!({"hash": "$argon2id$"}));
        chat.invite("nova", true);
        let all = storage(&chat, "nova").heaviest;
        let sum = |count: fn(&AccountUsage) -> u32| all.iter().map(count).sum::<u32>() as usize;
        assert_eq!(sum(|usage| usage.channels), chat.state.channels.channels().len(), "{seed}");
        assert_eq!(sum(|usage| usage.files) as u64, chat.state.files.file_usage().files, "{seed}");
    }
}

#[test]
fn a_scheduled_message_that_a_backup_has_without_its_text_holds_nothing() {
    let mut chat = office();
    let before = used(&chat, "ana").memory;
    let keys = json!({"channel": "geral", "at": "2025-11-10T12:00:00.000000Z"});
    let textless = Operation::read("schedule", keys).expect("its keys").expect("an operation");
    chat.append(Some(&name("ana")), true, None, textless.into()).expect("it is stored");
    assert_eq!(used(&chat, "ana").memory, before);
}

#[test]
fn clearing_spares_a_name_of_hooks_that_somebody_else_uses_before_or_meanwhile() {
    let in_geral = json!({"channel": "geral", "name": "alertas"});
    for is_operators in [true, false] {
        let mut chat = office();
        if is_operators {
            let hook = Operation::read("hook", &in_geral).expect("its keys").expect("an operation");
            let payload = chat.authorize("eva", hook).expect("it is allowed");
            chat.append(None, false, None, payload).expect("an operator may");
            say(&mut chat, "alertas", "geral", "disco cheio");
        }
        chat.must("bia", "channel", json!({"channel": "obras"}));
        chat.must("bia", "hook", json!({"channel": "obras", "name": "alertas"}));
        say(&mut chat, "alertas", "obras", "lixo");
        chat.must("eva", "delete_creations", json!({"user": "bia"}));
        if !is_operators {
            chat.must("ana", "hook", in_geral.clone());
            say(&mut chat, "alertas", "geral", "disco cheio");
        }
        clear(&mut chat);
        assert_eq!(
            ["disco cheio", "lixo"].map(|text| is_stored(&chat, text)),
            [true, false],
            "{is_operators}"
        );
    }
}
