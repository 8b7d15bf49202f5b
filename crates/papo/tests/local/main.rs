//! Tests `papo local`, and the tools for a running system, with the real services.

mod archives;
mod backups;
mod calls;
mod closing;
mod drills;
mod files;
mod first_release;
mod folders;
mod invitations;
mod other_users;
mod places;
mod program;
mod readme;
mod referencia;
mod rescue;
mod restores;
mod set_aside;
mod takeout;
mod terminal;
mod tokens;

use std::fs;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::time::Duration;

use papo_kit::cluster::{Process, ProcessExit, free_ports};
use papo_kit::{PlainClient, PlainReply, until};
use papo_service::keys;
use papo_transport::ZmqContext;
use rustix::process::{Pid, Signal, kill_process};
use serde_json::{Value, json};
use tempfile::TempDir;

const PATIENCE: Duration = Duration::from_secs(60);

/// A `papo local` without a client.
struct Local {
    papo: Process,
    data: PathBuf,
    lowest: u16,
}

impl Local {
    fn new(home: &TempDir, lowest: u16, more: &[&str]) -> Self {
        Self::with_client(home, lowest, &[&["--no-client"], more].concat())
    }

    /// A `papo local` whose client has no input.
    fn with_client(home: &TempDir, lowest: u16, more: &[&str]) -> Self {
        let data = home.path().join("data");
        let mut arguments =
            vec!["local".to_owned(), format!("--ports={lowest}"), format!("--data={}", data.display())];
        arguments.extend(more.iter().map(|argument| (*argument).to_owned()));
        let papo = Process::new("papo", "papo", arguments, home.path().join(format!("papo-{lowest}.log")));
        Self { papo, data, lowest }
    }

    fn start(&mut self) {
        // All runs share one log file.
        let before = self.starts();
        self.papo.start();
        until("the system is running", PATIENCE, || {
            assert!(self.papo.ended().is_none(), "papo ended: {}", self.log());
            (self.starts() > before).then_some(())
        });
    }

    fn starts(&self) -> usize {
        self.papo.log_tail(1000).matches("Papo is running").count()
    }

    /// Sends a signal to papo itself.
    fn signal(&self, signal: Signal) {
        let pid = self.papo.pid().expect("it runs");
        let pid = Pid::from_raw(i32::try_from(pid).expect("a process id")).expect("not 0");
        kill_process(pid, signal).expect("it is there");
    }

    fn stop(&mut self) {
        assert_eq!(self.papo.terminate(), ProcessExit::Exited(0), "{}", self.log());
    }

    fn log(&self) -> String {
        self.papo.log_tail(50)
    }

    fn broker(&self) -> String {
        format!("--broker=127.0.0.1:{}", self.lowest + 2)
    }

    /// The option that gives tools the operators' keys.
    fn keys(&self) -> String {
        format!("--keys={}", self.data.join("keys").join(keys::OPERATORS).display())
    }

    fn context(&self) -> ZmqContext {
        let keys = keys::read(&self.data.join("keys").join(keys::OPERATORS)).expect("they are there");
        ZmqContext::with_keys(keys).expect("libzmq has CURVE")
    }

    fn ask(&self, service: &str, data: &Value) -> PlainReply {
        let mut asker = PlainClient::new(self.lowest + 2);
        asker.ask(service, data, PATIENCE).unwrap_or_else(|| panic!("no answer to {service}"))
    }

    /// Unlike [`Local::ask`], it gives the request an id, and outlasts an outage.
    #[track_caller]
    fn settle(&self, service: &str, data: &Value) -> PlainReply {
        PlainClient::new(self.lowest + 2).settle(service, data)
    }

    fn pid(&self, name: &str) -> Option<u32> {
        let text = fs::read(self.data.join("processes.json")).ok()?;
        let processes: Vec<Value> = serde_json::from_slice(&text).expect("JSON, always whole");
        let process = processes.iter().find(|process| process["name"] == name)?;
        process["pid"].as_u64().and_then(|pid| u32::try_from(pid).ok())
    }

    /// Whether none of its ports is open.
    fn is_silent(&self) -> bool {
        [0, 1, 2, 3, 5, 25, 35, 45]
            .iter()
            .all(|above| TcpListener::bind(("127.0.0.1", self.lowest + above)).is_ok())
    }
}

/// The lowest of enough free ports for a system with three servidores.
fn lowest_port() -> u16 {
    free_ports(60)
}

fn papo(arguments: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_papo")).args(arguments).output().expect("it runs")
}

/// Returns the output of a successful command.
fn papo_says(arguments: &[&str]) -> String {
    let output = papo(arguments);
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "papo {arguments:?}: {errors}");
    String::from_utf8(output.stdout).expect("text")
}

fn text(path: &Path) -> &str {
    path.to_str().expect("a plain path")
}

#[test]
fn messages_survive_a_restart() {
    let home = tempfile::tempdir().expect("a directory");
    let mut local = Local::new(&home, lowest_port(), &[]);
    local.start();
    assert!(local.ask("login", &json!({"user": "ana"})).is_ok());
    assert!(local.ask("channel", &json!({"channel": "geral"})).is_ok());
    assert!(local.ask("publish", &json!({"user": "ana", "channel": "geral", "message": "oi"})).is_ok());
    local.stop();
    assert!(local.is_silent(), "something was left running");
    assert!(local.pid("broker").is_none(), "a stopped system has no processes");

    local.start();
    let answer = local.ask("history", &json!({"channel": "geral"}));
    assert_eq!(answer.data["messages"][0]["message"], "oi", "{answer:?}");
    local.stop();
}

#[test]
fn read_markers_survive_a_restart() {
    let home = tempfile::tempdir().expect("a directory");
    let mut local = Local::new(&home, lowest_port(), &[]);
    local.start();
    let [ana, bia] =
        ["ana", "bia"].map(|user| local.settle("login", &json!({"user": user})).data["session"].clone());
    // Without help, markers are saved only if the coordinator happens to stop before the others.
    for _ in 0..3 {
        let sent = local.settle("message", &json!({"session": bia, "dst": "ana", "message": "oi"}));
        let index = &sent.data["index"];
        let read =
            local.settle("read", &json!({"session": ana, "with": "bia", "upto": index, "seen": index}));
        assert!(read.is_ok(), "{read:?}");
        local.stop();
        local.start();
        until("the marker is there", PATIENCE, || {
            let unread = local.settle("unread", &json!({"session": ana}));
            (unread.data["conversations"][0]["upto"] == *index).then_some(())
        });
    }
    local.stop();
}

#[test]
fn the_reason_why_a_service_ends_is_shown_once() {
    let home = tempfile::tempdir().expect("a directory");
    let mut local = Local::new(&home, lowest_port(), &["--servidores=1"]);
    fs::create_dir_all(local.data.join("servidor-1")).expect("a directory");
    fs::write(local.data.join("servidor-1/log.db"), [7; 8192]).expect("written");
    local.papo.start();
    let ended = "servidor-1 ended (exit code 74)";
    until("it has ended twice", PATIENCE, || (local.log().matches(ended).count() > 1).then_some(()));
    local.stop();
    let log = local.log();
    assert!(log.matches("\n  | ").count() == 1 && log.contains("is damaged"), "{log}");
}

/// Ctrl-C sends this signal. Here only papo gets it.
#[test]
fn without_a_terminal_papo_keeps_running_after_the_end_of_input() {
    let home = tempfile::tempdir().expect("a directory");
    let mut local = Local::with_client(&home, lowest_port(), &[]);
    local.start();
    until("the end of the client", PATIENCE, || local.log().contains("input has ended").then_some(()));
    assert_eq!(local.ask("channel", &json!({"channel": "geral"})).data["status"], "sucesso");
    local.stop();
}

#[test]
fn an_interrupt_stops_everything_cleanly() {
    let home = tempfile::tempdir().expect("a directory");
    let mut local = Local::new(&home, lowest_port(), &[]);
    local.start();
    assert!(local.ask("login", &json!({"user": "ana"})).is_ok());
    local.signal(Signal::INT);
    let ended = until("it stops", PATIENCE, || local.papo.ended());
    assert_eq!(ended, ProcessExit::Exited(0), "{}", local.log());
    assert!(local.is_silent(), "something was left running");
    assert!(!local.log().contains("is killed"), "a process did not stop by itself: {}", local.log());

    local.papo.kill9();
    local.start();
    assert_eq!(local.ask("users", &json!({})).data["users"], json!(["ana"]));
    local.stop();
}

#[test]
fn additional_servidores_become_members() {
    let home = tempfile::tempdir().expect("a directory");
    let lowest = lowest_port();
    let mut one = Local::new(&home, lowest, &["--servidores=1"]);
    one.start();
    assert!(one.ask("login", &json!({"user": "ana"})).is_ok());
    one.stop();

    let mut three = Local::new(&home, lowest, &["--servidores=3"]);
    three.start();
    until("it is told", PATIENCE, || three.log().contains("admitted: servidor-2, servidor-3").then_some(()));
    let from = format!("--from=127.0.0.1:{}", lowest + 25);
    let members = until("all three count", PATIENCE, || {
        let output = papo(&["members", &from, &three.keys(), "--json"]);
        let members: Value = serde_json::from_slice(&output.stdout).ok()?;
        (members["members"] == 3 && members["settled"] == true).then_some(members)
    });
    assert_eq!(members["majority"], 2, "{members}");
    // All servidores now have what the first one acknowledged alone.
    for number in 1..=3 {
        let mut asker = PlainClient::with(&three.context(), lowest + 15 + 10 * number);
        until("that servidor knows her", PATIENCE, || {
            let answer = asker.ask("users", &json!({}), PATIENCE / 10)?;
            (answer.data["users"] == json!(["ana"])).then_some(())
        });
    }
    three.stop();
}

#[test]
fn a_killed_service_is_restarted() {
    let home = tempfile::tempdir().expect("a directory");
    let mut local = Local::new(&home, lowest_port(), &[]);
    local.start();
    for name in ["servidor-2", "broker"] {
        let killed = local.pid(name).expect("it runs");
        let pid = Pid::from_raw(i32::try_from(killed).expect("a process id")).expect("not 0");
        kill_process(pid, Signal::KILL).expect("it is there");
        until("another one runs", PATIENCE, || local.pid(name).filter(|pid| *pid != killed));
        assert!(local.log().contains(&format!("papo: {name} ended (killed by signal 9)")), "{}", local.log());
    }
    until("all is well again", PATIENCE, || {
        papo(&["status", &local.broker(), &local.keys()]).status.success().then_some(())
    });
    local.stop();
}

#[test]
fn no_service_outlives_a_killed_papo() {
    let home = tempfile::tempdir().expect("a directory");
    let mut local = Local::new(&home, lowest_port(), &["--servidores=1"]);
    local.start();
    assert!(!local.is_silent());
    local.papo.kill9();
    until("its children are gone", PATIENCE, || local.is_silent().then_some(()));
    local.start();
    local.stop();
}

#[test]
fn a_port_in_use_is_reported_before_anything_starts() {
    let home = tempfile::tempdir().expect("a directory");
    let lowest = lowest_port();
    let _taken = TcpListener::bind(("127.0.0.1", lowest + 5)).expect("it was free");
    let mut local = Local::new(&home, lowest, &[]);
    local.papo.start();
    let ended = until("it gives up", PATIENCE, || local.papo.ended());
    assert_eq!(ended, ProcessExit::Exited(78), "{}", local.log());
    assert!(local.log().contains(&format!("referencia: port {}", lowest + 5)), "{}", local.log());
    assert!(!local.data.join("servidor-1").exists(), "something was started");
}

#[test]
fn two_systems_do_not_share_their_data() {
    let home = tempfile::tempdir().expect("a directory");
    let mut first = Local::new(&home, lowest_port(), &["--servidores=1"]);
    first.start();
    let mut second = Local::new(&home, lowest_port(), &["--servidores=1"]);
    second.papo.start();
    let ended = until("it gives up", PATIENCE, || second.papo.ended());
    assert_eq!(ended, ProcessExit::Exited(78), "{}", second.log());
    assert!(second.log().contains("another `papo local` is using"), "{}", second.log());
    first.stop();
}

#[test]
fn an_old_system_is_imported_once_and_all_servidores_export_the_same() {
    let home = tempfile::tempdir().expect("a directory");
    let mut local = Local::new(&home, lowest_port(), &[]);
    local.start();
    let old = home.path().join("old");
    fs::create_dir(&old).expect("made");
    fs::write(old.join("users.json"), r#"["ana", "bruno", {"user": "carla"}]"#).expect("written");
    fs::write(
        old.join("channels.json"),
        r#"{"geral": {"timestamp": "2025-11-03T21:14:07"}, "notícias": []}"#,
    )
    .expect("written");
    let line = |number: usize| {
        let (user, channel) = (["ana", "bruno", "carla"][number % 3], ["geral", "notícias"][number % 2]);
        let time = format!("2025-11-03T21:{:02}:{:02}.5", number / 60, number % 60);
        json!({"user": user, "channel": channel, "message": format!("velha {number}"), "timestamp": time, "clock": number})
    };
    let mut lines: Vec<String> = (0..200).map(|number| line(number).to_string()).collect();
    lines.push(
        json!({"data": {"src": "ana", "dst": "bruno", "message": "só para você", "clock": 300}}).to_string(),
    );
    lines.push("nonsense".to_owned());
    fs::write(old.join("messages.jsonl"), lines.join("\n")).expect("written");

    let import = || {
        let output = papo(&["import", text(&old), &local.broker(), &local.keys()]);
        assert_eq!(output.status.code(), Some(1), "one line cannot be taken");
        let errors = String::from_utf8_lossy(&output.stderr).into_owned();
        assert!(errors.contains("messages.jsonl, line 202: "), "{errors}");
        String::from_utf8(output.stdout).expect("text")
    };
    let first = import();
    assert!(first.contains("users.json: 3 taken, 0 there already, 0 not taken"), "{first}");
    assert!(first.contains("channels.json: 2 taken, 0 there already, 0 not taken"), "{first}");
    assert!(first.contains("messages.jsonl: 201 taken, 0 there already, 1 not taken"), "{first}");
    let again = import();
    assert!(again.contains("messages.jsonl: 0 taken, 201 there already, 1 not taken"), "{again}");

    let export = |name: &str, from: &str| {
        let to = home.path().join(name);
        papo_says(&["export", text(&to), from, &local.keys()]);
        ["users.json", "channels.json", "messages.jsonl"].map(|file| fs::read(to.join(file)).expect("a file"))
    };
    let through_broker = export("export", &local.broker());
    for number in 1..=3 {
        let from = format!("--from=127.0.0.1:{}", local.lowest + 15 + 10 * number);
        until("that servidor has applied it all", PATIENCE, || {
            (export(&format!("export-{number}"), &from) == through_broker).then_some(())
        });
    }
    let messages = String::from_utf8(through_broker[2].clone()).expect("text");
    let numbers = |channel: &str| -> Vec<u64> {
        let all = messages.lines().map(|line| serde_json::from_str::<Value>(line).expect("JSON"));
        all.filter(|line| line["channel"] == channel)
            .map(|line| line["clock"].as_u64().expect("a clock"))
            .collect()
    };
    assert_eq!(numbers("geral"), (0..200).step_by(2).collect::<Vec<_>>(), "a conversation keeps its order");

    // Leadership may be moving to the highest rank, during which the status is briefly unhealthy.
    let status = until("all is well", PATIENCE, || {
        let output = papo(&["status", &local.broker(), &local.keys(), "--json"]);
        output.status.success().then(|| serde_json::from_slice::<Value>(&output.stdout).expect("JSON"))
    });
    assert_eq!(status["healthy"], true, "{status}");
    assert_eq!(status["servidores"].as_array().map(Vec::len), Some(3), "{status}");
    local.stop();
}

#[test]
fn a_system_can_be_moved_by_export_and_import() {
    let home = tempfile::tempdir().expect("a directory");
    let mut old = Local::new(&home, lowest_port(), &["--servidores=1"]);
    old.start();
    let login = |local: &Local, user: &str| -> String {
        let answer = local.ask("login", &json!({"user": user}));
        assert!(answer.is_ok(), "{answer:?}");
        answer.data["session"].as_str().expect("a session").to_owned()
    };
    let session = login(&old, "Ana");
    login(&old, "bia");
    for (service, data) in [
        ("channel", json!({"channel": "Obras"})),
        ("join", json!({"user": "Ana", "channel": "Obras", "session": session})),
        ("publish", json!({"user": "bia", "channel": "Obras", "message": "para todos"})),
        ("message", json!({"src": "bia", "dst": "Ana", "message": "só para você"})),
        ("login", json!({"user": "caio", "password": "a primeira"})),
        ("password", json!({"user": "caio", "password": "a primeira", "new": "a segunda"})),
        ("login", json!({"user": "dora", "password": "a primeira"})),
    ] {
        let answer = old.ask(service, &data);
        assert!(answer.is_ok(), "{service}: {answer:?}");
    }
    // Dora has forgotten hers.
    let invitation =
        papo_says(&["invite", "dora", &format!("--from=127.0.0.1:{}", old.lowest + 25), &old.keys()]);
    let reset = json!({"user": "dora", "password": "a segunda", "invitation": invitation.trim()});
    assert!(old.ask("login", &reset).is_ok());
    // The owner of a private channel is gone, and the next one has invited somebody.
    let enter = |user: &str, password: &str| -> String {
        let answer = old.ask("login", &json!({"user": user, "password": password}));
        answer.data["session"].as_str().expect("a session").to_owned()
    };
    let (dora, eva, fabio) =
        (enter("dora", "a segunda"), enter("eva", "a segunda"), enter("fabio", "a segunda"));
    for (service, data) in [
        ("channel", json!({"user": "fabio", "channel": "cofre", "private": true, "session": fabio})),
        ("invite", json!({"by": "fabio", "user": "dora", "channel": "cofre", "session": fabio})),
        ("forget", json!({"by": "fabio", "user": "fabio", "session": fabio})),
        ("invite", json!({"by": "dora", "user": "eva", "channel": "cofre", "session": dora})),
        ("publish", json!({"user": "eva", "channel": "cofre", "message": "no cofre", "session": eva})),
    ] {
        let answer = old.ask(service, &data);
        assert!(answer.is_ok(), "{service}: {answer:?}");
    }
    let files = home.path().join("files");
    papo_says(&["export", text(&files), &old.broker(), &old.keys()]);
    let stream = home.path().join("chat.jsonl");
    fs::write(&stream, papo_says(&["export", "-", &old.broker(), &old.keys()])).expect("written");
    let restored = papo_says(&["import", text(&files), &old.broker(), &old.keys()]);
    assert!(restored.contains("messages.jsonl: 0 taken, 3 there already, 0 not taken"), "{restored}");
    assert!(restored.contains("others.jsonl: 0 taken"), "{restored}");
    old.stop();

    for from in [text(&files), "-"] {
        let home = tempfile::tempdir().expect("a directory");
        let mut new = Local::new(&home, lowest_port(), &["--servidores=1"]);
        new.start();
        let input = fs::File::open(&stream).expect("a file");
        let import = Command::new(env!("CARGO_BIN_EXE_papo"))
            .args(["import", from, &new.broker(), &new.keys()])
            .stdin(input)
            .output();
        let import = import.expect("it starts");
        assert!(import.status.success(), "{import:?}");
        assert!(!new.ask("login", &json!({"user": "Ana"})).is_ok(), "she has private messages");
        let invitation =
            papo_says(&["invite", "Ana", &format!("--from=127.0.0.1:{}", new.lowest + 25), &new.keys()]);
        let invited = json!({"user": "Ana", "password": "a primeira", "invitation": invitation.trim()});
        let session = new.ask("login", &invited).data["session"].clone();
        let answer = new.ask("sync", &json!({"user": "Ana", "since": 0, "session": session}));
        assert_eq!(answer.data["channels"], json!(["Obras"]), "{answer:?}");
        let messages = answer.data["messages"].as_array().expect("a list").iter();
        let said: Vec<&str> = messages.filter_map(|message| message["message"].as_str()).collect();
        assert_eq!(said, ["para todos", "só para você"]);
        let session =
            new.ask("login", &json!({"user": "eva", "password": "a segunda"})).data["session"].clone();
        let answer = new.ask("sync", &json!({"user": "eva", "since": 0, "session": session}));
        let messages = answer.data["messages"].as_array().expect("a list");
        assert!(messages.iter().any(|message| message["message"] == "no cofre"), "{answer:?}");
        for user in ["caio", "dora", "eva"] {
            let enters =
                |password: &str| new.ask("login", &json!({"user": user, "password": password})).is_ok();
            assert_eq!(["a primeira", "a segunda"].map(enters), [false, true], "{user}");
        }
        new.stop();
    }
}

#[test]
fn a_test_write_reaches_every_servidor_and_is_invisible() {
    let home = tempfile::tempdir().expect("a directory");
    let mut local = Local::new(&home, lowest_port(), &[]);
    local.start();
    let applied = || -> Vec<u64> {
        // Leadership may be moving to the highest rank.
        let status = until("a write reaches everybody", PATIENCE, || {
            let output = papo(&["status", "--write", "--json", &local.broker(), &local.keys()]);
            output.status.success().then_some(output.stdout)
        });
        let status: Value = serde_json::from_slice(&status).expect("JSON");
        let rows = status["servidores"].as_array().expect("a list").iter();
        rows.map(|row| row["applied"].as_u64().expect("an index")).collect()
    };
    let (first, second) = (applied(), applied());
    assert_eq!(second.len(), 3, "{second:?}");
    assert!(second.iter().min() > first.iter().min(), "{first:?}, {second:?}");
    assert_eq!(
        papo_says(&["export", "-", &local.broker(), &local.keys()]).lines().count(),
        1,
        "only the end"
    );
    assert_eq!(local.ask("users", &json!({})).data["users"], json!([]));
    local.stop();
}

#[test]
fn fewer_servidores_than_the_data_needs_are_refused() {
    let home = tempfile::tempdir().expect("a directory");
    fs::create_dir(home.path().join("servidor-3")).expect("made");
    let data = format!("--data={}", home.path().display());
    let output = papo(&["local", &data, "--servidores=1", &format!("--ports={}", lowest_port())]);
    let errors = String::from_utf8_lossy(&output.stderr).into_owned();
    assert_eq!(output.status.code(), Some(64), "{errors}");
    assert!(errors.contains("--servidores: ") && errors.contains("has the data of 3 servidores"), "{errors}");
}

#[test]
fn an_unreachable_system_is_reported() {
    let port = lowest_port();
    let output = papo(&["status", &format!("--broker=127.0.0.1:{port}"), "--timeout=200ms"]);
    assert_eq!(output.status.code(), Some(1));
    let errors = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(errors.contains("no servidor answered"), "{errors}");
}

#[test]
fn an_output_error_on_a_full_disk_is_reported() {
    let mut status = Command::new(env!("CARGO_BIN_EXE_papo"));
    status.args(["status", &format!("--broker=127.0.0.1:{}", lowest_port()), "--timeout=50ms"]);
    let output =
        status.stdout(fs::File::create("/dev/full").expect("Linux has one")).output().expect("it runs");
    assert_eq!(output.status.code(), Some(74));
    assert!(String::from_utf8_lossy(&output.stderr).starts_with("standard output: No space left"));
}

#[test]
fn an_invalid_command_line_exits_with_64() {
    for wrong in [
        &["locl"][..],
        &[],
        &["export"],
        &["local", "--servidores=0"],
        &["local", "--servidores=8"],
        &["health", "ftp://x"],
        &["disk"],
    ] {
        assert_eq!(papo(wrong).status.code(), Some(64), "{wrong:?}");
    }
}
