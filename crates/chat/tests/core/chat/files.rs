//! Uploads, who may read a file, and when it ends.

use papo_chat::{FileUsage, files};
use papo_fuzz::MemoryChat;
use papo_fuzz::chat::USERS;
use papo_protocol::log::{Index, Payload};
use papo_protocol::operation::{StartUpload, UploadChunk};
use papo_protocol::{CHUNK_BYTES, FileId, FileLimits, FileUpkeep, MAX_UNSENT, Refusal};
use serde_json::json;

use super::{busy_team, is_stored, page, team};

const CHUNK: u64 = CHUNK_BYTES as u64;

fn upload(chat: &mut MemoryChat, user: &str, name: &str) -> FileId {
    chat.upload(user, name, name.as_bytes(), true).expect("there is no limit")
}

fn start(
    chat: &mut MemoryChat,
    user: &str,
    size: Option<u64>,
    limits: FileLimits,
) -> Result<FileId, Refusal> {
    let entry = chat.write(user, true, StartUpload { limits, ..StartUpload::new("a", size) }.into())?;
    Ok(files::file_started_at(&chat.state, entry))
}

fn add(
    chat: &mut MemoryChat,
    user: &str,
    file: FileId,
    offset: u64,
    len: u64,
    last: bool,
) -> Result<Index, Refusal> {
    chat.write(user, true, UploadChunk::new(file, offset, vec![7; len as usize], last).into())
}

fn send(chat: &mut MemoryChat, user: &str, channel: &str, file: FileId) -> Result<Index, Refusal> {
    chat.tries(user, "publish", json!({"channel": channel, "files": [file]}))
}

fn readers(chat: &mut MemoryChat, file: FileId) -> Vec<&'static str> {
    let mut may = |user: &&str| {
        let answers =
            ["file", "download"].map(|service| chat.ask(user, service, json!({"file": file})).map(drop));
        assert!(answers == [Ok(()); 2] || answers == [Err(Refusal::NoSuchFile); 2], "{answers:?}");
        answers[0].is_ok()
    };
    USERS.into_iter().filter(&mut may).collect()
}

fn stored_bytes(chat: &MemoryChat) -> u64 {
    chat.tables.log.iter().filter_map(|entry| entry.bytes()).map(|bytes| bytes.len() as u64).sum()
}

fn upkeep(chat: &mut MemoryChat, upkeep: FileUpkeep) {
    chat.append(None, false, None, Payload::Files(upkeep)).expect("it is never refused");
}

#[test]
fn a_file_is_read_from_any_offset() {
    let mut chat = team();
    let bytes: Vec<u8> = (0..CHUNK_BYTES + 10).map(|at| (at % 251) as u8).collect();
    let file = chat.upload("ana", "dados.bin", &bytes, true).expect("there is no limit");
    for (offset, expected) in [
        (CHUNK - 2, &bytes[CHUNK_BYTES - 2..CHUNK_BYTES]),
        (CHUNK + 1, &bytes[CHUNK_BYTES + 1..]),
        (CHUNK + 10, &[]),
        (u64::MAX, &[]),
    ] {
        assert_eq!(
            chat.ask("ana", "download", json!({"file": file, "offset": offset})),
            Ok(json!({"data": expected}))
        );
    }
}

#[test]
fn only_those_who_may_read_the_message_get_its_file() {
    let mut chat = team();
    let [secret, private, small] =
        ["segredo", "privado", "pequeno"].map(|name| upload(&mut chat, "ana", name));
    assert_eq!(readers(&mut chat, secret), ["ana"]);
    assert_eq!(send(&mut chat, "bia", "geral", secret), Err(Refusal::NoSuchFile));
    send(&mut chat, "ana", "cofre", secret).expect("it is hers");
    assert_eq!(readers(&mut chat, secret), ["ana", "bia"]);
    assert_eq!(send(&mut chat, "ana", "geral", secret), Err(Refusal::NoSuchFile), "a file has one message");
    chat.must("ana", "remove", json!({"channel": "cofre", "user": "bia"}));
    assert_eq!(readers(&mut chat, secret), ["ana"]);

    let entry = chat.must("ana", "upload", json!({"name": "vazio", "size": 0, "thumbnail": small}));
    let large = files::file_started_at(&chat.state, entry);
    chat.must("ana", "message", json!({"dst": "eva", "files": [private, large]}));
    for file in [private, large, small] {
        assert_eq!(readers(&mut chat, file), ["ana", "eva"]);
    }
}

#[test]
fn a_removed_file_is_erased_and_its_message_stays() {
    let mut chat = team();
    chat.invite("eva", true);
    let [kept, small, foreign] = ["oferta", "miniatura", "alheio"].map(|name| upload(&mut chat, "bia", name));
    let entry = chat.must("bia", "upload", json!({"name": "folha", "size": 0, "thumbnail": small}));
    let wrong = files::file_started_at(&chat.state, entry);
    let target = chat.must("bia", "publish", json!({"channel": "geral", "files": [kept, wrong]}));
    send(&mut chat, "bia", "cofre", foreign).expect("it is hers");
    super::reply(&mut chat, "caio", target);
    chat.must("caio", "react", json!({"target": target, "emoji": "👍"}));
    let keys = |file| json!({"target": target, "file": file});
    assert_eq!(chat.tries("caio", "detach", keys(wrong)), Err(Refusal::Denied));
    chat.must("bia", "detach", keys(wrong));
    for file in [wrong, small, foreign] {
        assert_eq!(chat.tries("bia", "detach", keys(file)), Err(Refusal::NoSuchFile));
    }
    assert_eq!(["oferta", "folha", "miniatura"].map(|name| is_stored(&chat, name)), [true, false, false]);
    assert_eq!((stored_bytes(&chat), chat.state.files.file_usage().files), (12, 2));
    assert!(readers(&mut chat, wrong).is_empty());
    for (service, keys) in [("search", json!({"query": "oferta"})), ("own_messages", json!({}))] {
        let answer = super::own(&mut chat, service, keys).to_string();
        assert!(answer.contains("oferta") && !answer.contains("folha"), "{answer}");
    }

    chat.must("eva", "detach", keys(kept));
    let shown = page(&mut chat, json!({}));
    let left = ["message", "files", "replies", "reactions"].map(|key| &shown["messages"][0][key]);
    assert_eq!(json!(left), json!(["", [], 1, {"👍": ["caio"]}]));
    assert!(!shown["events"].to_string().contains("detach"));
    let acts = chat.ask("eva", "audit", json!({"action": "delete_file"})).expect("she may");
    assert_eq!(super::list(&acts["events"]).len(), 1, "only somebody else's is an act: {acts}");
}

#[test]
fn a_message_takes_all_its_files_or_none() {
    let mut chat = team();
    let whole = upload(&mut chat, "ana", "inteiro");
    let partial = start(&mut chat, "ana", Some(CHUNK + 1), FileLimits::default()).expect("there is no limit");
    add(&mut chat, "ana", partial, 0, CHUNK, false).expect("it is the first");
    let both = json!({"channel": "geral", "files": [whole, partial]});
    assert_eq!(chat.tries("ana", "publish", both.clone()), Err(Refusal::IncompleteFile));
    add(&mut chat, "ana", partial, CHUNK, 1, false).expect("it is the last");
    chat.must("ana", "publish", both);
    let message = &page(&mut chat, json!({}))["messages"][0];
    assert_eq!(
        (&message["message"], &message["files"][0]["name"], &message["files"][1]["size"]),
        (&json!(""), &json!("inteiro"), &json!(CHUNK + 1))
    );
}

#[test]
fn a_chunk_that_is_not_the_next_is_refused_and_erased() {
    let mut chat = team();
    let file =
        start(&mut chat, "ana", Some(2 * CHUNK + 5), FileLimits::default()).expect("there is no limit");
    add(&mut chat, "ana", file, 0, CHUNK, false).expect("it is the first");
    for (offset, len) in [(0, CHUNK), (2 * CHUNK, 5), (CHUNK, 5), (CHUNK + 1, CHUNK), (u64::MAX, 1)] {
        assert_eq!(
            add(&mut chat, "ana", file, offset, len, true),
            Err(Refusal::WrongOffset),
            "{offset} {len}"
        );
    }
    assert_eq!(add(&mut chat, "bia", file, CHUNK, CHUNK, false), Err(Refusal::NoSuchFile));
    assert_eq!(stored_bytes(&chat), CHUNK);
}

#[test]
fn every_way_of_ending_erases_name_and_bytes() {
    let ways: [fn(&mut MemoryChat, FileId); 6] = [
        |chat, file| _ = chat.must("ana", "cancel_upload", json!({"file": file})),
        |chat, _| upkeep(chat, FileUpkeep::Expire(chat.state.time().shifted(1))),
        |chat, _| _ = chat.must("ana", "forget", json!({})),
        |chat, file| {
            chat.must("ana", "avatar", json!({"file": file}));
            assert_eq!(readers(chat, file), USERS);
            chat.must("ana", "avatar", json!({}));
        },
        |chat, thumbnail| {
            let entry =
                chat.must("ana", "upload", json!({"name": "segredo 2", "size": 0, "thumbnail": thumbnail}));
            let message =
                send(chat, "ana", "geral", files::file_started_at(&chat.state, entry)).expect("it is hers");
            chat.must("ana", "edit", json!({"target": message, "message": "legenda"}));
            chat.must("ana", "edit", json!({"target": message, "message": ""}));
            upkeep(chat, FileUpkeep::Expire(chat.state.time().shifted(1)));
            assert_eq!(readers(chat, thumbnail), USERS, "neither an edit nor time ends a file that was sent");
            chat.must("ana", "delete", json!({"target": message}));
        },
        |chat, file| {
            send(chat, "ana", "geral", file).expect("it is hers");
            chat.must("ana", "delete_channel", json!({"channel": "geral"}));
            assert!(readers(chat, file).is_empty());
            chat.purge();
        },
    ];
    for (number, end) in ways.into_iter().enumerate() {
        let mut chat = team();
        let file = upload(&mut chat, "ana", "segredo");
        assert!(is_stored(&chat, "segredo") && stored_bytes(&chat) > 0);
        end(&mut chat, file);
        assert!(!is_stored(&chat, "segredo") && stored_bytes(&chat) == 0, "{number}");
        assert_eq!(chat.state.files.file_usage(), FileUsage::default(), "{number}");
    }
}

#[test]
fn limits_refuse_as_soon_as_the_size_is_known() {
    let mut chat = team();
    let limits = FileLimits { file: Some(CHUNK + 10), account: Some(2 * CHUNK), chat: Some(3 * CHUNK) };
    assert_eq!(start(&mut chat, "ana", Some(CHUNK + 11), limits), Err(Refusal::FileTooLarge));
    assert_eq!(start(&mut chat, "ana", Some(u64::MAX), FileLimits::default()), Err(Refusal::FileTooLarge));
    let growing = start(&mut chat, "ana", None, limits).expect("its size is not known");
    add(&mut chat, "ana", growing, 0, CHUNK, false).expect("it still fits");
    assert_eq!(add(&mut chat, "ana", growing, CHUNK, 11, true), Err(Refusal::FileTooLarge));
    assert_eq!(start(&mut chat, "ana", Some(CHUNK + 1), limits), Err(Refusal::AccountQuota));
    start(&mut chat, "ana", Some(CHUNK), limits).expect("it just fits");
    assert_eq!(start(&mut chat, "bia", Some(CHUNK + 1), limits), Err(Refusal::ChatQuota));
    chat.must("ana", "cancel_upload", json!({"file": growing}));
    start(&mut chat, "bia", Some(CHUNK + 1), limits).expect("there is room again");
    let more = (0..MAX_UNSENT).map(|_| start(&mut chat, "bia", Some(0), limits));
    assert_eq!(more.filter_map(Result::err).collect::<Vec<_>>(), [Refusal::TooManyUploads]);
}

#[test]
fn the_fullest_member_decides_about_room() {
    let mut chat = team();
    let room = |name: &str, bytes| FileUpkeep::Room { name: name.to_owned(), bytes };
    let begun = start(&mut chat, "ana", Some(200), FileLimits::default()).expect("nobody has told");
    upkeep(&mut chat, room("pequeno", 100));
    start(&mut chat, "ana", Some(1), FileLimits::default()).expect("that servidor is no member");
    chat.append(None, false, None, Payload::AddDesiredMember { name: "pequeno".to_owned() })
        .expect("there are few");
    assert_eq!(start(&mut chat, "ana", Some(1), FileLimits::default()), Err(Refusal::NoRoom));
    assert_eq!(add(&mut chat, "ana", begun, 0, 200, false), Err(Refusal::NoRoom));
    chat.write("ana", true, StartUpload { in_bucket: true, ..StartUpload::new("a", Some(500)) }.into())
        .expect("no disk holds it");
}

#[test]
fn the_usage_is_what_the_log_holds() {
    for seed in 0..5 {
        let chat = busy_team(seed, 400);
        assert!(chat.tables.log.iter().any(|entry| entry.chunk().is_some()));
        assert_eq!(chat.state.files.file_usage().written, stored_bytes(&chat), "{seed}");
    }
}

#[test]
fn an_operator_deletes_a_lost_file_anywhere_and_learns_no_private_name() {
    for (service, keys, place, is_named) in [
        ("publish", json!({"channel": "geral"}), "channel", true),
        ("publish", json!({"channel": "cofre"}), "private", false),
        ("message", json!({"dst": "eva"}), "private", false),
        ("avatar", json!({}), "avatar", false),
        ("add_emoji", json!({"name": "festa_nossa"}), "emoji", true),
        ("upload", json!({"name": "grande", "size": 0}), "thumbnail", false),
        ("channel", json!({"channel": "outro"}), "unsent", false),
    ] {
        let (mut chat, mut keys) = (team(), keys);
        let file = upload(&mut chat, "ana", "segredo");
        keys["files"] = json!([file]);
        keys["file"] = json!(file);
        keys["thumbnail"] = json!(file);
        chat.must("ana", service, keys);
        let lost = files::describe_lost_file(&chat.state, file).expect("it exists");
        assert_eq!(
            (&*lost.place, lost.name.is_some(), lost.channel.is_some()),
            (place, is_named, place == "channel")
        );
        upkeep(&mut chat, FileUpkeep::Delete(file));
        assert!(!is_stored(&chat, "segredo") && readers(&mut chat, file).is_empty(), "{place}");
    }
}
