//! Deleted channels that come back into the chat that has deleted them.

use papo_chat::{channels, descriptions};
use papo_fuzz::samples::name;

use super::*;

pub(super) fn bring_back(chat: &mut MemoryChat, backup: &Source, channel: &str) -> Result<String, String> {
    import_with(chat, backup, &Scope { channel: vec![channel.to_owned()], ..Scope::default() })
}

pub(super) fn delete(chat: &mut MemoryChat, user: &str, channel: &str) {
    chat.must(user, "delete_channel", json!({"channel": channel}));
    chat.purge();
}

fn say(chat: &mut MemoryChat, user: &str, channel: &str, text: &str) -> u64 {
    chat.must(user, "publish", json!({"channel": channel, "message": text}))
}

/// The members of a channel, and what `user` sees of its messages.
fn shown(chat: &mut MemoryChat, user: &str, channel: &str) -> (Vec<String>, Vec<Value>) {
    let page = chat.ask(user, "messages", json!({"channel": channel, "limit": 200})).expect("it is there");
    let messages = page["messages"].as_array().expect("a list").iter();
    let parts = messages
        .map(|it| json!(["link", "user", "message", "reactions", "pinned", "files"].map(|key| &it[key])));
    let info =
        descriptions::channel_info(&chat.state, Some(&name(user)), &name(channel)).expect("it is there");
    (info.users, parts.collect())
}

proptest! {
    #![proptest_config(papo_fuzz::cases(16))]

    #[test]
    fn a_channel_returns_with_its_last_members_and_no_withdrawn_text(seed: u64, is_plain: bool, is_restored: bool, crash in 0..60_usize) {
        let (mut chat, mut random) = (team(), fastrand::Rng::with_seed(seed));
        (0..150).for_each(|_| act(&mut chat, &mut random));
        let (backup, channels) = (stream(exported(&mut chat)), ["geral", "cofre"]);
        if is_restored {
            chat = MemoryChat::new();
            import(&mut chat, &backup).expect("it is restored");
        }
        let channel = channels[random.usize(..2)];
        let id = |chat: &MemoryChat| channels::id_of(&chat.state, papo_protocol::log::NameKind::Channel, &name(channel));
        for _ in 0..2 {
            let first = id(&chat);
            (0..80).for_each(|_| act(&mut chat, &mut random));
            let may_delete = |user: &&str| chat.clone().tries(user, "delete_channel", json!({"channel": channel})).is_ok();
            let may_read = |user: &&str| descriptions::channel_info(&chat.state, Some(&name(user)), &name(channel)).is_some();
            let Some(user) = USERS.into_iter().filter(may_read).find(may_delete).filter(|_| id(&chat) == first) else { break };
            let (members, messages) = shown(&mut chat, user, channel);
            let users: Vec<String> = chat.state.accounts.users().map(str::to_owned).collect();
            delete(&mut chat, user, channel);
            let run = |chat: &mut MemoryChat| if is_plain { import(chat, &backup) } else { bring_back(chat, &backup, channel) };
            chat.answers_left = crash;
            let _ = run(&mut chat);
            chat.answers_left = usize::MAX;
            match run(&mut chat) {
                Err(error) if error.contains("another channel") => break,
                result => result.expect("it continues"),
            };
            let back = shown(&mut chat, user, channel);
            assert_eq!(back.0, members);
            for message in back.1.iter().filter(|it| it[2].as_str().is_some_and(|text| !text.is_empty())) {
                assert!(messages.contains(message), "{message} is not in {messages:?}");
            }
            assert_eq!(chat.state.accounts.users().collect::<Vec<_>>(), users);
            let before = chat.state.last_applied();
            run(&mut chat).expect("it can be repeated");
            assert_eq!(chat.state.last_applied(), before, "imported twice: {:?}", chat.tables.log.last());
        }
        import(&mut MemoryChat::new(), &stream(exported(&mut chat))).expect("its backup can be restored");
    }
}

#[test]
fn only_the_chosen_channel_returns_and_a_plain_import_names_the_others() {
    let mut chat = team();
    let file = chat.upload("caio", "planta", b"linhas", true).expect("it is stored");
    let said = chat.must("caio", "publish", json!({"channel": "cofre", "message": "veja", "files": [file]}));
    chat.must("bia", "publish", json!({"channel": "cofre", "message": "vi", "reply_to": said}));
    chat.must("caio", "react", json!({"target": said, "emoji": "👍"}));
    chat.must("bia", "pin", json!({"target": said}));
    chat.must("bia", "rename", json!({"channel": "cofre", "title": "sala"}));
    let backup = stream(exported(&mut chat));
    delete(&mut chat, "caio", "geral");
    chat.must("caio", "forget", json!({}));
    chat.must("caio", "login", json!({"hash": "$argon2id$outro"}));
    let before = (shown(&mut chat, "bia", "sala"), chat.files(), chat.messages().len());
    // The second time, the chat still remembers the requests of the first.
    for wanted in ["#Sala", "cofre"] {
        delete(&mut chat, "bia", "sala");
        let notes = bring_back(&mut chat, &backup, wanted).expect("it returns");
        assert!(notes.ends_with("the deleted channel \"sala\" is back"), "{notes}");
        assert_eq!((shown(&mut chat, "bia", "sala"), chat.files(), chat.messages().len()), before);
        assert_eq!(chat.state.channels.channels().count(), 1);
    }
    let error = bring_back(&mut chat, &backup, "obras").expect_err("it never existed");
    assert!(error.contains(r#"no channel "obras"; it has ["geral", "sala"]"#), "{error}");
    let notes = import(&mut chat, &backup).expect("it is imported");
    assert!(notes.contains("\"geral\" is back") && !notes.contains("sala"), "{notes}");

    let mut empty = MemoryChat::new();
    assert!(bring_back(&mut empty, &backup, "sala").expect("it is restored").contains("papo invite"));
    assert_eq!(empty.state.accounts.users().collect::<Vec<_>>(), ["bia", "caio"]);
}

#[test]
fn withdrawn_texts_reach_no_disk_and_files_are_awaited_and_outlive_an_edit() {
    let mut chat = team();
    let file = chat.upload("caio", "planta", b"linhas", true).expect("it is stored");
    let with_file =
        chat.must("caio", "publish", json!({"channel": "cofre", "message": "engano", "files": [file]}));
    let [edited, deleted] = [(); 2].map(|()| say(&mut chat, "caio", "cofre", "engano"));
    chat.must("caio", "subject", json!({"channel": "cofre", "subject": "engano"}));
    let (backup, files) = (stream(exported(&mut chat)), chat.files());
    for target in [with_file, edited, edited] {
        chat.must("caio", "edit", json!({"target": target, "message": "certo"}));
    }
    chat.must("bia", "delete", json!({"target": deleted}));
    chat.must("caio", "subject", json!({"channel": "cofre", "subject": "certo"}));
    chat.must("bia", "delete_channel", json!({"channel": "cofre"}));
    let page = format!("{:?}", crate::chat::Pages::new(0, 0).next(&mut chat).expect("a page"));
    assert!(["certo", "cofre", "planta"].iter().all(|erased| !page.contains(erased)), "{page}");
    chat.during_downloads = Some((1, |chat| chat.purge()));
    let is_done = (1..100).any(|answers_left| {
        chat.answers_left = answers_left;
        let is_done = bring_back(&mut chat, &backup, "cofre").is_ok();
        assert!(chat.records().all(|record| !json!(record.operation).to_string().contains("engano")));
        is_done
    });
    assert!(is_done);
    assert_eq!(chat.files(), files);
}

#[test]
fn the_file_of_a_scheduled_message_that_has_returned_is_not_taken_for_one_being_erased() {
    let mut chat = team();
    let file = chat.upload("caio", "planta", b"linhas", true).expect("it is stored");
    chat.must(
        "caio",
        "schedule",
        json!({"channel": "cofre", "message": "vai", "now": true, "files": [file]}),
    );
    chat.send_due_message();
    let (backup, files) = (stream(exported(&mut chat)), chat.files());
    delete(&mut chat, "bia", "cofre");
    bring_back(&mut chat, &backup, "cofre").expect("it returns");
    assert_eq!(chat.files(), files);
    let notes = bring_back(&mut chat, &backup, "cofre").expect("it can be repeated");
    assert!(notes.contains("lacks nothing"), "{notes}");
}

#[test]
fn those_who_joined_by_default_are_members_and_an_heir_stays_the_owner() {
    let mut chat = team();
    chat.must("ana", "default_channel", json!({"channel": "geral"}));
    chat.must("eva", "login", json!({}));
    let backup = stream(exported(&mut chat));
    chat.must("ana", "remove", json!({"user": "bia"}));
    chat.invite("bia", false);
    delete(&mut chat, "caio", "geral");
    delete(&mut chat, "caio", "cofre");
    import(&mut chat, &backup).expect("they return");
    assert_eq!(shown(&mut chat, "eva", "geral").0, ["eva"]);
    assert_eq!(chat.ask("bia", "about", json!({"channel": "cofre"})).expect("it is back")["owner"], "caio");
}

#[test]
fn names_that_were_taken_meanwhile_stay_with_those_who_took_them() {
    let mut chat = team();
    say(&mut chat, "caio", "geral", "antigo");
    chat.must("bia", "hook", json!({"channel": "cofre", "name": "eva"}));
    say(&mut chat, "eva", "cofre", "alerta");
    let backup = stream(exported(&mut chat));
    for (owner, channel) in [("caio", "geral"), ("bia", "cofre")] {
        delete(&mut chat, owner, channel);
        chat.must("dora", "channel", json!({"channel": channel}));
    }
    chat.must("eva", "login", json!({"hash": "$argon2id$eva"}));
    assert!(bring_back(&mut chat, &backup, "geral").expect("both are public").contains("were added"));
    assert_eq!(shown(&mut chat, "dora", "geral").1.len(), 1);
    assert_eq!(chat.ask("bia", "about", json!({"channel": "geral"})).expect("it is public")["owner"], "dora");

    assert!(
        bring_back(&mut chat, &backup, "cofre").expect_err("it is private").contains("delete that channel")
    );
    delete(&mut chat, "dora", "cofre");
    bring_back(&mut chat, &backup, "cofre").expect("its name is free");
    assert_eq!(shown(&mut chat, "bia", "cofre").1.len(), 2);
    assert!(!chat.state.accounts.is_bot(chat.user("eva").expect("she is there")));
}

#[test]
fn a_newer_backup_brings_the_messages_of_an_account_that_is_deleted_here() {
    let (mut original, mut chat) = (team(), MemoryChat::new());
    import(&mut chat, &stream(exported(&mut original))).expect("it is restored");
    chat.must("caio", "forget", json!({}));
    original.must("caio", "password", json!({"hash": "$argon2id$nova"}));
    say(&mut original, "caio", "geral", "depois");
    import(&mut chat, &stream(exported(&mut original))).expect("it is imported");
    assert_eq!(shown(&mut chat, "bia", "geral").1[0][1], "(conta apagada)");
    assert_eq!(chat.state.accounts.users().collect::<Vec<_>>(), ["ana", "bia", "dora"]);
}

#[test]
fn a_channel_returns_although_the_backup_has_deleted_somebody_whom_its_later_records_name() {
    for service in ["transfer", "invite", "remove"] {
        let (mut original, mut chat) = (team(), MemoryChat::new());
        import(&mut chat, &stream(exported(&mut original))).expect("it is restored");
        chat.must("bia", service, json!({"channel": "cofre", "user": "caio"}));
        delete(&mut chat, if service == "transfer" { "caio" } else { "bia" }, "cofre");
        original.time = chat.time.plus(std::time::Duration::from_secs(60));
        original.must("ana", "forget", json!({"user": "caio"}));
        import(&mut chat, &stream(exported(&mut original))).expect(service);
        assert_eq!(shown(&mut chat, "bia", "cofre").0, ["bia"], "{service}");
    }
}
