//! Which files are searched by their text, for whom, and until when.

use std::time::Duration;

use papo_fuzz::MemoryChat;
use papo_fuzz::samples::{TIME, name};
use papo_protocol::clock::Lamport;
use papo_protocol::log::{Index, Payload};
use papo_protocol::operation::NoteFileText;
use papo_protocol::{FileId, FileUpkeep, ForkStep, Operation, Refusal};
use serde_json::json;

use super::{indices, is_stored, own, team};

fn send(chat: &mut MemoryChat, channel: &str, text: &str) -> (Index, FileId) {
    let file = chat.upload_text("ana", "ata", text);
    (chat.must("ana", "publish", json!({"channel": channel, "message": "segue", "files": [file]})), file)
}

fn hits(chat: &mut MemoryChat, user: &str, query: &str) -> Vec<Index> {
    indices(&chat.ask(user, "search", json!({"query": query})).expect("it is a query")["messages"])
}

fn waiting(chat: &MemoryChat) -> Vec<FileId> {
    chat.state.files.files_awaiting_text().map(|chunk| chunk.file).collect()
}

fn log(chat: &mut MemoryChat, payload: Payload) {
    chat.append(None, false, None, payload).expect("it is accepted");
}

#[test]
fn a_text_finds_its_message_only_for_its_readers_and_gives_it_no_facet() {
    let mut chat = team();
    let (message, _) = send(&mut chat, "cofre", "O armazém: https://example.org/planta.pdf");
    chat.note_file_texts();
    assert_eq!(hits(&mut chat, "bia", "segue ata armazem"), [message]);
    for (user, query) in
        [("caio", "armazem"), ("bia", "segue -armazem"), ("bia", "has:link"), ("bia", "ext:pdf")]
    {
        assert!(hits(&mut chat, user, query).is_empty(), "{query}");
    }
    let note = chat.tables.log.last().expect("it was logged");
    assert!(chat.state.exported(note).is_none() && chat.state.remnant(note).is_none());
    assert!(chat.accepted.last().is_some_and(|update| update.timelines.is_empty()));
}

#[test]
fn an_excerpt_shows_the_place_with_most_of_the_words() {
    let (spaced, unspaced) = ("linha\r\n".repeat(99), "あ".repeat(99));
    for (text, query, expected) in [
        ("um\tPorto\n".to_owned(), "porto", "um Porto".to_owned()),
        (
            format!("reunião {spaced}reunião {spaced}reunião {spaced}Rio"),
            "reunião rio",
            format!("…{}Rio", "linha ".repeat(8)),
        ),
        (format!("porto {spaced}Porto novo"), "porto novo", format!("…{}Porto novo", "linha ".repeat(8))),
        (
            format!("{unspaced}.会議.{unspaced}"),
            "会議",
            format!("…{}.会議.{}…", "あ".repeat(19), "あ".repeat(57)),
        ),
    ] {
        let mut chat = team();
        let (_, file) = send(&mut chat, "geral", &text);
        chat.note_file_texts();
        let mut excerpts =
            |query| own(&mut chat, "full_search", json!({"query": query}))["messages"][0]["excerpts"].take();
        assert_eq!(excerpts(query), json!([{"file": file, "text": expected}]));
        assert!(excerpts("segue").is_null());
    }
}

#[test]
fn sent_files_of_an_earlier_release_wait_for_their_texts_and_pictures_never() {
    let mut chat = MemoryChat::of_version(4, TIME);
    chat.must("ana", "login", json!({"hash": "$argon2id$"}));
    chat.must("ana", "channel", json!({"channel": "geral"}));
    let [older, newer] = ["um", "dois"].map(|text| send(&mut chat, "geral", text).1);
    chat.upload_text("ana", "rascunho", "três");
    let picture = chat.upload("ana", "foto", b"GIF", true).expect("there is no limit");
    chat.must("ana", "publish", json!({"channel": "geral", "files": [picture]}));
    log(&mut chat, Payload::RaiseClusterVersion(5));
    assert_eq!(waiting(&chat), [newer, older]);
    chat.note_file_texts();
    assert_eq!(waiting(&chat), []);
}

#[test]
fn every_way_of_ending_a_file_erases_its_text_even_if_that_comes_late() {
    let ways: [fn(&mut MemoryChat, Index, FileId); 6] = [
        |chat, target, _| _ = chat.must("ana", "delete", json!({"target": target})),
        |chat, target, file| _ = chat.must("ana", "detach", json!({"target": target, "file": file})),
        |chat, _, file| log(chat, Payload::Files(FileUpkeep::Delete(file))),
        |chat, _, file| log(chat, Payload::Fork(ForkStep::DropFile(file))),
        |chat, _, _| {
            chat.must("ana", "delete_channel", json!({"channel": "geral"}));
            chat.purge();
        },
        |chat, _, _| {
            chat.must("ana", "retention", json!({"channel": "geral", "days": 1}));
            chat.time = chat.time.plus(Duration::from_hours(72));
            chat.expire();
        },
    ];
    for (number, end) in ways.into_iter().enumerate() {
        let mut chat = team();
        let (message, file) = send(&mut chat, "geral", "segredo");
        let mut overtaken = chat.clone();
        chat.note_file_texts();
        assert!(is_stored(&chat, "segredo"));
        end(&mut chat, message, file);
        assert!(!is_stored(&chat, "segredo") && hits(&mut chat, "ana", "segredo").is_empty(), "{number}");

        end(&mut overtaken, message, file);
        let late = Operation::from(NoteFileText::new(file, "segredo"));
        assert_eq!(overtaken.append(None, false, None, late.into()), Err(Refusal::NoSuchFile));
        assert!(!is_stored(&overtaken, "segredo"), "{number}");
    }
}

#[test]
fn an_imported_or_second_text_is_refused_and_erased() {
    let mut chat = team();
    let (_, file) = send(&mut chat, "geral", "verdade");
    let forged = Operation::from(NoteFileText::new(file, "mentira"));
    let imported = Payload::Imported { operation: forged.clone(), time: TIME, clock: Lamport::new(1) };
    assert_eq!(chat.append(Some(&name("ana")), false, None, imported), Err(Refusal::Denied));
    chat.note_file_texts();
    assert_eq!(chat.append(None, false, None, forged.into()), Err(Refusal::Denied));
    assert!(is_stored(&chat, "verdade") && !is_stored(&chat, "mentira"));
}
