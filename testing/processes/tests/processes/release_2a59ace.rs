//! Today's programs open what release 2a59ace stored. `testing/releases/2a59ace/README.md` describes it.

use crate::releases::{
    OldChat, Release, assert_archive_continues, assert_archive_gives_the_digest, assert_as_left,
    assert_browser_continues, assert_code_of_app, assert_oldest_served_version,
    assert_recovery_codes_and_guests, assert_restored, finish_upgrade,
};

const RELEASE: Release = Release("2a59ace");

#[test]
fn the_files_are_unchanged() {
    RELEASE.assert_unchanged("e84f26f1c8901079df56fefef3bd7f95aa9c29e04090e788d08b943a0a4e0a02");
}

#[test]
fn each_disk_gives_the_digest_of_the_release() {
    RELEASE.assert_each_disk_gives_the_digest();
}

#[test]
fn before_and_after_the_finish_everything_is_as_the_release_left_it() {
    let mut chat = RELEASE.start();
    chat.assert_answers(RELEASE.reads());
    assert_oldest_served_version(&chat.cluster);
    finish_upgrade(&chat.cluster);
    assert_as_left(&mut chat);
    assert_second_factor_and_guests(&mut chat);
}

#[test]
fn the_backup_stream_is_restored() {
    let mut chat = RELEASE.restore("backup.jsonl.gz");
    assert_restored(&mut chat);
    assert_second_factor_and_guests(&mut chat);
}

#[test]
fn the_backup_directory_is_restored() {
    let mut chat = RELEASE.restore("backup");
    assert_restored(&mut chat);
    assert_second_factor_and_guests(&mut chat);
}

#[test]
fn the_archive_is_restored_and_continued() {
    let mut chat = RELEASE.restore_archive();
    assert_archive_gives_the_digest(&chat);
    assert_as_left(&mut chat);
    assert_second_factor_and_guests(&mut chat);
    assert_archive_continues(&mut chat);
}

/// `testing/web/releases.test.mjs` checks what the page itself makes of its storage.
#[test]
fn a_gateway_takes_the_cookie_and_the_positions_of_the_browser() {
    assert_browser_continues(&mut RELEASE.start(), "enquanto tito estava fora");
}

fn assert_second_factor_and_guests(chat: &mut OldChat) {
    assert_code_of_app(chat);
    assert_recovery_codes_and_guests(chat);
}
