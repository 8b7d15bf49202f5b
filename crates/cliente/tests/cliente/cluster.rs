//! What only a real servidor answers: messages as they are now, unread counts, presence and typing.

use std::fs;
use std::process::Command;
use std::time::Duration;

use papo_kit::cluster::{Cluster, PATIENCE, Shape, beside, local};
use papo_kit::{PlainClient, Terminal};
use serde_json::{Value, json};

use crate::harness::{Client, until};

const UP: &str = "\x1b[A";
const DOWN: &str = "\x1b[B";

pub(crate) fn cluster() -> Cluster {
    let shape = Shape { servidores: 1, newcomers: 0, brokers: 1, proxies: 1 };
    let cluster = Cluster::start_as(shape, &std::env::temp_dir());
    fs::write(cluster.folder().join("password"), "a good password").expect("it is written");
    cluster
}

/// The client on a device, without a user.
pub(crate) fn bare_command(cluster: &Cluster, device: &str) -> Command {
    let address = |name| local(cluster.port(name)).to_string();
    let mut command = Command::new(beside("cliente"));
    command.env_clear().env("TERM", "xterm").current_dir(cluster.folder());
    command.args(["--broker", &address("broker-1"), "--proxy", &address("proxy-1"), "--language", "en"]);
    command.args(["--state", device]);
    command
}

/// The client of a user on one of their devices.
pub(crate) fn command(cluster: &Cluster, user: &str, device: &str) -> Command {
    let mut command = bare_command(cluster, device);
    command.args(["--user", user, "--password-file", "password", "--channel", "geral"]);
    command
}

/// A script in the channel `geral`, which the first one creates.
pub(crate) fn script(cluster: &Cluster, user: &str, device: &str) -> Client {
    let mut command = command(cluster, user, device);
    command.arg("--json");
    let mut client = Client::start(command);
    if client.line_with(r#""service":"join""#).contains("no_such_channel") {
        client.write("/channel geral\n");
    }
    client.event("entered");
    client
}

pub(crate) fn ask(script: &mut Client, line: &str, event: &str) -> Value {
    script.write(&format!("{line}\n"));
    script.event(event)
}

/// Sends a line that makes one request, and returns the answer, which must be a success.
#[track_caller]
pub(crate) fn store(script: &mut Client, line: &str) -> Value {
    let answer = ask(script, line, "answer");
    assert_eq!(answer["outcome"], "stored", "{line}: {answer}");
    answer
}

#[test]
fn a_person_edits_reacts_reads_and_types_at_a_terminal() {
    let cluster = cluster();
    let mut bia = script(&cluster, "bia", "bia");
    let mut other_device = script(&cluster, "ana", "laptop");
    store(&mut bia, "/msg ana psst");
    let mut ana = Terminal::start(command(&cluster, "ana", "desktop"), PATIENCE);
    ana.see("@bia: 1");

    ana.type_in("good mornin\r");
    ana.see("✓");
    ana.see("ana@#geral> ");
    ana.type_in(UP);
    ana.see("/edit ^b good mornin");
    ana.type_in(UP);
    ana.see("\x1b[0mgood mornin");
    ana.type_in(&format!("{DOWN}g\r"));
    ana.see("you edited ^b");
    assert_eq!(bia.event("happened")["message"], "good morning");

    // A signal may be lost.
    until("the sign that bia is typing", || {
        store(&mut bia, "/typing");
        ana.shows_within("bia is typing…", Duration::from_secs(1))
    });
    store(&mut bia, "**lunch**, @ana?");
    ana.see("\x1b[1mlunch\x1b[0m, \x1b[1;7m@ana");
    until("the marker", || ask(&mut other_device, "/unread", "unread")["conversations"][0]["unread"] == 0);
    until("her heartbeat", || ask(&mut bia, "/online", "presence")["online"].to_string().contains("ana"));

    for line in ["/react ^c :tad\t\r", "/reply ^c yes\r"] {
        ana.type_in(line);
        ana.see("✓");
    }
    ana.type_in("/history\r");
    ana.see("🎉 you · 1 reply: /thread ^c");
}

#[test]
fn pinned_messages_are_listed_until_they_are_unpinned() {
    let cluster = cluster();
    let mut ana = Client::start(command(&cluster, "ana", "ana"));
    ana.write("/channel geral\nthe rules\n/pin\nsmall talk\n/pins\n");
    ana.line_with("you pinned ^");
    ana.line_with("* pinned messages: #geral");
    let listed = ana.line_with("ana: ");
    assert!(listed.ends_with("ana: the rules"), "{listed}");
    ana.line_with("└ pinned");
    let name = listed.split(' ').find(|word| word.starts_with('^')).expect("it has a name");
    ana.write(&format!("/unpin {name}\n/pins\n"));
    ana.line_with("* nothing is pinned: #geral");
}

#[test]
fn a_new_bot_gets_nothing_that_a_default_channel_had_before_it() {
    let cluster = cluster();
    let mut ana = script(&cluster, "ana", "ana");
    store(&mut ana, "/default-channel");
    store(&mut ana, "deploy everything");
    let mut command = bare_command(&cluster, "bot");
    command.args(["--user", "bot", "--password-file", "password", "--json"]);
    let mut bot = Client::start(command);
    bot.event("login");
    store(&mut ana, "welcome");
    assert_eq!(bot.event("message")["text"], "welcome");
}

#[test]
fn a_program_reaches_every_operation_and_read() {
    let cluster = cluster();
    let [mut ana, mut bia, _caio] = ["ana", "bia", "caio"].map(|user| script(&cluster, user, user));
    let root = store(&mut ana, "**lunch**, @bia?")["index"].clone();
    assert_eq!(bia.event("message")["mentions"], json!(["bia"]));
    let unread = &ask(&mut bia, "/unread", "unread")["conversations"][0];
    assert_eq!([&unread["unread"], &unread["mentions"]], [1, 1], "showing it to a script marks nothing");
    ask(&mut bia, "/read", "read");
    assert_eq!(ask(&mut bia, "/unread", "unread")["conversations"][0]["unread"], 0);

    for line in
        ["/edit ^ID dinner?", "/react ^ID 👍", "/react ^ID tada", "/unreact ^ID :+1:", "/reply ^ID at 8"]
    {
        store(&mut ana, &line.replace("ID", &root.to_string()));
    }
    let message = &ask(&mut ana, "/messages", "messages")["messages"][0];
    assert_eq!([&message["message"], &message["replies"]], [&json!("dinner?"), &json!(1)]);
    assert_eq!(message["reactions"], json!({ "🎉": ["ana"] }));
    assert_eq!(ask(&mut ana, &format!("/thread ^{root}"), "messages")["messages"][0]["message"], "at 8");
    let link = ask(&mut ana, "/link", "link")["link"].as_str().expect("a text").to_owned();
    assert_eq!(ask(&mut bia, &format!("/open {link}"), "messages")["found"], root);
    assert_eq!(ask(&mut ana, "/emoji popper", "emoji")["emoji"][0]["emoji"], "🎉");

    store(&mut ana, "/rename praça");
    store(&mut ana, "/archive");
    let channel = &ask(&mut ana, "/directory", "directory")["channels"][0];
    assert_eq!([&channel["title"], &channel["archived"]], [&json!("praça"), &json!(true)]);
    store(&mut ana, "/unarchive");
    store(&mut ana, "/transfer bia");
    store(&mut bia, "/delete-channel geral");
    assert_eq!(ana.event("left")["channel"], "geral");

    let group = ask(&mut ana, "/group bia caio", "entered")["channel"].clone();
    assert_eq!(bia.event("joined")["channel"], group);
}

#[test]
fn what_is_new_is_listed_and_marking_it_as_read_clears_marks_and_late_mentions() {
    let cluster = cluster();
    let [mut ana, mut bia] = ["ana", "bia"].map(|user| script(&cluster, user, user));
    let mut phone = PlainClient::new(cluster.port("broker-1"));
    let login = phone.settle("login", &json!({"user": "bia", "password": "a good password"})).data;
    for command in ["/read", "/read ^ID"] {
        let target = store(&mut ana, "lunch?")["index"].take();
        store(&mut ana, &format!("/edit ^{target} lunch, @bia?"));
        assert!(phone.settle("mark_unread", &json!({"session": login["session"], "target": target})).is_ok());
        let call = &ask(&mut bia, "/activity", "activity")["messages"][0];
        assert_eq!([&call["index"], &call["unread"]], [&target, &json!(true)]);
        ask(&mut bia, &command.replace("ID", &target.to_string()), "read");
        assert_eq!(ask(&mut bia, "/unread", "unread")["conversations"][0]["unread"], 0, "{command}");
    }

    let root = store(&mut bia, "where?")["index"].take();
    let mut terminal = Terminal::start(command(&cluster, "bia", "desktop"), PATIENCE);
    terminal.see("bia@#geral> ");
    terminal.type_in("/activity\r");
    terminal.see("[mention]");
    // Only a message that is delivered at once rings.
    until("the bell", || {
        store(&mut ana, &format!("/reply ^{root} here"));
        terminal.shows_within("\x07", Duration::from_secs(1))
    });
}
