//! Backups of a chat that has lost files.

use papo_protocol::{CHUNK_BYTES, FileId, Refusal};
use papo_service::Failure;

use super::files::team_with_files;
use super::*;
use crate::backup::{EarlierBackups, Stream, verify, write_files, write_records};

fn fail_file(chat: &mut MemoryChat, name: &str, refusal: Refusal) -> FileId {
    let mut files =
        chat.tables.log.iter().filter_map(|entry| chat.state.files.file_info(entry.chunk()?.file));
    let file = files.find(|file| file.name == name).expect(name).id;
    chat.unreadable.insert(file, refusal);
    file
}

fn back_up(chat: &mut MemoryChat, earlier: &[&[u8]]) -> Result<Vec<u8>, Failure> {
    let mut out = Stream::new(Vec::new());
    let end = write_records(chat, &mut out, true, &Failure::failed, |_, _| {})?;
    let earlier = EarlierBackups::new(earlier.iter().map(|backup| Ok(stream(backup))));
    write_files(chat, &mut out, &end, earlier, &Failure::failed)?;
    Ok(out.0)
}

fn lost_names(backup: &[u8]) -> Vec<String> {
    let found = verify(&stream(backup)).expect("it is readable");
    found.require_whole().expect("it is whole");
    found.lost_files.into_iter().map(|file| file.name).collect()
}

#[test]
fn a_lost_attachment_comes_back_as_lost_and_other_lost_pictures_are_left_out() {
    let mut chat = team_with_files(CHUNK_BYTES + 1);
    let file = chat.upload("ana", "festa", b"confete", true).expect("it is stored");
    chat.must("ana", "add_emoji", json!({"name": "festinha", "file": file}));
    let names = ["mini", "planta.pdf", "eu", "festa"];
    for name in names {
        fail_file(&mut chat, name, Refusal::FileLost);
    }
    let backup = exported(&mut chat);
    assert_eq!(lost_names(&backup), names);

    let mut restored = MemoryChat::new();
    let notes = import(&mut restored, &stream(&backup)).expect("it is restored");
    assert!(notes.contains("files: 2 taken (0.0 MiB), 0 there already, 0 left out, 1 lost"), "{notes}");
    assert_eq!(lost_names(&exported(&mut restored)), ["planta.pdf"]);
}

#[test]
fn a_series_of_backups_hands_the_last_good_copy_on() {
    let mut chat = team_with_files(CHUNK_BYTES + 1);
    let seen = chat.files();
    let good = exported(&mut chat);
    let damaged = String::from_utf8_lossy(&good).replacen("AAECAwQF", "AAECAwQG", 1);
    for name in ["planta.pdf", "ata"] {
        fail_file(&mut chat, name, Refusal::FileLost);
    }
    let lacking = back_up(&mut chat, &[damaged.as_bytes()]).expect("it is written");
    assert_eq!(lost_names(&lacking), ["planta.pdf"]);
    let second = back_up(&mut chat, &[b"BZh", damaged.as_bytes(), &good]).expect("it is written");
    let third = back_up(&mut chat, &[&second]).expect("it is written");
    let mut restored = MemoryChat::new();
    import(&mut restored, &stream(third)).expect("it is restored");
    assert_eq!(restored.files(), seen);
}

#[test]
fn a_file_that_is_only_out_of_reach_fails_the_backup() {
    let mut chat = team_with_files(20);
    let file = fail_file(&mut chat, "ata", Refusal::BucketFailed);
    let failure = back_up(&mut chat, &[]).expect_err("it is not written off");
    assert!(failure.to_string().contains(&format!("cannot read file {file}")), "{failure}");
}
