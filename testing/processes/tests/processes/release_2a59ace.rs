//! Today's programs open what release 2a59ace stored. `testing/releases/2a59ace/README.md` describes it.

use papo_kit::cluster::{Gateway, PATIENCE};
use papo_kit::until;
use serde_json::json;

use crate::operators::operate;
use crate::releases::{
    OldChat, Release, assert_archive_continues, assert_archive_gives_the_digest, assert_as_left,
    assert_browser_continues, assert_code_of_app, assert_recovery_codes_and_guests, assert_restored,
    cluster_versions, finish_upgrade, text,
};

const RELEASE: Release = Release("2a59ace");

#[test]
fn the_files_are_unchanged() {
    RELEASE.assert_unchanged("5e66b88b52904635f293df4e38a5effeb226250465e0cc2b22e9f04498c3f519");
}

#[test]
fn each_disk_gives_the_digest_of_the_release() {
    RELEASE.assert_each_disk_gives_the_digest();
}

#[test]
fn before_and_after_the_finish_everything_is_as_the_release_left_it() {
    let mut chat = RELEASE.start();
    chat.assert_answers(RELEASE.reads());
    assert_eq!(cluster_versions(&chat.cluster), [3; 3]);
    finish_upgrade(&chat.cluster);
    assert_as_left(&mut chat);
    assert_second_factor_and_guests(&mut chat);
}

#[test]
fn before_the_finish_released_commands_work_and_new_ones_name_the_upgrade() {
    let mut chat = RELEASE.start();
    let session = chat.session("paula");
    let gateway = Gateway::start(&chat.cluster, "gateway", &[]);
    let run = |line: &str| operate(&chat.cluster, &line.split(' ').collect::<Vec<_>>());
    for line in [
        "logout tito",
        "passwords",
        "logins",
        "doubles",
        "invitations",
        "invitations revoke 1",
        "make-public geral --yes",
        "audit --by deleted:1",
        "audit --action keep_account",
    ] {
        let errors = run(line).expect_err(line);
        assert!(errors.contains("papo upgrade"), "{line}: {errors}");
    }
    run("role paula admin").expect("she has a password");
    run("deactivate tito").expect("it needs no list of twins");
    assert!(run("audit --limit 1").expect("the trail is released").contains("tito"));
    let audit = || gateway.call(&session, "audit", &json!({ "actor_number": 1 }));
    let trail = until("she administers", PATIENCE, || Some(audit()).filter(|it| it.status != 403)).ok();
    assert!(text(&trail["warnings"][0]).starts_with("`actor_number` was ignored"), "{trail}");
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
