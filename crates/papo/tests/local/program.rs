//! Tests `papo` as it is installed: one program, with nothing beside it.

use std::fs;
use std::net::TcpListener;
use std::process::{Command, Stdio};

use papo_kit::cluster::{Process, ProcessExit};
use papo_kit::{get, until};
use serde_json::{Value, json};
use tempfile::TempDir;

use super::{Local, PATIENCE, lowest_port, papo, papo_says, text};

/// A folder with only `papo` in it.
fn installed() -> TempDir {
    let folder = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).expect("a directory");
    // A copy could not be run while a child of another test has inherited it, open for writing.
    fs::hard_link(env!("CARGO_BIN_EXE_papo"), folder.path().join("papo")).expect("one file system");
    folder
}

fn errors(output: &std::process::Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

impl Local {
    /// Runs a command with the `--ports` and `--data` of this system, and returns its output.
    fn tool(&self, words: &[&str]) -> String {
        papo_says(&[words, &["--ports", &self.lowest.to_string(), "--data", text(&self.data)]].concat())
    }

    fn page(&self, path: &str) -> String {
        until("the gateway answers", PATIENCE, || get(self.lowest + 4, path)).body
    }
}

#[test]
fn papo_alone_runs_the_services_the_page_and_the_client() {
    let (folder, home) = (installed(), tempfile::tempdir().expect("a directory"));
    let mut local = Local::new(&home, lowest_port(), &[]);
    local.papo.comes_from(Some(folder.path()));
    local.start();
    assert!(local.page("/").contains("<html"));

    let pid = local.pid("servidor-2").expect("it runs");
    until("it is known by its own name", PATIENCE, || {
        let read = |file: &str| fs::read_to_string(format!("/proc/{pid}/{file}")).ok();
        (read("cmdline")?.starts_with("servidor\0--name=servidor-2\0") && read("comm")? == "servidor\n")
            .then_some(())
    });

    let input = home.path().join("input");
    fs::write(&input, "bom dia\n").expect("written");
    let client = Command::new(folder.path().join("papo"))
        .args(["cliente", "--user=ana", "--channel=geral", "--state", text(&home.path().join("state"))])
        .env("PAPO_PORTS", local.lowest.to_string())
        .stdin(fs::File::open(input).expect("a file"))
        .output()
        .expect("it runs");
    assert!(client.status.success(), "{client:?}");
    until("the message is there", PATIENCE, || {
        let answer = local.settle("history", &json!({"channel": "geral"}));
        (answer.data["messages"][0]["message"] == "bom dia").then_some(())
    });
    local.stop();
}

#[test]
fn the_commands_find_a_system_by_its_ports_and_data() {
    let home = tempfile::tempdir().expect("a directory");
    let mut local = Local::new(&home, lowest_port(), &["--servidores=1"]);
    local.start();
    assert!(local.log().contains(&format!(" status --ports {} --data ", local.lowest)), "{}", local.log());
    assert!(local.settle("login", &json!({"user": "ana"})).is_ok());
    assert!(local.tool(&["status"]).contains("servidor-1"));
    assert!(local.tool(&["members", "show"]).contains("servidor-1"));
    let backup = home.path().join("chat.jsonl");
    fs::write(&backup, local.tool(&["export", "-"])).expect("written");
    assert!(fs::read_to_string(&backup).expect("a file").contains("\"ana\""));
    local.tool(&["import", text(&backup)]);

    let mut invite = Command::new(env!("CARGO_BIN_EXE_papo"));
    invite.arg("invite").env("PAPO_PORTS", local.lowest.to_string()).env("PAPO_DATA", &local.data);
    let invited = invite.output().expect("it runs");
    assert!(invited.status.success(), "{invited:?}");

    // An address wins over the ports.
    papo_says(&["export", "-", &format!("--ports={}", lowest_port()), &local.broker(), &local.keys()]);
    local.stop();
}

#[test]
fn a_data_directory_without_keys_is_reported() {
    let home = tempfile::tempdir().expect("a directory");
    let output = papo(&["invite", &format!("--ports={}", lowest_port()), "--data", text(home.path())]);
    assert_eq!(output.status.code(), Some(78));
    assert!(errors(&output).contains("keys/operators.yaml: No such file"), "{output:?}");
}

#[test]
fn closed_registration_admits_only_invited_people() {
    let home = tempfile::tempdir().expect("a directory");
    let mut local = Local::new(&home, lowest_port(), &["--servidores=1", "--registration=closed"]);
    local.start();
    until("it tells how to invite", PATIENCE, || local.log().contains(" setup --ports").then_some(()));
    let session: Value = serde_json::from_str(&local.page("/session")).expect("JSON");
    assert_eq!(session["registration"], "invite", "{session}");

    let mut login = json!({"user": "ana", "password": "um bom segredo"});
    assert!(!local.settle("login", &login).is_ok());
    assert!(!local.log().contains("convite."), "the link is in a log: {}", local.log());
    let link = local.tool(&["setup"]);
    let start = format!("http://127.0.0.1:{}/#convite=", local.lowest + 4);
    login["invitation"] = link.trim().strip_prefix(&start).expect(&link).into();
    let answer = local.settle("login", &login);
    assert!(answer.is_ok(), "{answer:?}");
    local.stop();
}

/// A service that refuses a value shows that it got it.
#[test]
fn variables_reach_the_gateway_and_the_servidores() {
    for (variable, service) in [("PAPO_TRANSFER_TIMEOUT", "gateway"), ("PAPO_SNAPSHOT_ENTRIES", "servidor-1")]
    {
        let home = tempfile::tempdir().expect("a directory");
        let mut local = Local::new(&home, lowest_port(), &["--servidores=1"]);
        local.papo.set_variable(variable, "plenty");
        local.papo.start();
        let ended = until("it gives up", PATIENCE, || local.papo.ended());
        let log = local.log();
        assert_eq!(ended, ProcessExit::Exited(78), "{log}");
        assert!(log.contains(&format!("{service} cannot run")) && log.contains(variable), "{log}");
    }
}

#[test]
fn health_tells_a_ready_service_from_an_error_and_from_silence() {
    let (home, port) = (tempfile::tempdir().expect("a directory"), lowest_port());
    let arguments = vec![
        "referencia".to_owned(),
        "--listen=127.0.0.1".to_owned(),
        format!("--port={}", port + 1),
        format!("--http=127.0.0.1:{port}"),
    ];
    let mut service = Process::new("referencia", "papo", arguments, home.path().join("referencia.log"));
    service.start();
    let health = |path: &str| papo(&["health", &format!("http://127.0.0.1:{port}{path}"), "--timeout=30s"]);
    let ready = until("it is ready", PATIENCE, || Some(health("/readyz")).filter(|it| it.status.success()));
    assert_eq!(ready.stdout, b"ok\n");
    let missing = health("/nothing");
    assert!(missing.status.code() == Some(1) && errors(&missing).contains("says 404"), "{missing:?}");
    assert_eq!(service.terminate(), ProcessExit::Exited(0));

    let silent = TcpListener::bind("127.0.0.1:0").expect("a port");
    let url = format!("http://{}/readyz", silent.local_addr().expect("an address"));
    let late = papo(&["health", &url, "--timeout=50ms"]);
    assert!(late.status.code() == Some(1) && errors(&late).contains("no answer within 50ms"), "{late:?}");
}

#[test]
fn help_shows_the_same_as_the_flag() {
    assert_eq!(papo_says(&["help"]), papo_says(&["--help"]));
    for (command, flag) in [("export", "--no-files"), ("servidor", "--genesis"), ("cliente", "--ports")] {
        let help = papo_says(&["help", command]);
        assert!(help.contains(flag), "{help}");
        assert_eq!(help, papo_says(&[command, "--help"]));
    }
    assert!(papo_says(&["help", "members", "admit"]).contains("\nUsage: papo members admit "));
    assert_eq!(papo(&["help", "locl"]).status.code(), Some(64));
}

#[test]
fn the_words_that_people_try_first_are_commands() {
    assert_eq!(papo_says(&["version"]), papo_says(&["--version"]));
    for (word, command) in [("client", "cliente"), ("duplicates", "doubles")] {
        assert_eq!(papo_says(&[word, "--help"]), papo_says(&[command, "--help"]));
    }
}

#[test]
fn a_command_with_many_flags_shows_the_common_ones_first() {
    for (command, common) in [("local", "--web"), ("import", "--check")] {
        let (brief, all) = (papo_says(&[command, "--help"]), papo_says(&[command, "--help-all"]));
        assert!(brief.contains(common) && brief.contains("--help-all"), "{brief}");
        assert!(!brief.contains("--s3-region") && brief.lines().count() < 80, "{brief}");
        assert!(all.contains(common) && all.contains("--s3-region") && all.contains("Exit codes"), "{all}");
    }
}

#[test]
fn help_leads_to_the_settings_of_the_services() {
    assert!(papo_says(&["--help"]).contains("PAPO_MAX_FILE_SIZE=1GiB"));
    let local = papo_says(&["local", "--help"]);
    for (service, variable) in [("servidor", "PAPO_SMTP_URL"), ("gateway", "PAPO_BEHIND_PROXY")] {
        assert!(local.contains(&format!("`papo {service} --help`")), "{local}");
        assert!(papo_says(&[service, "--help"]).contains(variable));
    }
}

#[test]
fn no_harmful_command_is_suggested_for_a_harmless_word() {
    for (word, helpful, harmful) in [
        ("logs", "papo-data/logs", "logout"),
        ("login", "logins", "logout"),
        ("activate", "reactivate", "deactivate"),
    ] {
        let told = errors(&papo(&[word]));
        assert!(told.contains(helpful) && !told.contains(harmful), "{told}");
    }
}

#[test]
fn help_groups_the_commands_by_task() {
    let help = papo_says(&["--help"]);
    let sections: Vec<&str> = help.split("\n\n").filter(|section| section.contains(":\n  ")).collect();
    let section_of = |command: &str| {
        let line = format!("\n  {command} ");
        assert_eq!(help.matches(&line).count(), 1, "{command} in {help}");
        *sections.iter().find(|section| section.contains(&line)).expect("a heading")
    };
    for command in ["local", "status", "invite"] {
        assert_eq!(section_of(command), sections[0]);
    }
    assert_eq!(section_of("archive"), section_of("restore"));
    assert_eq!(section_of("backup"), section_of("restore"));
    assert_eq!(section_of("export"), section_of("import"));
    assert!(section_of("backup").contains("`import` reads a backup"), "{help}");
    assert!(section_of("import").contains("Slack") && section_of("import").contains("Mattermost"), "{help}");
    assert_eq!(errors(&papo(&[])), help);
}

#[test]
fn completions_have_the_flags_of_the_subcommands() {
    for shell in ["bash", "zsh", "fish", "elvish", "powershell"] {
        let script = papo_says(&["completions", shell]);
        for word in ["no-client", "password-file", "log-level", "dismiss"] {
            assert!(script.contains(word), "{shell} lacks {word}");
        }
    }
    let complete = r#"eval "$("$0" completions bash)"; COMP_WORDS=(papo local --regis); COMP_CWORD=2
        _papo papo --regis local; echo "${COMPREPLY[@]}""#;
    let output =
        Command::new("bash").args(["-c", complete, env!("CARGO_BIN_EXE_papo")]).output().expect("bash");
    assert_eq!(String::from_utf8_lossy(&output.stdout), "--registration\n", "{output:?}");
    assert_eq!(papo(&["completions", "cmd"]).status.code(), Some(64));
}

#[test]
fn bench_says_where_the_benchmark_is() {
    let folder = installed();
    let output =
        Command::new(folder.path().join("papo")).arg("bench").stdin(Stdio::null()).output().expect("it runs");
    assert!(output.status.code() == Some(1) && errors(&output).contains("`make bench`"), "{output:?}");
}
