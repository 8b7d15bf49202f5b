//! Today's programs open what release 6275897 stored. `testing/releases/6275897/README.md` describes it.

use serde_json::json;

use crate::releases::{
    Release, assert_as_left, assert_oldest_served_version, assert_restored, finish_upgrade, papo,
};

pub(crate) const RELEASE: Release = Release("6275897");

#[test]
fn the_files_are_unchanged() {
    RELEASE.assert_unchanged("bfc556d309b54d263f92bcd9d80d1c4b662e6722818e6d9689e9137d3ab35829");
}

#[test]
fn each_disk_gives_the_digest_of_the_release() {
    RELEASE.assert_each_disk_gives_the_digest();
}

#[test]
fn before_the_finish_everything_but_the_orphans_is_as_the_release_left_it() {
    let mut chat = RELEASE.start();
    assert_as_left(&mut chat);
    assert_oldest_served_version(&chat.cluster);
}

#[test]
fn the_finish_changes_nothing() {
    let mut chat = RELEASE.start();
    finish_upgrade(&chat.cluster);
    assert_as_left(&mut chat);
}

#[test]
fn a_majority_of_the_disks_is_served_and_the_last_one_follows() {
    let mut chat = RELEASE.start_without("servidor-3");
    chat.assert_answers(RELEASE.reads());
    // Keywords are newer than these disks.
    chat.must("lia", "keywords", &json!({ "keywords": ["obra"] }));

    chat.cluster.process("servidor-3").start();
    chat.cluster.wait_until_whole();
    assert_oldest_served_version(&chat.cluster);
    chat.assert_equal_digests();
}

/// The chart runs this command before an upgrade.
#[test]
fn the_check_passes_while_the_chat_is_served_or_stopped() {
    let mut chat = RELEASE.start();
    let mut check = papo(&chat.cluster);
    check.args(["upgrade", "check"]);
    assert_oldest_served_version(&chat.cluster);
    assert!(check.status().expect("it runs").success());
    for process in chat.cluster.processes() {
        process.kill9();
    }
    assert!(check.arg("--timeout=200ms").status().expect("it runs").success());
}

#[test]
fn the_backup_stream_is_restored() {
    assert_restored(&mut RELEASE.restore("backup.jsonl.gz"));
}

#[test]
fn the_backup_directory_is_restored() {
    assert_restored(&mut RELEASE.restore("backup"));
}
