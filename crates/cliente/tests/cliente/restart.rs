use std::fs::{self, File};
use std::process::Stdio;

use papo_protocol::log::NameKind;
use papo_protocol::operation::Login;
use papo_protocol::wire::names;
use papo_protocol::wire::request::{Body, Request};

use crate::harness::{Harness, until};
use crate::terminal::start_with_signals;

#[test]
fn a_login_survives_a_restart_and_only_missed_messages_are_shown() {
    let harness = Harness::new();
    let mut client = harness.start(&["--user", "ana", "--channel", "geral"]);
    client.line_with("você está em #geral");
    harness.fake.say("bia", "geral", "vista");
    client.line_with("vista");
    client.write("/sair\n");
    assert!(client.wait().success());
    harness.fake.say("bia", "geral", "perdida");
    harness.fake.whisper("bia", "ana", "em segredo");
    let mut client = harness.start(&["--user", "ana", "--stay"]);
    client.line_with("você está em #geral");
    client.line_with("perdida");
    client.line_with("bia → você: em segredo");
    client.line_with("2 mensagens de enquanto você esteve fora");
    client.terminate();
    client.wait();
    assert!(client.rest().iter().all(|line| !line.contains("vista")));
}

#[test]
fn a_killed_client_resumes_its_session() {
    let harness = Harness::new();
    let mut client = harness.start(&["--user", "ana", "--channel", "geral", "--stay"]);
    client.line_with("você está em #geral");
    harness.fake.say("bia", "geral", "vista");
    client.line_with("vista");
    // The file is written after the line was printed.
    until("the note of it", || harness.has_noted("ana", "geral", harness.fake.chat().records()[0].index));
    client.process.kill().expect("it runs");
    client.wait();
    harness.fake.say("bia", "geral", "perdida");
    let mut client = harness.start(&["--stay"]);
    client.line_with("você entrou como ana");
    client.line_with("perdida");
}

#[test]
fn messages_that_wait_for_the_next_prompt_are_printed_before_the_end() {
    let harness = Harness::new();
    let mut terminal = start_with_signals(&harness, &["--user", "ana", "--channel", "geral"]);
    terminal.see("ana@#geral> ");
    // A client that is still catching up would hold the next message back.
    harness.fake.say("bia", "geral", "antes");
    terminal.see("antes");
    terminal.see("ana@#geral> ");
    harness.fake.silence_broker(0, true);
    terminal.type_in("/canais\r");
    // The line has ended.
    terminal.see("canais");
    terminal.see("\n");
    let publication = harness.fake.chat().publish("bia", "geral", "no meio");
    let index = harness.fake.chat().records()[1].index;
    until("the note of it", || {
        // Without a broker, the client cannot fetch a publication that was lost.
        harness.fake.send(&publication);
        harness.has_noted("ana", "geral", index)
    });
    terminal.type_in("\x03");
    terminal.see("no meio");
}

#[test]
fn output_lost_to_a_full_disk_is_shown_by_the_next_run() {
    let harness = Harness::new();
    harness.run(&["--user", "ana", "--channel", "geral"], "");
    harness.fake.say("bia", "geral", "perdida");
    let full = File::create("/dev/full").expect("Linux has one");
    let status = harness.command(&["--user", "ana", "--stay"]).stdin(Stdio::null()).stdout(full).status();
    assert_eq!(status.expect("it runs").code(), Some(74));
    let (lines, _) = harness.run(&["--user", "ana"], "");
    assert!(lines.iter().any(|line| line.contains("perdida")), "{lines:#?}");
}

#[test]
fn a_logged_out_user_is_not_logged_in_again() {
    let harness = Harness::new();
    let (_, status) = harness.run(&["--user", "ana"], "sair\n");
    assert!(status.success());
    let (lines, _) = harness.run(&[], "");
    assert!(lines.is_empty(), "{lines:#?}");
}

#[test]
fn a_first_login_without_an_answer_is_retried_with_the_same_id() {
    let harness = Harness::new();
    let first = Request {
        author: Some(names::parse(NameKind::User, "ana").expect("a name")),
        request_id: Some("first".to_owned()),
        ..Request::new(Body::Write(Login::default().into()))
    };
    harness.fake.chat().serve(&first.encode());
    let users = harness.home.path().join("state/users");
    fs::create_dir_all(&users).expect("it is created");
    fs::write(users.join("ana.json"), r#"{"login":"first"}"#).expect("it is written");
    let state = harness.home.path().join("state");
    let (lines, status) = harness.run(&["--state", &state.to_string_lossy(), "--user", "ana"], "");
    assert!(status.success(), "{lines:#?}");
    assert!(lines[0].contains("você entrou como ana"), "{lines:#?}");
}

#[test]
fn an_unwritable_directory_only_prevents_saving_the_session() {
    let harness = Harness::new();
    let state = harness.home.path().join("file");
    fs::write(&state, "no directory").expect("it is written");
    let (lines, status) =
        harness.run(&["--state", &state.to_string_lossy(), "--user", "ana"], "publish geral oi\n");
    assert!(status.success(), "{lines:#?}");
    assert_eq!(lines.iter().filter(|line| line.contains("Não consegui guardar a sessão")).count(), 1);
    assert_eq!(harness.fake.chat().texts().len(), 1);
}

#[test]
fn a_script_never_misses_its_own_earlier_messages() {
    let harness = Harness::new();
    harness.fake.chat().add_user("bia");
    // So every run ends before its message is delivered, as on a busy machine.
    harness.fake.silence_proxy(0, true);
    for (line, text) in [("um\n", "um"), ("/msg bia dois\n", "dois"), ("três\n", "três"), ("fim\n", "fim")]
    {
        let (lines, status) = harness.run(&["--user", "ana", "--channel", "geral"], line);
        assert!(status.success(), "{lines:#?}");
        let others =
            |line: &&String| line.contains("esteve fora") || !line.starts_with('*') && !line.contains(text);
        assert_eq!(lines.iter().find(others), None, "{lines:#?}");
    }
    assert_eq!(harness.fake.chat().texts(), ["um", "dois", "três", "fim"]);
}

#[test]
fn without_a_home_the_user_is_warned_that_the_login_is_not_kept() {
    let harness = Harness::new();
    let warning = |arguments: &[&str]| {
        let output = harness.command(arguments).env_remove("HOME").output().expect("it runs");
        assert!(output.status.success(), "{output:?}");
        String::from_utf8(output.stderr).expect("it is text")
    };
    assert!(warning(&["--user", "ana"]).contains("o login não pode ser guardado"));
    assert!(warning(&["--user", "bia", "--json", "--language", "en"]).contains("the login cannot be kept"));
    assert!(
        !warning(&["--user", "caio", "--state", &harness.home.path().to_string_lossy()]).contains("HOME")
    );
}
