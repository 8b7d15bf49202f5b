//! Tests the program from the command line.

use std::path::Path;
use std::process::{Command, Output};

use papo_drill::faults::FAULTS;

fn drill(arguments: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_drill"));
    command.args(arguments).env("KUBECONFIG", "/nowhere").env_remove("KUBERNETES_SERVICE_HOST");
    command.output().expect("it starts")
}

#[test]
fn invalid_commands_print_one_sentence_and_set_the_exit_code() {
    for (arguments, code, sentence) in [
        (["run", "leader-kil"].as_slice(), 64, "there is no drill leader-kil"),
        (&["run", "--rate=0"], 64, "--rate"),
        (&["run", "leader-kill", "--yes"], 78, "no usable kubeconfig"),
        (&["undo"], 78, "no usable kubeconfig"),
        (&["keys", "papo-keys", "--rotate"], 78, "no usable kubeconfig"),
        (&["break"], 64, "unrecognized subcommand 'break'"),
        (&["stauts"], 64, "'status'"),
        (&[], 64, "Usage: drill <COMMAND>"),
    ] {
        let output = drill(arguments);
        let said = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.code(), Some(code), "{arguments:?}: {said}");
        assert!(said.contains(sentence), "{arguments:?}: {said}");
    }
}

#[test]
fn help_and_version_go_to_standard_output() {
    for (arguments, words) in [
        (["help"].as_slice(), "repair"),
        (&["--help"], "repair"),
        (&["-h"], "repair"),
        (&["help", "run"], "--allow-majority-loss"),
        (&["run", "--help"], "--allow-majority-loss"),
        (&["--version"], concat!("drill ", env!("CARGO_PKG_VERSION"))),
        (&["-V"], concat!("drill ", env!("CARGO_PKG_VERSION"))),
    ] {
        let output = drill(arguments);
        let said = String::from_utf8_lossy(&output.stdout);
        assert!(output.status.success() && said.contains(words), "{arguments:?}: {said}");
    }
}

#[test]
fn every_drill_is_listed_and_described() {
    let list = String::from_utf8(drill(&["list"]).stdout).expect("text");
    assert_eq!(list.lines().count(), FAULTS.len());
    for (line, fault) in list.lines().zip(&FAULTS) {
        assert_eq!(line.split(' ').next(), Some(fault.name));
        assert!(
            !fault.about.is_empty() && line.contains(fault.about) && line.contains(fault.needs),
            "{line}"
        );
    }
    for (name, words) in [
        ("control-none", "expects no failed request"),
        ("leader-kill", "expects a short pause"),
        ("majority-kill", "expects refused writes"),
    ] {
        assert!(list.lines().any(|line| line.starts_with(name) && line.contains(words)), "{name}: {list}");
    }
}

#[test]
fn the_commands_of_the_manual_are_valid() {
    let page = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/drills.md");
    let page = std::fs::read_to_string(page).expect("it is there");
    let commands: Vec<&str> = page.lines().filter_map(|line| line.strip_prefix("    drill ")).collect();
    assert!(!commands.is_empty());
    for command in commands {
        // A report's folder would be created before the cluster is asked.
        let arguments: Vec<&str> = command.trim_end_matches(" -o out").split(' ').collect();
        let said = String::from_utf8(drill(&arguments).stderr).expect("text");
        assert!(said.contains("no usable kubeconfig"), "{command}: {said}");
    }
}
