//! Nothing becomes durable in a folder that is gone, and data that was set aside can be put back.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;

use papo_store::{SetAsideError, StoreEvent, had_earlier_log, put_back};

use crate::support::{append, ask, copy, open, scan, set_aside, wait_until};

#[test]
fn a_log_that_its_path_does_not_lead_to_confirms_nothing_and_can_be_read() {
    let strikes: [fn(&Path); 5] = [
        |home| fs::remove_dir_all(home.join("real")).unwrap(),
        |home| fs::remove_file(home.join("real/log.db")).unwrap(),
        |home| fs::remove_file(home.join("real/log.db-wal")).unwrap(),
        |home| fs::rename(home.join("copy/log.db"), home.join("real/log.db")).unwrap(),
        |home| {
            symlink("copy", home.join("new")).unwrap();
            fs::rename(home.join("new"), home.join("link")).unwrap();
        },
    ];
    for strike in strikes {
        let home = tempfile::tempdir().unwrap();
        fs::create_dir(home.path().join("real")).unwrap();
        symlink("real", home.path().join("link")).unwrap();
        let store = open(&home.path().join("link"));
        store.store(append(1, 0, 3));
        copy(&home.path().join("real"), &home.path().join("copy"));

        strike(home.path());
        store.submit(append(1, 3, 4));
        assert!(matches!(store.event(), StoreEvent::FolderGone { .. }));
        assert_eq!(ask(|reply| store.running.reader.read(1, 3, usize::MAX, reply)).unwrap().len(), 3);
        drop(store.running);
        assert_eq!(store.events.try_iter().next(), None);
    }
}

#[test]
fn an_idle_store_notices_a_move_and_goes_on_once_the_folder_is_back() {
    let home = tempfile::tempdir().unwrap();
    let [dir, moved] = ["data", "moved"].map(|name| home.path().join(name));
    let store = open(&dir);
    fs::rename(&dir, &moved).unwrap();
    assert!(matches!(store.event(), StoreEvent::FolderGone { .. }));
    let write = store.submit(append(1, 0, 3));
    fs::rename(&moved, &dir).unwrap();
    assert_eq!(store.event(), StoreEvent::FolderBack);
    store.wait_durable(write);
}

#[test]
fn the_content_of_a_deleted_wal_is_saved() {
    let dir = tempfile::tempdir().unwrap();
    let store = open(dir.path());
    store.store(append(1, 0, 3));
    fs::remove_file(dir.path().join("log.db-wal")).unwrap();
    assert!(matches!(store.event(), StoreEvent::FolderGone { .. }));
    drop(store);
    assert_eq!(scan(dir.path()).unwrap().len(), 3);
}

#[test]
fn data_is_put_back_in_place_of_an_empty_log_only() {
    let temporary = tempfile::tempdir().unwrap();
    let dir = temporary.path();
    open(dir).store(append(1, 0, 3));
    assert!(!had_earlier_log(dir));
    // The second round sets an empty log aside.
    for _ in 0..2 {
        set_aside(dir).unwrap();
        drop(open(dir));
    }
    assert!(had_earlier_log(dir));
    wait_until("it is put back", || put_back(dir).is_ok());
    assert_eq!(scan(dir).unwrap().len(), 3);

    set_aside(dir).unwrap();
    open(dir).store(append(2, 0, 1));
    wait_until("it is refused", || matches!(put_back(dir), Err(SetAsideError::Occupied { .. })));
    assert_eq!(scan(dir).unwrap().len(), 1);
}
