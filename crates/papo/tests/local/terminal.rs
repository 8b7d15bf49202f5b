//! Tests `papo local` at a terminal, as `make run` starts it.

use std::path::Path;
use std::process::Command;

use papo_kit::Terminal;
use serde_json::json;
use tempfile::TempDir;

use super::{Local, PATIENCE, lowest_port};

/// A `papo local` with its client.
fn start(home: &TempDir, lowest: u16) -> Terminal {
    // In its own session and terminal, so that Ctrl-C sends a signal to all foreground processes.
    let mut papo = Command::new("setsid");
    papo.args(["--ctty", env!("CARGO_BIN_EXE_papo"), "local"])
        .arg(format!("--ports={lowest}"))
        .arg(format!("--data={}", home.path().join("data").display()))
        .env_clear()
        .env("HOME", home.path())
        .env("PATH", std::env::var_os("PATH").unwrap_or_default())
        .env("TERM", "xterm");
    Terminal::start(papo, PATIENCE)
}

/// Sends a message and leaves with `leave`. Everything must stop, and the next run must still have the message.
fn say_and_leave(leave: &str) {
    let home = tempfile::tempdir().expect("a directory");
    let lowest = lowest_port();
    let mut terminal = start(&home, lowest);
    terminal.see("Papo is running after");
    terminal.see("login> ");
    terminal.type_in("ana\r");
    terminal.see("ana> ");
    terminal.type_in("canal geral\r");
    terminal.see("ana@#geral> ");
    terminal.type_in("bom dia\r");
    terminal.see("✓");
    terminal.type_in(leave);
    let status = terminal.end();
    assert!(status.success(), "{status}; there was {:?}", terminal.seen());
    assert!(terminal.seen().contains("papo: stopping"), "{:?}", terminal.seen());
    assert!(
        !terminal.seen().contains("is killed"),
        "a process did not stop by itself: {:?}",
        terminal.seen()
    );

    let mut local = Local::new(&home, lowest, &[]);
    assert!(local.is_silent(), "something was left running");
    assert!(!Path::new(&local.data).join("processes.json").exists(), "a stopped system has no processes");
    local.start();
    let answer = local.ask("history", &json!({"channel": "geral"}));
    assert_eq!(answer.data["messages"][0]["message"], "bom dia", "{answer:?}");
    local.stop();
}

#[test]
fn sair_stops_everything_and_keeps_the_data() {
    say_and_leave("/sair\r");
}

#[test]
fn ctrl_c_in_the_client_stops_everything_and_keeps_the_data() {
    say_and_leave("\x03");
}

#[test]
fn a_terminal_shows_the_setup_link_and_no_file_holds_it() {
    let home = tempfile::tempdir().expect("a directory");
    let lowest = lowest_port();
    let mut terminal = start(&home, lowest);
    let seen = terminal.see("login> ");
    let start = format!("http://127.0.0.1:{}/#convite=", lowest + 4);
    let code = seen.split_once(&start).and_then(|(_, rest)| rest.lines().next()).expect(&seen).trim();
    let mut local = Local::new(&home, lowest, &[]);
    let login =
        local.settle("login", &json!({"user": "ana", "password": "um bom segredo", "invitation": code}));
    let done = local.settle("setup", &json!({"session": login.data["session"], "invitation": code}));
    assert!(done.is_ok(), "{done:?}");
    terminal.type_in("\x03");
    terminal.end();

    let mut grep = Command::new("grep");
    let found = grep.args(["-rlF", code]).arg(home.path()).output().expect("there is grep");
    assert_eq!(found.status.code(), Some(1), "{found:?}");
    local.start();
    assert!(!local.log().contains("administrator"), "{}", local.log());
    local.stop();
}

#[test]
fn harmful_commands_ask_at_a_terminal() {
    let home = tempfile::tempdir().expect("a directory");
    let log = home.path().join("log.db");
    let run = |words: &str| {
        let mut papo = Command::new(env!("CARGO_BIN_EXE_papo"));
        papo.args(words.split(' '))
            .env("PAPO_PORTS", lowest_port().to_string())
            .env("PAPO_DATA", home.path());
        Terminal::start(papo, PATIENCE)
    };
    std::fs::write(&log, "damaged").expect("written");
    for words in ["logout", "passwords off", "members forget servidor-3", "disk renew", "disk set-aside"] {
        let mut terminal = run(words);
        terminal.see("[y/N] ");
        terminal.type_in("\r");
        terminal.see("nothing has changed");
        assert_eq!(terminal.end().code(), Some(1), "{words}");
    }
    assert_eq!(run("disk set-aside --yes").end().code(), Some(1), "no other servidor has the chat");
    assert!(log.exists());
    assert!(run("disk set-aside --yes --force").end().success());
    assert!(!log.exists());
}
