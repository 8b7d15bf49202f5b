use std::fs::{self, File};
use std::path::Path;

use papo_fuzz::{corrupted, corruptions};
use papo_protocol::log::{Payload, RequestId};
use papo_service::Exit;
use papo_store::Store;
use proptest::prelude::*;
use rusqlite::Connection;
use tempfile::TempDir;

use super::{SECRET, applied, converted, copy_of, entries, frozen};
use crate::disk::read::{OldLog, OldOperation, decode};
use crate::disk::{ORIGINAL, STEPS, convert, convert_all, convert_with};

type Body = (String, Option<RequestId>, OldOperation);

fn sql(dir: &Path, sql: &str) {
    Connection::open(dir.join("log.db")).unwrap().execute_batch(sql).unwrap();
}

fn cut(file: &Path) {
    let file = File::options().write(true).open(file).unwrap();
    file.set_len(file.metadata().unwrap().len() / 2).unwrap();
}

/// All that an old disk holds, as text.
fn old_content(dir: &Path) -> String {
    let log = OldLog::open(dir).unwrap();
    let mut all = Vec::new();
    let committed = log.scan(|entry| {
        all.push(entry);
        Ok(())
    });
    format!("{:?}", (committed.unwrap(), log.disk, log.vote, all))
}

fn sample() -> String {
    fs::read_to_string(frozen("log-1.sql")).unwrap()
}

#[test]
fn disks_that_convert_apart_hold_one_history_which_no_release_changes() {
    let [lagging, crashed, stopped] = ["servidor-1", "servidor-2", "servidor-3"].map(converted);
    assert_eq!(lagging, stopped[..19]);
    assert_eq!(crashed, stopped[..31]);
    assert_eq!(applied(&crashed).digest().to_string(), "738a40d6d6960353852990732e2c7266");
}

#[test]
fn the_salts_cannot_be_found_without_the_secret() {
    let dir = copy_of("servidor-2");
    convert(dir.path(), Some("another")).unwrap();
    assert_ne!(applied(&entries(dir.path())).digest(), applied(&converted("servidor-2")).digest());
}

#[test]
fn identity_vote_commit_peers_and_changes_of_voters_are_kept() {
    let dir = tempfile::tempdir().unwrap();
    sql(dir.path(), &sample());
    assert!(convert(dir.path(), SECRET).unwrap());
    let log = entries(dir.path());
    assert!(matches!(&log[2].payload, Payload::AddVoter(voter) if voter.id.disk.0 == 20 && voter.rank == 2));
    assert!(
        matches!(&log[3].payload, Payload::RemoveVoter { voter, replaced_by: Some(new) } if (voter.disk.0, new.0) == (2, 20))
    );
    assert_eq!(applied(&log).cluster.cluster_version(), 1);
    let store = Store::open(dir.path()).unwrap();
    assert_eq!((store.disk().0, store.committed(), store.last().index), (0xd15c, 12, 15));
    assert_eq!((store.vote().epoch, &*store.vote().candidate), (4, "servidor-2"));
    assert_eq!(store.peers(), [("servidor-2".to_owned(), "servidor-2:5570".to_owned())]);
}

#[test]
fn a_conversion_that_is_interrupted_after_any_step_loses_nothing() {
    let (before, expected) = (old_content(copy_of("servidor-2").path()), converted("servidor-2"));
    for taken in 0..=STEPS.len() {
        let dir = copy_of("servidor-2");
        convert_with(dir.path(), SECRET, &STEPS[..taken]).unwrap();
        convert(dir.path(), SECRET).unwrap();
        assert_eq!(entries(dir.path()), expected, "after {taken} steps");
        assert_eq!(old_content(&dir.path().join(ORIGINAL)), before, "after {taken} steps");
        assert!(!dir.path().join("converting").exists());
    }
}

#[test]
fn a_second_conversion_keeps_the_first_original() {
    let dir = copy_of("servidor-2");
    let first = old_content(dir.path());
    convert(dir.path(), SECRET).unwrap();
    papo_store::set_aside(dir.path()).unwrap();
    fs::copy(frozen("servidor-3/log.db"), dir.path().join("log.db")).unwrap();
    assert!(convert(dir.path(), SECRET).unwrap());
    assert_eq!(old_content(&dir.path().join("original-3e71388.1")), first);
}

#[test]
fn a_damaged_disk_is_refused_with_the_cause_and_stays_as_it_is() {
    let refused = |disk: &str, cause: &str, damage: fn(&Path)| {
        let dir = copy_of(disk);
        damage(dir.path());
        let files = || {
            ["log.db", "log.db-wal", "log.mark"]
                .map(|file| fs::read(dir.path().join(file)).unwrap_or_default())
        };
        let before = files();
        let told = match convert(dir.path(), SECRET) {
            Ok(_) => Store::open(dir.path()).unwrap_err().to_string(),
            Err(failure) => failure.to_string(),
        };
        assert!(told.contains("is damaged") && told.contains(cause), "{told}");
        assert!(files() == before && !dir.path().join("converting").exists(), "{cause}");
    };
    refused("servidor-2", "its WAL, was lost", |dir| cut(&dir.join("log.db-wal")));
    refused("servidor-2", "its WAL, was lost", |dir| fs::remove_file(dir.join("log.db-wal")).unwrap());
    refused("servidor-3", "malformed", |dir| cut(&dir.join("log.db")));
    refused("servidor-3", "log.mark is invalid", |dir| cut(&dir.join("log.mark")));
    refused("servidor-3", "entry 7 is missing", |dir| sql(dir, "DELETE FROM log WHERE idx = 7"));
    refused("servidor-3", "entry 7 is not", |dir| sql(dir, "UPDATE log SET time = 1 WHERE idx = 7"));
    refused("servidor-3", "value of disk", |dir| {
        sql(dir, "UPDATE meta SET value = X'01' WHERE key = 'disk'");
    });
}

#[test]
fn a_disk_is_not_converted_without_a_secret_or_while_it_is_in_use() {
    let dir = copy_of("servidor-3");
    let failure = convert(dir.path(), None).unwrap_err();
    assert!(failure.exit() == Exit::Config && failure.to_string().contains("--keys"), "{failure}");
    let lock = File::open(dir.path().join("lock")).unwrap();
    lock.lock().unwrap();
    assert!(convert(dir.path(), SECRET).unwrap_err().to_string().contains("in use"));
}

#[test]
fn the_secret_of_one_machine_is_kept_until_its_last_disk_is_converted() {
    let (home, disks) = (tempfile::tempdir().unwrap(), ["servidor-2", "servidor-3"].map(copy_of));
    let dirs = disks.each_ref().map(TempDir::path).map(Path::to_owned);
    cut(&dirs[1].join("log.db"));
    convert_all(home.path(), &dirs).unwrap_err();
    fs::copy(frozen("servidor-3/log.db"), dirs[1].join("log.db")).unwrap();
    convert_all(home.path(), &dirs).unwrap();
    assert_eq!(entries(&dirs[0]), entries(&dirs[1])[..31]);
    assert_eq!(fs::read_dir(home.path()).unwrap().count(), 0);
}

#[test]
fn an_old_disk_does_not_join_disks_that_were_converted_earlier() {
    let names = ["servidor-1", "servidor-2", "servidor-3"];
    let (home, disks, old) = (tempfile::tempdir().unwrap(), names.map(copy_of), names.map(copy_of));
    let mut dirs = disks.each_ref().map(|disk| disk.path().to_owned());
    convert_all(home.path(), &dirs).unwrap();
    let (second, before) = (dirs[1].clone(), old_content(old[0].path()));

    dirs[0] = old[0].path().to_owned();
    let told = convert_all(home.path(), &dirs).unwrap_err().to_string();
    assert!(
        told.contains(&format!("`papo disk set-aside --force --data {}` and start", dirs[0].display())),
        "{told}"
    );
    dirs[1] = old[1].path().to_owned();
    let told = convert_all(home.path(), &dirs).unwrap_err().to_string();
    assert!(told.contains("no majority") && !told.contains("set-aside"), "{told}");
    assert_eq!(old_content(&dirs[0]), before);

    dirs[1] = second;
    papo_store::set_aside(&dirs[0]).unwrap();
    convert_all(home.path(), &dirs).unwrap();
}

#[test]
fn an_operation_that_is_nested_without_end_is_refused() {
    assert!(
        decode::<Body>(&[&b"\x93\xa0\xc0"[..], &b"\x81\xa8Imported\x93".repeat(80_000)].concat()).is_err()
    );
}

proptest! {
    #![proptest_config(papo_fuzz::cases(256))]

    #[test]
    fn a_corrupted_body_never_panics(one in 1..=15, other in 1..=15, corruptions in corruptions()) {
        let log = Connection::open_in_memory().unwrap();
        log.execute_batch(&sample()).unwrap();
        let body = |index: i32| -> Vec<u8> {
            log.query_row("SELECT body FROM log WHERE idx = ?1", [index], |row| row.get(0)).unwrap()
        };
        prop_assert!(decode::<Body>(&body(one)).is_ok());
        let _ = decode::<Body>(&corrupted(&body(one), &body(other), &corruptions));
    }
}
