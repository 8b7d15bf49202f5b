//! The chat has lost a file.

use papo_archive::Plan;
use papo_chat::{ChatState, files};
use papo_fuzz::MemoryChat;
use papo_protocol::operation::{StartUpload, UploadChunk};
use serde_json::json;

use crate::harness::{DAY, Objects, START, World, team};

const LOST: &[u8] = b"bytes perdidos";

/// Returns how many files a restored chat has, and how many the restore names as lost.
fn restored_files(world: &World) -> (u64, usize) {
    let (report, entries) = world.restore(Plan::default()).unwrap();
    assert_eq!((report.digest, report.damage.len()), (world.chat.state.digest(), 0));
    let mut chat = ChatState::new();
    for entry in &entries {
        chat.apply(entry);
    }
    assert!(chat.files.chunks_in_bucket().is_empty());
    (chat.files.file_usage().files, report.lost_files.len())
}

#[test]
fn a_lost_file_costs_only_itself_and_is_copied_once_it_is_found() {
    let mut world = World::new();
    world.send_file(LOST);
    world.send_file(b"outro");
    world.lost.push(LOST.to_vec());
    for _ in 0..2 {
        world.archiver = None;
        world.settle();
        assert_eq!(world.archiver.as_ref().unwrap().lost_files().len(), 1);
        assert_eq!(restored_files(&world), (2, 1));
    }
    world.lost.clear();
    world.go_on(15);
    world.assert_whole();
}

#[test]
fn a_file_that_a_bucket_has_lost_is_restored_as_lost_on_the_disks() {
    let mut world = World::new();
    let start = StartUpload { in_bucket: true, ..StartUpload::new("notas.txt", None) };
    let started = world.chat.write("ana", true, start.into()).unwrap();
    let file = files::file_started_at(&world.chat.state, started);
    let seal = "0".repeat(64).as_str().into();
    let chunk = UploadChunk { in_bucket: true, seal, ..UploadChunk::new(file, 0, LOST, true) };
    world.chat.write("ana", true, chunk.into()).unwrap();
    world.chat.must("ana", "publish", json!({"channel": "geral", "files": [file]}));
    assert!(world.chat.state.files.is_in_bucket(file));
    world.lost.push(LOST.to_vec());
    world.settle();
    assert_eq!(restored_files(&world), (1, 1));
}

#[test]
fn a_restore_of_an_older_archive_shows_a_lost_file_too() {
    let mut world = World::with(team(MemoryChat::of_version(4, START)), Objects::new());
    world.send_file(LOST);
    world.lost.push(LOST.to_vec());
    world.settle();
    assert_eq!(restored_files(&world), (1, 1));
}

#[test]
fn the_good_copy_outlasts_restarts_repairs_and_erasures() {
    let mut world = World::new();
    let target = world.say("texto secreto");
    world.send_file(LOST);
    world.settle();
    world.lost.push(LOST.to_vec());
    world.chat.must("ana", "delete", json!({ "target": target }));
    world.pass(32 * DAY);
    for vanished in ["head", "log", "nothing"] {
        world.place.lock().objects.retain(|name, _| !name.starts_with(vanished));
        world.archiver = None;
        world.settle();
        world.assert_whole();
    }
    world.place.lock().objects.retain(|name, _| name.starts_with("files"));
    world.archiver = None;
    world.settle();
    world.assert_whole();
}

#[test]
fn a_file_that_both_have_lost_stops_no_verification_or_restore_and_can_be_deleted() {
    let mut world = World::new();
    let target = world.send_file(LOST);
    world.settle();
    world.lost.push(LOST.to_vec());
    let name = world.names("files").remove(0);
    world.place.lock().objects.insert(name, b"estragado".as_slice().into());
    world.settle();
    assert_eq!(restored_files(&world), (1, 1));

    world.chat.must("ana", "delete", json!({ "target": target }));
    world.settle();
    world.assert_whole();
    assert!(world.archiver.unwrap().lost_files().is_empty());
}
