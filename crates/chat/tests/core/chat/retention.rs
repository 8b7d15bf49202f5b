//! Retention: who sets it, what it erases, and what it leaves.

use std::time::Duration;

use papo_chat::{Sweeper, channels, files};
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::name;
use papo_protocol::clock::{Instant, Lamport, WallTime};
use papo_protocol::log::{Index, Name, NameKind, Payload};
use papo_protocol::operation::{EditMessage, SendToChannel, SetRetention};
use papo_protocol::{CHUNK_BYTES, Expiry, Operation, Refusal, Signal, Timeline};
use serde_json::{Value, json};

use super::{busy_team, indices, is_stored, list, page, reply, say, team};

const DAY: Duration = Duration::from_hours(24);

fn pass(chat: &mut MemoryChat, days: u32) {
    chat.time = chat.time.plus(DAY * days);
}

fn days_ago(chat: &MemoryChat, days: i64) -> WallTime {
    chat.time.shifted(-days * 86_400_000_000_000)
}

/// Sets an age as an operator.
fn set(chat: &mut MemoryChat, channel: Option<&str>, days: u32) {
    let setting = SetRetention::new(channel.map(|channel| name(channel).into()), days);
    chat.append(None, false, None, Operation::from(setting).into()).expect("an operator may");
}

fn import(chat: &mut MemoryChat, channel: &str, text: &str, time: WallTime) -> Index {
    let operation = SendToChannel::new(name(channel).into(), text.into()).into();
    let payload = Payload::Imported { operation, time, clock: Lamport::new(1) };
    chat.append(Some(&name("ana")), false, None, payload).expect("it is imported")
}

/// The first entry that a coordinator would log now.
fn first_expiry(chat: &MemoryChat) -> Expiry {
    let mut sweeper = Sweeper::default();
    let read = sweeper.next(&chat.state, chat.now, chat.time).expect("something is due");
    sweeper.read(&chat.state, read.run(&chat.tables)).expect("it is found")
}

fn log(chat: &mut MemoryChat, expiry: Expiry) -> Result<Index, Refusal> {
    chat.append(None, false, None, Payload::Expire(Box::new(expiry)))
}

#[test]
fn owners_set_the_age_of_their_channel_and_administrators_that_of_the_chat() {
    let mut chat = team();
    chat.invite("eva", true);
    chat.must("ana", "group", json!({"users": ["bia", "eva"]}));
    let group = chat.state.channels.channels().last().expect("it was made").to_owned();
    for (user, channel, outcome) in [
        ("ana", Some("geral"), Ok(())),
        ("ana", Some("cofre"), Ok(())),
        ("eva", Some("geral"), Ok(())),
        ("bia", Some("geral"), Err(Refusal::Denied)),
        ("eva", Some("cofre"), Err(Refusal::NoSuchChannel)),
        ("eva", Some("nenhum"), Err(Refusal::NoSuchChannel)),
        ("eva", Some(&group), Err(Refusal::Denied)),
        ("ana", None, Err(Refusal::Denied)),
        ("eva", None, Ok(())),
    ] {
        let keys = json!({"channel": channel, "days": if channel.is_some() { 7 } else { 90 }});
        assert_eq!(chat.tries(user, "retention", keys).map(drop), outcome, "{user} in {channel:?}");
    }
    let policy = chat.ask("caio", "retention_policy", json!({}));
    assert_eq!(
        policy,
        Ok(json!({"days": 90, "may_set": false, "channels": [{"channel": "geral", "days": 7}]}))
    );
    assert_eq!(chat.ask("bia", "about", json!({"channel": "cofre"})).expect("a member")["retention_days"], 7);
    let event = list(&page(&mut chat, json!({}))["events"]).last().expect("it is shown").clone();
    assert_eq!([&event["service"], &event["by"], &event["days"]], ["retention", "eva", "7"]);

    let (operation, time) = (SetRetention::new(None, 1).into(), chat.time);
    let imported = Payload::Imported { operation, time, clock: Lamport::new(1) };
    assert_eq!(chat.append(None, false, None, imported), Err(Refusal::Denied), "another system sets nothing");
    chat.must("ana", "delete_channel", json!({"channel": "geral"}));
    assert_eq!(chat.ask("caio", "retention_policy", json!({})).expect("a session")["channels"], json!([]));
}

#[test]
fn nothing_is_erased_by_default_and_the_shorter_age_applies() {
    let mut chat = team();
    say(&mut chat, "ana", "geral", "no geral");
    say(&mut chat, "ana", "cofre", "no cofre");
    chat.must("ana", "message", json!({"dst": "bia", "message": "em particular"}));
    chat.must("ana", "archive", json!({"channel": "cofre"}));
    assert!(chat.tries("ana", "publish", json!({"channel": "nenhum", "message": "recusada"})).is_err());
    let stored = |chat: &mut MemoryChat| {
        chat.expire();
        ["no geral", "no cofre", "em particular", "recusada"].map(|text| is_stored(chat, text))
    };
    pass(&mut chat, 10);
    assert_eq!(stored(&mut chat), [true, true, true, false]);
    for (channel, days) in [(None, 30), (Some("geral"), 365), (Some("cofre"), 10)] {
        set(&mut chat, channel, days);
    }
    assert_eq!(stored(&mut chat), [true, true, true, false], "ten days are not older than ten days");
    chat.time = chat.time.shifted(1);
    assert_eq!(stored(&mut chat), [true, false, true, false]);
    pass(&mut chat, 20);
    assert_eq!(stored(&mut chat), [false; 4]);
}

#[test]
fn an_expired_message_goes_with_all_that_belongs_to_it() {
    let mut chat = team();
    let file = chat.upload("ana", "planta.gif", b"GIF", true).expect("there is no limit");
    let keys = json!({"channel": "geral", "message": "@bia veja", "mentions": ["bia"], "files": [file]});
    let old = chat.must("ana", "publish", keys);
    pass(&mut chat, 20);
    chat.must("ana", "edit", json!({"target": old, "message": "@bia corrigida", "mentions": ["bia"]}));
    chat.must("caio", "react", json!({"target": old, "emoji": "👍"}));
    chat.must("caio", "pin", json!({"target": old}));
    let young = say(&mut chat, "ana", "geral", "recente");
    pass(&mut chat, 11);
    set(&mut chat, Some("geral"), 30);
    chat.expire();

    assert_eq!(
        ["corrigida", "planta.gif", "recente"].map(|text| is_stored(&chat, text)),
        [false, false, true]
    );
    assert_eq!((chat.state.files.file_info(file), chat.state.files.file_usage().files), (None, 0));
    let shown = page(&mut chat, json!({}));
    assert_eq!((indices(&shown["messages"]), &shown["older"]), (vec![young], &json!(false)));
    assert_eq!(page(&mut chat, json!({"pinned": true}))["messages"], json!([]));
    let unread = chat.ask("bia", "unread", json!({})).expect("a session")["conversations"][0].take();
    assert_eq!([&unread["unread"], &unread["mentions"]], [1, 0]);
    let record = json!(chat.record(old).expect("history has its place").operation.fields());
    assert_eq!((&record["message"], &record["expired"]), (&Value::Null, &json!(true)));
    for service in ["edit", "delete", "react", "pin", "publish"] {
        let keys =
            json!({"target": old, "reply_to": old, "channel": "geral", "message": "oi", "emoji": "👍"});
        assert_eq!(chat.tries("ana", service, keys), Err(Refusal::NoSuchMessage), "{service}");
    }
}

#[test]
fn a_thread_outlives_its_root_until_its_last_reply_expires() {
    let mut chat = team();
    set(&mut chat, None, 10);
    let root = say(&mut chat, "ana", "geral", "a pergunta");
    reply(&mut chat, "bia", root);
    pass(&mut chat, 8);
    let young = reply(&mut chat, "caio", root);
    pass(&mut chat, 3);
    chat.expire();
    let shown = page(&mut chat, json!({}))["messages"][0].take();
    assert_eq!(
        [&shown["index"], &shown["message"], &shown["replies"]],
        [&json!(root), &Value::Null, &json!(1)]
    );
    let later = reply(&mut chat, "ana", young);
    assert_eq!(indices(&page(&mut chat, json!({"thread": root}))["messages"]), [young, later]);
    pass(&mut chat, 11);
    chat.expire();
    assert_eq!(page(&mut chat, json!({}))["messages"], json!([]));
    assert_eq!(page(&mut chat, json!({"thread": root}))["messages"], json!([]));
}

#[test]
fn the_age_of_an_imported_message_counts_from_when_it_was_first_written() {
    for channel in [None, Some("geral")] {
        let mut chat = team();
        set(&mut chat, channel, 30);
        let mut sweeper = Sweeper::default();
        say(&mut chat, "ana", "geral", "daqui");
        chat.sweep(&mut sweeper);
        let times = [days_ago(&chat, 29), days_ago(&chat, 31), WallTime::UNIX_EPOCH, days_ago(&chat, -900)];
        let texts = ["quase", "antiga", "sem data", "do futuro"];
        for (text, time) in texts.into_iter().zip(times) {
            import(&mut chat, "geral", text, time);
        }
        for (days, expected) in
            [(0, [true, false, true, true]), (2, [false, false, true, true]), (29, [false; 4])]
        {
            pass(&mut chat, days);
            chat.sweep(&mut sweeper);
            assert_eq!(texts.map(|text| is_stored(&chat, text)), expected, "{channel:?} after {days} days");
        }
    }
}

#[test]
fn what_happens_between_finding_and_erasing_is_not_lost() {
    let mut chat = team();
    let old = say(&mut chat, "ana", "geral", "antiga");
    set(&mut chat, None, 10);
    pass(&mut chat, 11);

    let mut changed = chat.clone();
    set(&mut changed, None, 0);
    assert_eq!(log(&mut changed, first_expiry(&chat)), Err(Refusal::Denied), "it was turned off");
    let mut early = chat.clone();
    early.time = days_ago(&chat, 2);
    assert_eq!(log(&mut early, first_expiry(&chat)), Err(Refusal::Denied), "the log's time is not that far");
    assert!(is_stored(&changed, "antiga") && is_stored(&early, "antiga"));

    let expiry = first_expiry(&chat);
    let edit =
        chat.authorize("ana", EditMessage::new(old, "tarde demais".into()).into()).expect("it is there");
    let time = days_ago(&chat, 100);
    import(&mut chat, "geral", "importada", time);
    log(&mut chat, expiry).expect("it is due");
    assert_eq!(chat.append(Some(&name("ana")), true, None, edit), Err(Refusal::NoSuchMessage));
    chat.expire();
    assert_eq!(["antiga", "tarde demais", "importada"].map(|text| is_stored(&chat, text)), [false; 3]);

    say(&mut chat, "ana", "geral", "primeira");
    pass(&mut chat, 11);
    let expiry = first_expiry(&chat);
    say(&mut chat, "ana", "geral", "enquanto isso");
    log(&mut chat, expiry).expect("it is due");
    pass(&mut chat, 11);
    chat.expire();
    assert!(!is_stored(&chat, "enquanto isso"));
}

#[test]
fn a_long_history_goes_in_small_steps_and_then_nothing_is_read() {
    let mut chat = team();
    let channels: Vec<String> = (0..1000).map(|number| format!("canal{number}")).collect();
    for channel in &channels {
        chat.must("ana", "channel", json!({"channel": channel}));
        set(&mut chat, Some(channel), 30);
    }
    let (old, young) = (days_ago(&chat, 400), days_ago(&chat, 5));
    for number in 0..17_000 {
        let channel = if number % 2 == 0 { "geral" } else { &channels[number / 2 % 1000] };
        let (text, time) = if number % 100 < 2 { ("fica", young) } else { ("sai", old) };
        import(&mut chat, channel, text, time);
    }
    set(&mut chat, None, 365);
    let (mut sweeper, before) = (Sweeper::default(), chat.state.last_applied());
    chat.sweep(&mut sweeper);
    let sizes = chat.tables.log[before as usize..].iter().map(|entry| match &entry.payload {
        Payload::Expire(expiry) => expiry.entries().count(),
        other => panic!("{other:?}"),
    });
    assert_eq!((sizes.clone().max(), sizes.sum()), (Some(256), 17_000 - 340));
    assert_eq!(chat.records().filter(|record| record.text().is_some()).count(), 340);
    assert!(!is_stored(&chat, "sai"));

    pass(&mut chat, 20);
    say(&mut chat, "ana", "canal7", "hoje");
    let later = Instant::ZERO + DAY * 20;
    assert!(sweeper.next(&chat.state, later, chat.time).is_none(), "nothing is due, so nothing is read");
}

#[test]
fn large_files_are_erased_a_few_at_a_time() {
    let mut chat = team();
    // In a bucket, so that the test needs no bytes.
    for _ in 0..3 {
        let start = json!({"name": "filme.mp4", "size": 600 * CHUNK_BYTES, "in_bucket": true});
        let start = chat.must("ana", "upload", start);
        let file = files::file_started_at(&chat.state, start);
        for offset in (0..600).map(|chunk| chunk * CHUNK_BYTES) {
            chat.must(
                "ana",
                "chunk",
                json!({"file": file, "offset": offset, "len": CHUNK_BYTES, "in_bucket": true}),
            );
        }
        chat.must("ana", "publish", json!({"channel": "geral", "files": [file]}));
    }
    set(&mut chat, Some("geral"), 1);
    pass(&mut chat, 2);
    let before = chat.state.last_applied();
    chat.expire();
    assert_eq!((chat.state.last_applied() - before, files::unswept_files(&chat.state).count()), (2, 3));
}

#[test]
fn both_people_of_a_private_conversation_are_told() {
    let mut chat = team();
    let [ana, bia] = ["ana", "bia"].map(|user| chat.user(user).expect("it is listed"));
    chat.live.announce_expiry(&chat.state, Timeline::pair(ana, bia), WallTime::UNIX_EPOCH);
    let signal = |with: &str| {
        let before = "1970-01-01T00:00:00.000000Z".to_owned();
        Signal::Expired { channel: None, with: Some(with.to_owned()), before }
    };
    let told: Vec<_> =
        chat.live.signals.take_signals().into_iter().map(|(to, it)| (to.of.name().to_owned(), it)).collect();
    assert_eq!(told, [("ana".to_owned(), signal("bia")), ("bia".to_owned(), signal("ana"))]);
}

#[test]
fn exactly_the_messages_that_are_old_enough_are_erased() {
    let (mut erased, mut kept) = (0, 0);
    for seed in 0..20 {
        let (mut chat, mut random) = (busy_team(seed, 50), fastrand::Rng::with_seed(seed));
        let mut sweeper = Sweeper::default();
        for _ in 0..6 {
            (0..40).for_each(|_| chat.act(&mut random));
            set(&mut chat, None, random.u32(..5));
            pass(&mut chat, random.u32(..3));
            let before: Vec<_> = chat.records().filter(|record| record.text().is_some()).collect();
            chat.sweep(&mut sweeper);
            for record in before {
                let keys = json!(record.operation.fields());
                let channel = keys["channel"]
                    .as_str()
                    .and_then(|it| channels::id_of(&chat.state, NameKind::Channel, &name(it)));
                let days = [None, channel]
                    .into_iter()
                    .filter_map(|of| chat.state.retention.retention_days(of))
                    .min();
                let is_old = days.is_some_and(|days| record.time < days_ago(&chat, days.into()));
                let is_old = is_old || record.from == Name::DELETED_USER && keys["dst"] == Name::DELETED_USER;
                let now = chat.record(record.index).expect("it keeps its place");
                // The purge erases a deleted channel, whatever age it had.
                if keys["channel"].is_null() || channel.is_some() {
                    assert_eq!(now.text(), record.text().filter(|_| !is_old), "seed {seed}: {record:?}");
                    *(if is_old { &mut erased } else { &mut kept }) += 1;
                }
            }
        }
    }
    assert!(erased > 100 && kept > 100, "{erased} and {kept}");
}
