//! Today's programs open what release 2ec15c8 stored. `testing/releases/2ec15c8/README.md` describes it.

use papo_kit::cluster::PATIENCE;
use papo_kit::until;
use papo_protocol::CLUSTER_VERSION;
use serde_json::{Value, json};

use crate::releases::{Release, assert_oldest_served_version, finish_upgrade, papo};

const RELEASE: Release = Release("2ec15c8");

#[test]
fn the_files_are_unchanged() {
    RELEASE.assert_unchanged("9d3f08ab834b4939975366927478d8a7bc07d26677d3d2dc22defaf46d5658b2");
}

#[test]
fn each_disk_gives_the_digest_of_the_release() {
    RELEASE.assert_each_disk_gives_the_digest();
}

#[test]
fn everybody_logs_in_and_sees_what_the_release_showed() {
    let mut chat = RELEASE.start();
    chat.assert_answers(RELEASE.reads());

    for (user, password) in [("eva", "senha de eva"), ("bia", "primeira senha"), ("davi", "senha de davi")] {
        let answer = chat.client.settle("login", &json!({ "user": user, "password": password })).data;
        assert_eq!(answer["reason"], "wrong_password", "{user}: {answer}");
    }
    for user in chat.people() {
        let answer = chat.ask(&user, "invitation", &json!({})).data;
        assert_eq!(answer["invitation"].is_string(), ["ana", "João"].contains(&&*user), "{user}: {answer}");
        chat.must(&user, "publish", &json!({ "channel": "geral", "message": "ainda aqui" }));
    }
    chat.assert_equal_digests();
}

#[test]
fn a_terminal_continues_from_its_saved_state() {
    RELEASE.start().assert_terminal_continues();
}

/// The disks are those of a stopped chat, so this is the documented way: stop, replace, start, finish.
#[test]
fn the_disks_get_threads_by_themselves_and_the_newest_cluster_version_by_one_finish() {
    let mut chat = RELEASE.start();
    assert_oldest_served_version(&chat.cluster);
    let old = chat.must("ana", "history", &json!({ "channel": "geral" }))["messages"].take();
    let is_message = |record: &&Value| record["service"] == "publish" && record["message"].is_string();
    let root = old.as_array().expect("a page").iter().find(is_message).expect("a message");
    let reply = json!({ "channel": "geral", "message": "uma resposta tardia", "reply_to": root["index"] });
    chat.must("bia", "publish", &reply);

    finish_upgrade(&chat.cluster);

    // A start must reach the same state from a log that skips a version.
    for process in chat.cluster.processes() {
        process.kill9();
    }
    chat.cluster.start_all();
    chat.cluster.wait_until_whole();
    let thread = chat.must("ana", "messages", &json!({ "channel": "geral", "thread": root["index"] }));
    assert_eq!(thread["root"]["message"], root["message"]);
    assert_eq!(thread["messages"][0]["message"], reply["message"]);
    chat.assert_equal_digests();
}

#[test]
fn a_status_with_a_minimum_version_fails_until_the_upgrade_is_finished() {
    let chat = RELEASE.start();
    let check = || {
        let mut papo = papo(&chat.cluster);
        papo.args(["status", "--write", "--timeout=60s"])
            .env("PAPO_MIN_CLUSTER_VERSION", CLUSTER_VERSION.to_string());
        papo.output().expect("it runs")
    };
    let refused = until("the check asks for the finish", PATIENCE, || {
        Some(check())
            .filter(|output| String::from_utf8_lossy(&output.stderr).contains("run `papo upgrade finish`"))
    });
    assert_eq!(refused.status.code(), Some(1));
    finish_upgrade(&chat.cluster);
    until("the check passes", PATIENCE, || check().status.success().then_some(()));
}
