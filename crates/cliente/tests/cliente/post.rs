//! `--post`: standard input as one message.

use std::fs::File;

use crate::harness::{Harness, until};

const TO_GERAL: &[&str] = &["--user", "ana", "--channel", "geral", "--post"];

#[test]
fn all_input_is_one_message_for_a_channel_or_a_person() {
    let harness = Harness::new();
    harness.fake.chat().add_user("bia");
    for (place, shown) in [(["--channel", "#geral"], "#geral"), (["--to", "@bia"], "→ bia")] {
        let arguments = ["--user", "ana", "--post", place[0], place[1]];
        let (lines, status) = harness.run(&arguments, "\u{feff}/sair\r\nmsg bia oi\r\n");
        assert!(status.success(), "{lines:#?}");
        assert!(lines.iter().any(|line| line.contains(shown) && line.ends_with("/sair")), "{lines:#?}");
    }
    assert_eq!(harness.fake.chat().texts(), ["/sair\nmsg bia oi"; 2]);
}

#[test]
fn bad_input_is_refused_before_anything_is_sent() {
    let harness = Harness::new();
    for (input, cause) in [("/dev/null", "the input is empty"), ("/dev/zero", "longer than 8192 bytes")] {
        let mut command = harness.command(TO_GERAL);
        command.env("LANG", "en").stdin(File::open(input).expect("Linux has one"));
        let output = command.output().expect("it runs");
        assert_eq!(output.status.code(), Some(1));
        assert!(String::from_utf8_lossy(&output.stderr).contains(cause), "{output:?}");
    }
    let mut unended = harness.start(TO_GERAL);
    unended.write(&"a".repeat(8193));
    assert_eq!(unended.wait().code(), Some(1));
    assert!(harness.fake.chat().requests.is_empty());
}

#[test]
fn flags_that_do_not_fit_are_refused() {
    let harness = Harness::new();
    for flags in [
        "--post --user=ana",
        "--post --channel=geral",
        "--post --user=ana --channel=geral --to=bia",
        "--post --user=ana --channel=geral --stay",
        "--user=ana --to=bia",
    ] {
        let output = harness.command(&flags.split(' ').collect::<Vec<_>>()).output().expect("it runs");
        assert_eq!(output.status.code(), Some(64), "{flags}: {output:?}");
    }
}

#[test]
fn only_a_confirmed_message_is_a_success() {
    let harness = Harness::new();
    harness.fake.chat().add_user("bia");
    for arguments in [["--post", "--user=ana", "--to=ninguém"], ["--post", "--user=bia", "--channel=geral"]]
    {
        let (lines, status) = harness.run(&arguments, "oi\n");
        assert_eq!(status.code(), Some(1), "{lines:#?}");
    }
    harness.fake.silence_broker(0, true);
    let mut stopped = harness.start(&["--post", "--user=caio", "--channel=geral"]);
    stopped.write("oi\n");
    stopped.close_input();
    until("its login", || harness.home.path().join(".local/state/papo/users/caio.json").exists());
    stopped.terminate();
    assert!(!stopped.wait().success());
    assert!(harness.fake.chat().texts().is_empty());
}

#[test]
fn incoming_messages_are_left_for_the_next_ordinary_run() {
    let harness = Harness::new();
    harness.fake.chat().add_user("bia");
    assert!(harness.run(TO_GERAL, "aviso 1").1.success());
    harness.fake.whisper("bia", "ana", "em segredo");
    for text in ["aviso 2", "aviso 3"] {
        let (lines, status) = harness.run(TO_GERAL, text);
        assert!(status.success() && !lines.concat().contains("em segredo"), "{lines:#?}");
    }
    let printed = harness.run(&["--user", "ana"], "").0.join("\n");
    assert!(printed.contains("em segredo") && printed.contains("* 1 mensagem de enquanto"), "{printed}");
    assert!(!printed.contains("aviso"), "{printed}");
}
