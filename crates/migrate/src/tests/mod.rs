//! Tests on what the programs of 3e71388 really wrote (`testing/releases/3e71388`).

mod disks;
mod rules;
mod sessions;

use std::fs;
use std::path::{Path, PathBuf};

use papo_chat::ChatState;
use papo_protocol::log::Entry;
use papo_store::Store;
use serde_json::Value;
use tempfile::TempDir;

use crate::disk;

const SECRET: Option<&str> = Some("a secret");

fn frozen(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../testing/releases/3e71388").join(name)
}

fn json(path: &Path) -> Value {
    serde_json::from_slice(&fs::read(path).unwrap()).unwrap()
}

fn copy_of(name: &str) -> TempDir {
    let dir = tempfile::tempdir().unwrap();
    for file in fs::read_dir(frozen(name)).unwrap().map(Result::unwrap) {
        fs::copy(file.path(), dir.path().join(file.file_name())).unwrap();
    }
    dir
}

fn entries(dir: &Path) -> Vec<Entry> {
    let mut entries = Vec::new();
    Store::open(dir).unwrap().reader().unwrap().scan(1, |entry| entries.push(entry)).unwrap();
    entries
}

fn converted(name: &str) -> Vec<Entry> {
    let dir = copy_of(name);
    assert!(disk::convert(dir.path(), SECRET).unwrap());
    entries(dir.path())
}

fn applied(entries: &[Entry]) -> ChatState {
    let mut chat = ChatState::new();
    entries.iter().for_each(|entry| drop(chat.apply(entry)));
    chat
}
