//! An archive of each format stays readable (docs/contributing.md#stored-formats).

use std::path::Path;
use std::sync::Arc;

use papo_archive::{Archive, Folder, Key, Plan};
use papo_fuzz::MemoryChat;

use crate::harness::{KEY, Objects, START, World, team};

#[test]
fn an_archive_of_format_1_and_cluster_version_2_is_restored() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("golden/format-1");
    let mut world = World::with(team(MemoryChat::of_version(2, START)), Objects::new());
    world.send_file(b"um anexo");
    world.archive = Archive::new(Arc::new(Folder(folder.clone())), Key::parse(KEY.as_bytes()).unwrap());
    if !folder.exists() && std::env::var("PAPO_GOLDEN").is_ok_and(|it| it == "write") {
        world.turn().unwrap();
    }
    let (report, entries) = world.restore(Plan::default()).unwrap();
    assert_eq!(report.digest, world.chat.state.digest());
    assert!(entries.iter().any(|entry| entry.bytes() == Some(b"um anexo")));
}
