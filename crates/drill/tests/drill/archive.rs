//! Tests the guards of the drills that delete volumes.

use k8s_openapi::api::core::v1::{Pod as ApiPod, PodSpec};
use papo_drill::archive::{require_current, require_restore};
use papo_drill::pod::Pod;
use papo_drill::stop::Stop;
use papo_protocol::wire::reply::{ArchiveStatus, Status};
use papo_verify::View;
use serde_json::json;

/// The text of a pod that runs `papo COMMAND` in a container of this kind.
fn pod(kind: &str, command: &str) -> String {
    let restores = command == "restore";
    let container = json!({
        "name": command,
        "args": [command, "s3://papo/chat", "--key=/archive-key/key", "--other"],
        "env": [{"name": "PAPO_S3_ENDPOINT", "value": "http://garage"}, {"name": "PAPO_OTHER", "value": command}],
    });
    let volumes = json!([
        {"name": "archive-key", "secret": {"secretName": "the-key", "optional": restores}},
        {"name": "archive-s3", "projected": {"sources": [{"secret": {"name": "the-login", "optional": restores}}]}},
        {"name": "archive", "persistentVolumeClaim": {"claimName": "the-claim", "readOnly": restores}},
    ]);
    json!({kind: [container], "volumes": volumes}).to_string()
}

fn spec(text: &str) -> PodSpec {
    serde_json::from_str(text).expect("a pod")
}

#[test]
fn the_restore_must_read_all_that_the_archiver_writes() {
    let (servidor, archiver) = (pod("initContainers", "restore"), spec(&pod("containers", "archive")));
    assert_eq!(require_restore(&spec(&servidor), &archiver), Ok(()));
    for (old, new, words) in [
        ("initContainers", "containers", "restore.enabled"),
        ("--other", "--until=2026-03-01T16:00:00Z", "restore.until"),
        ("PAPO_OTHER", "PAPO_UNTIL", "restore.until"),
        ("--other", "--partial", "restore.partial"),
        ("papo/chat", "papo/old", "same destination"),
        ("garage", "another", "same destination"),
        ("the-key", "another", "same destination"),
        ("the-login", "another", "same destination"),
        ("the-claim", "another", "same destination"),
    ] {
        let answer = require_restore(&spec(&servidor.replace(old, new)), &archiver);
        assert!(matches!(&answer, Err(Stop::Needs(what)) if what.contains(words)), "{old}: {answer:?}");
    }
}

#[test]
fn the_archive_must_be_current_verified_and_this_chats_own() {
    let ask = |rehearsal, archive| {
        let status = Status { rehearsal, archive, ..Status::default() };
        require_current(&View { servidores: [("s-0".to_owned(), Some(status))].into(), ..View::default() })
    };
    let good = || ArchiveStatus { verified: "2026-03-01T16:00:00Z".to_owned(), ..ArchiveStatus::default() };
    assert_eq!(ask(false, Some(good())), Ok(good()));
    for (answer, words) in [
        (ask(true, Some(good())), "rehearsal"),
        (ask(false, None), "has heard"),
        (ask(false, Some(ArchiveStatus::default())), "not verified"),
        (ask(false, Some(ArchiveStatus { behind_ms: 6000, ..good() })), "6.0 s behind"),
        (ask(false, Some(ArchiveStatus { silent_ms: 7000, ..good() })), "7.0 s behind"),
        (ask(false, Some(ArchiveStatus { problem: "no bucket".to_owned(), ..good() })), "no bucket"),
    ] {
        assert!(answer.as_ref().is_err_and(|stop| stop.to_string().contains(words)), "{words}: {answer:?}");
    }
}

#[test]
fn the_archives_claim_is_not_taken_for_a_disk() {
    let disk = |text: &str| Pod::from(&ApiPod { spec: Some(spec(text)), ..ApiPod::default() }).data_claim;
    let servidor = pod("initContainers", "restore");
    assert_eq!(disk(&servidor), None);
    assert_eq!(disk(&servidor.replace("\"archive\"", "\"data\"")).as_deref(), Some("the-claim"));
}
