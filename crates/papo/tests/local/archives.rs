//! The commands for archives, as the manual gives them for `papo local`.

use std::os::unix::fs::PermissionsExt;

use super::*;

#[track_caller]
fn assert_refuses(arguments: &[&str], cause: &str) {
    let output = papo(arguments);
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(!output.status.success() && errors.contains(cause), "papo {arguments:?}: {errors}");
}

#[test]
fn a_rehearsal_runs_beside_its_original_and_no_restore_overwrites_or_leaves_half_a_chat() {
    let homes = [(); 2].map(|()| tempfile::tempdir().expect("a directory"));
    let [place, key, other_key] = ["archive", "key", "other-key"].map(|name| homes[0].path().join(name));
    papo_says(&["archive-key", text(&key)]);
    papo_says(&["archive-key", text(&other_key)]);
    assert_eq!(fs::metadata(&key).expect("it is there").permissions().mode() & 0o777, 0o600);
    assert_refuses(&["archive-key", text(&key)], "exists");
    let mut original = Local::new(&homes[0], lowest_port(), &["--servidores=1"]);
    let mut copy = Local::new(&homes[1], lowest_port(), &[]);
    let [at_original, at_copy] =
        [&original, &copy].map(|it| [format!("--data={}", text(&it.data)), format!("--ports={}", it.lowest)]);
    let status =
        |at: &[String; 2]| String::from_utf8(papo(&["status", &at[0], &at[1]]).stdout).expect("text");
    original.start();
    let arguments = ["archive", text(&place), "--key", text(&key), &at_original[0], &at_original[1]];
    let mut archiver =
        Process::new("archive", "papo", arguments.map(str::to_owned).into(), homes[0].path().join("log"));
    archiver.start();
    original.settle("channel", &json!({"channel": "geral"}));
    for message in ["antes", "depois"] {
        original.settle("publish", &json!({"user": "ana", "channel": "geral", "message": message}));
    }
    let history = |chat: &Local| chat.settle("history", &json!({"channel": "geral"})).data["messages"].take();
    let first = history(&original)[0].take();
    until("it is archived", PATIENCE, || {
        Some(status(&at_original)).filter(|it| it.contains("is 0 entries") && it.contains("last verified"))
    });

    let restore = ["restore", text(&place), "--key", text(&key)];
    let with = |more: &[&'static str], at: usize| {
        [&restore[..], &[&*[&at_original, &at_copy][at][0]], more].concat()
    };
    assert!(papo_says(&with(&["--check"], 1)).contains("can be restored up to") && !copy.data.exists());
    assert_refuses(&with(&[], 0), "never overwrites");
    assert_refuses(&["restore", text(&place), "--key", text(&other_key), &at_copy[0]], "wrong key");
    assert_refuses(&with(&["--until=2001-01-01T00:00:00Z"], 1), "the archive begins at");
    assert!(copy.data.join("restoring").exists());
    assert_eq!(fs::read_dir(&copy.data).expect("it was made").count(), 1);
    // What a restore leaves that is killed.
    fs::create_dir_all(copy.data.join("restoring/unfinished/servidor-1")).expect("there is room");
    assert_refuses(&["local", "--no-client", &at_copy[0], &at_copy[1]], "unfinished restore");

    let time = first["timestamp"].as_str().expect("a time");
    assert!(papo_says(&[&with(&["--until"], 1)[..], &[time]].concat()).contains(time));
    assert!(papo_says(&with(&["--if-empty"], 1)).contains("Nothing is restored"));
    copy.start();
    assert_eq!(history(&copy), json!([first]));
    let log = || fs::read_to_string(copy.data.join("logs/servidor-3.log")).expect("a log");
    until("it has replayed nothing", PATIENCE, || log().contains("starting from the snapshot").then_some(()));
    until("it is a rehearsal", PATIENCE, || status(&at_copy).contains("papo promote").then_some(()));
    assert_refuses(
        &["backup", text(&homes[1].path().join("backups")), &at_copy[0], &at_copy[1]],
        "rehearsal",
    );
    papo_says(&["promote", &at_copy[0], &at_copy[1]]);
    until("it is none", PATIENCE, || {
        Some(status(&at_copy)).filter(|it| it.contains("coordinates") && !it.contains("rehearsal"))
    });
    assert_refuses(
        &["archive", text(&place), "--key", text(&key), &at_copy[0], &at_copy[1]],
        "an empty destination",
    );
    assert_eq!(archiver.terminate(), ProcessExit::Exited(0));
    copy.stop();
    original.stop();
}
