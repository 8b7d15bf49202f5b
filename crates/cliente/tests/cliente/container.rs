//! The client that people attach to, and a second one in its pod.

use std::fs;

use papo_kit::Terminal;

use crate::harness::{Harness, LIMIT};

fn in_pod(harness: &Harness, arguments: &[&str]) -> Terminal {
    let mut command = harness.command(arguments);
    command.env("KUBERNETES_SERVICE_HOST", "set").env("HOSTNAME", "chat-0").env("LANG", "en");
    Terminal::start(command, LIMIT)
}

#[test]
fn the_attached_client_warns_of_its_log_and_a_second_client_leaves_it_nothing_to_print() {
    let harness = Harness::new();
    harness.fake.chat().add_user("caio");
    let mut attached = in_pod(&harness, &["--stay"]);
    attached.see("login> ");
    for line in ["ana\r", "/msg caio hello\r"] {
        attached.type_in(line);
        attached.see("This screen goes to the container's log");
        attached.see("kubectl exec -it chat-0 -- cliente");
        attached.see("ana> ");
    }

    let mut second = in_pod(&harness, &[]);
    second.see("login> ");
    second.type_in("bia\r");
    assert!(!second.see("bia> ").contains("container's log"));
    second.type_in("/msg caio a secret\r");
    second.see("✓");
    second.see("bia> ");
    let read = |name| fs::read_to_string(harness.home.path().join(".local/state/papo").join(name));
    assert_eq!(read("current").expect("it is saved"), "ana", "a restart must not log bia in there");
    second.type_in("/quit\r");
    assert!(second.end().success());
    assert_eq!(read("current").expect("it is kept"), "ana");
    assert!(!read("history").unwrap_or_default().contains("a secret"));
    in_pod(&harness, &["--user", "bia"]).see("you are logged in as bia");
}

#[test]
fn the_mark_of_an_attached_client_that_has_ended_changes_nothing() {
    let harness = Harness::new();
    let state = harness.home.path().join(".local/state/papo");
    fs::create_dir_all(&state).expect("there is room");
    fs::write(state.join("logged"), "").expect("there is room");
    let mut client = in_pod(&harness, &[]);
    client.see("login> ");
    client.type_in("ana\r");
    client.see("you are logged in as ana");
    assert_eq!(fs::read_to_string(state.join("current")).expect("it is saved"), "ana");
}
