//! `papo disk set-aside`, which first checks the others.

use super::rescue::fill;
use super::*;

/// Returns what a refused command says, and checks that the log has stayed.
fn refusal(disk: &Path) -> String {
    let output = papo(&["disk", "set-aside", "--data", text(disk)]);
    let said = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(output.status.code() == Some(1) && disk.join("log.db").exists(), "{}: {said}", output.status);
    said
}

#[test]
fn a_disk_is_set_aside_only_if_the_others_have_everything() {
    let home = tempfile::tempdir().expect("a directory");
    let mut chat = Local::new(&home, lowest_port(), &[]);
    chat.start();
    fill(&chat);
    let [first, second, third] = [1, 2, 3].map(|number| chat.data.join(format!("servidor-{number}")));
    let wait_until_spare = |disk: &Path| {
        let check = || papo(&["disk", "set-aside", "--check", "--data", text(disk)]).status.success();
        until("the others have everything", PATIENCE, || check().then_some(()));
    };
    wait_until_spare(&second);
    let from = format!("--from=127.0.0.1:{}", chat.lowest + 25);
    papo_says(&["disk", "check-others", "servidor-3", &from, &chat.keys()]);

    let frozen = chat.pid("servidor-1").and_then(|pid| Pid::from_raw(pid.cast_signed())).expect("it runs");
    kill_process(frozen, Signal::STOP).expect("it is there");
    let said = refusal(&second);
    kill_process(frozen, Signal::CONT).expect("it is there");
    assert!(said.contains("servidor-1 does not answer"), "{said}");

    wait_until_spare(&second);
    assert!(papo_says(&["disk", "set-aside", "--data", text(&second)]).contains("aside-"));
    wait_until_spare(&third);
    papo_says(&["invite", "nova", &from, &chat.keys()]);
    chat.stop();

    let kept = home.path().join("files");
    fs::rename(first.join("files"), &kept).expect("moved");
    fs::remove_dir_all(second.join("files")).expect("it has copied them");
    let said = refusal(&third);
    assert!(said.contains("has the part of a file in entry"), "{said}");
    fs::rename(kept, first.join("files")).expect("moved back");
    papo_says(&["disk", "set-aside", "--data", text(&third)]);
    let said = refusal(&second);
    assert!(said.contains("no majority"), "{said}");
}
