//! Today's programs open what release 6275897 stored. `testing/releases/6275897/README.md` describes it.

use crate::releases::{Release, assert_as_left, assert_restored, cluster_versions, finish_upgrade};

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
fn before_the_finish_everything_is_as_the_release_left_it() {
    let mut chat = RELEASE.start();
    assert_as_left(&mut chat);
    assert_eq!(cluster_versions(&chat.cluster), [2; 3]);
}

#[test]
fn the_finish_changes_nothing_outside_the_orphans() {
    let mut chat = RELEASE.start();
    finish_upgrade(&chat.cluster);
    assert_as_left(&mut chat);
}

#[test]
fn the_backup_stream_is_restored() {
    assert_restored(&mut RELEASE.restore("backup.jsonl.gz"));
}

#[test]
fn the_backup_directory_is_restored() {
    assert_restored(&mut RELEASE.restore("backup"));
}
