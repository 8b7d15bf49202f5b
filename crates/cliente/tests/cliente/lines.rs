use crate::harness::Harness;

#[test]
fn scripted_lines_are_executed_in_order() {
    let harness = Harness::new();
    let script = "login ana\nentrar geral\nbom dia\n/publish geral boa tarde\n/canais\n/sair\n";
    let (lines, status) = harness.run(&[], script);
    assert!(status.success());
    assert_eq!(harness.fake.chat().texts(), ["bom dia", "boa tarde"]);
    let expected =
        ["você entrou como ana", "você está em #geral", "bom dia ✓", "boa tarde ✓", "#geral ✓", "ana saiu"];
    let mut rest = lines.iter();
    for part in expected {
        assert!(rest.any(|line| line.contains(part)), "{part} is not next in {lines:#?}");
    }
    assert!(lines.iter().all(|line| !line.contains('\x1b')), "colours are for terminals");
}

#[test]
fn an_english_system_gets_english_texts_and_commands() {
    let harness = Harness::new();
    let mut command = harness.command(&[]);
    command.env("LANG", "en_GB.UTF-8");
    let script =
        "login ana\njoin geral\ngood morning\n/entrar nada\n/history geral more\n/channel a:b\n/quit\n";
    let (lines, _) = harness.run_command(command, script);
    let mut rest = lines.iter();
    for part in [
        "you are logged in as ana",
        "you are in #geral",
        "good morning ✓",
        "✗ you could not join the channel: There is no such channel. (to create it: /channel nada)",
        "* up to here: #geral",
        "✗ the channel was not created: the name contains a colon",
        "ana has left",
    ] {
        assert!(rest.any(|line| line.contains(part)), "{part} is not next in {lines:#?}");
    }
}

#[test]
fn bare_commands_take_their_fields_from_the_next_lines() {
    let harness = Harness::new();
    harness.fake.chat().add_user("bia");
    let (_, status) = harness.run(&[], "login\nana\npublish\ngeral\nbom dia\nmsg bia\nolá\n");
    assert!(status.success());
    assert_eq!(harness.fake.chat().texts(), ["bom dia", "olá"]);
}

#[test]
fn failures_are_reported_with_a_reason_and_an_exit_code() {
    let harness = Harness::new();
    let (lines, status) = harness.run(&["--user", "ana"], "publish nada oi\nmsg ninguém oi\n/dançar\n");
    assert_eq!(status.code(), Some(1));
    for part in
        ["oi ✗ — Canal não existe.", "oi ✗ — Usuário de destino não existe.", "Não há comando /dançar"]
    {
        assert!(lines.iter().any(|line| line.contains(part)), "{part} is not in {lines:#?}");
    }
}

#[test]
fn a_taken_name_is_reported() {
    let harness = Harness::new();
    harness.fake.chat().add_user("ana");
    let (lines, status) = harness.run(&["--user", "ana"], "");
    assert_eq!(status.code(), Some(1));
    assert!(lines[0].contains("Usuário já existe"), "{lines:#?}");
}

#[test]
fn pending_messages_are_shown_until_they_are_stored() {
    let harness = Harness::new();
    let mut client = harness.start(&["--user", "ana", "--channel", "geral"]);
    client.line_with("você está em #geral");
    harness.fake.silence_broker(0, true);
    client.write("oi\n");
    client.line_with("oi …");
    harness.fake.silence_broker(0, false);
    client.line_with("oi ✓");
    assert_eq!(harness.fake.chat().texts().len(), 1);
}

#[test]
fn escape_sequences_in_messages_do_not_reach_the_output() {
    let harness = Harness::new();
    let mut client = harness.start(&["--user", "ana", "--channel", "geral"]);
    client.line_with("você está em #geral");
    harness.fake.say("bia", "geral", "\u{1b}[2Jsumiu?");
    assert!(client.line_with("sumiu?").ends_with("bia: ␛[2Jsumiu?"));
}

#[test]
fn a_coloured_log_is_sent_without_its_codes() {
    let harness = Harness::new();
    let log = "\x1b[0m\x1b[1;38;5;9merror\x1b[0m at main.rs:100:5\n";
    let (_, status) = harness.run(&["--user", "ana", "--channel", "#geral"], log);
    assert!(status.success());
    assert_eq!(harness.fake.chat().texts(), ["error at main.rs:100:5"]);
}
