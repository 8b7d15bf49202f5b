//! Runs the client in a pseudo-terminal, and checks what a person would see.

use std::process::Command;

use papo_kit::Terminal;
use papo_protocol::wire::Service;

use crate::harness::{Harness, LIMIT, until};

fn start(harness: &Harness, arguments: &[&str]) -> Terminal {
    Terminal::start(harness.command(arguments), LIMIT)
}

/// Makes the terminal the client's own, so that the kernel turns Ctrl-C into a signal while the client is not reading.
pub(crate) fn start_with_signals(harness: &Harness, arguments: &[&str]) -> Terminal {
    let client = harness.command(arguments);
    let mut own = Command::new("setsid");
    own.arg("--ctty").arg(client.get_program()).args(client.get_args());
    own.envs(client.get_envs().filter_map(|(key, value)| Some((key, value?))));
    Terminal::start(own, LIMIT)
}

#[test]
fn incoming_messages_are_printed_above_the_input_line() {
    let harness = Harness::new();
    let mut terminal = start(&harness, &["--user", "ana", "--channel", "geral"]);
    terminal.see("ana@#geral> ");
    terminal.type_in("quase pro");
    terminal.see("o");
    harness.fake.say("bia", "geral", "interrompi?");
    terminal.see("interrompi?");
    // The client redraws the line, which can then be continued.
    terminal.see("quase pro");
    terminal.type_in("nto\r");
    terminal.see("quase pronto");
    terminal.see("✓");
    assert_eq!(harness.fake.chat().texts()[1], "quase pronto");
}

#[test]
fn all_pasted_lines_are_executed() {
    let harness = Harness::new();
    let mut terminal = start(&harness, &["--user", "ana", "--channel", "geral"]);
    terminal.see("ana@#geral> ");
    terminal.type_in("um\rdois\rtrês\r");
    terminal.see("três");
    until("all three", || harness.fake.chat().texts().len() == 3);
    assert_eq!(harness.fake.chat().texts(), ["um", "dois", "três"]);
}

#[test]
fn a_name_is_enough_at_the_login_prompt() {
    let harness = Harness::new();
    let mut terminal = start(&harness, &[]);
    terminal.see("login> ");
    terminal.type_in("ana\r");
    terminal.see("você entrou como ana");
    terminal.see("ana> ");
}

#[test]
fn an_unreachable_chat_is_reported_while_waiting() {
    let mut harness = Harness::new();
    harness.fake.stop_broker(0);
    let mut terminal = start(&harness, &[]);
    terminal.see("login> ");
    terminal.type_in("ana\r");
    terminal.see(&format!("ninguém responde em {}", harness.fake.broker_address(0)));
    harness.fake.start_broker(0);
    terminal.see("você entrou como ana");
}

#[test]
fn pasted_lines_are_one_message_unless_they_are_commands() {
    let harness = Harness::new();
    harness.fake.chat().add_user("bia");
    let mut terminal = start(&harness, &["--user", "ana", "--channel", "geral"]);
    terminal.see("ana@#geral> ");
    terminal.type_in("\x1b[200~um\r\n\tdois\x1b[201~\r");
    terminal.see("✓");
    terminal.type_in("\x1b[200~três\r/msg bia quatro\x1b[201~\r");
    until("all of it", || harness.fake.chat().texts().len() == 3);
    assert_eq!(harness.fake.chat().texts(), ["um\n\tdois", "três", "quatro"]);
}

#[test]
fn tab_completes_commands_and_names() {
    let harness = Harness::new();
    harness.fake.chat().add_user("bia");
    let mut terminal = start(&harness, &["--user", "ana"]);
    terminal.see("ana> ");
    // The client has asked for the names of the channels before, so it knows them once it shows this answer.
    terminal.type_in("listar\r");
    terminal.see("bia");
    terminal.type_in("ent\tge\t\r");
    terminal.see("você está em #geral");
}

#[test]
fn ctrl_c_and_ctrl_d_end_the_client() {
    for key in ["\x03", "\x04"] {
        let harness = Harness::new();
        let mut terminal = start(&harness, &["--user", "ana"]);
        terminal.see("ana> ");
        terminal.type_in(key);
        assert!(terminal.end().success());
    }
}

#[test]
fn with_stay_ctrl_c_and_ctrl_d_return_to_the_login_prompt() {
    let harness = Harness::new();
    let mut terminal = start(&harness, &["--stay", "--user", "ana"]);
    for leave in ["\x03", "\x04", "sair\r"] {
        terminal.see("ana> ");
        terminal.type_in(leave);
        terminal.see("login> ");
        terminal.type_in("ana\r");
    }
    terminal.see("ana> ");
}

/// Ctrl-C works at any time: while waiting for an answer, while the next prompt is drawn, and at the prompt.
#[test]
fn every_ctrl_c_is_handled() {
    let harness = Harness::new();
    let mut terminal = start_with_signals(&harness, &["--stay", "--user", "ana", "--channel", "geral"]);
    for _ in 0..200 {
        terminal.see("ana@#geral> ");
        terminal.type_in("oi\r");
        terminal.see("✓");
        terminal.type_in("\x03");
        terminal.see("login> ");
        terminal.type_in("ana\r");
    }
}

#[test]
fn with_stay_the_client_outlives_its_terminal() {
    let harness = Harness::new();
    let mut terminal = start(&harness, &["--stay", "--user", "ana"]);
    terminal.see("ana> ");
    terminal.close();
    let syncs = || {
        let chat = harness.fake.chat();
        chat.requests.iter().filter(|request| request.service() == Service::SYNC).count()
    };
    let before = syncs();
    until("signs of life", || syncs() > before + 1);
    assert!(terminal.ended().is_none());
}

#[test]
fn no_color_disables_colours() {
    let harness = Harness::new();
    for (wanted, variable) in [(true, ""), (false, "1")] {
        let mut command = harness.command(&["--state", "/nonexistent"]);
        command.env("NO_COLOR", variable);
        let mut terminal = Terminal::start(command, LIMIT);
        terminal.type_in("/nada\rsair\r");
        assert!(terminal.end().success());
        assert_eq!(terminal.seen().contains("\x1b[31m"), wanted, "{:?}", terminal.seen());
    }
}
