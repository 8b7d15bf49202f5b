//! Tokens, bots and webhooks, with a real servidor.

use std::fs;
use std::os::unix::fs::PermissionsExt;

use papo_kit::cluster::{Cluster, PATIENCE};
use papo_kit::{PlainClient, Terminal};
use serde_json::{Value, json};

use crate::cluster::{ask, bare_command, cluster, script, store};
use crate::harness::Client;

fn secret(answer: &Value) -> String {
    answer["token"].as_str().unwrap_or_else(|| panic!("no token in {answer}")).to_owned()
}

/// Runs a script with a token in the variable. Returns what it printed, and whether it succeeded.
fn run(cluster: &Cluster, token: &str, arguments: &[&str], input: &str) -> (String, bool) {
    let mut command = bare_command(cluster, "ci");
    command.env("PAPO_TOKEN", token).args(arguments);
    let mut client = Client::start(command);
    client.write(input);
    client.close_input();
    let succeeded = client.wait().success();
    (client.rest().join("\n"), succeeded)
}

#[test]
fn a_bot_logs_in_with_its_token_and_resumes_until_that_is_revoked() {
    let cluster = cluster();
    let mut ana = script(&cluster, "ana", "ana");
    store(&mut ana, "/bot ci");
    let first = ana.event("answer");
    let second = secret(&store(&mut ana, "/bot-token ci staging"));
    let listed = ask(&mut ana, "/tokens", "tokens");
    assert_eq!([&listed["tokens"][1]["name"], &listed["bots"]], [&json!("staging"), &json!(["ci"])]);

    let (printed, succeeded) = run(&cluster, &secret(&first), &["--channel", "geral"], "deployed\n");
    assert!(succeeded && printed.contains("ci: deployed ✓"), "{printed}");
    let message = ana.event("message");
    assert_eq!([&message["from"], &message["bot"]], [&json!("ci"), &json!(true)]);
    let state = fs::read_to_string(cluster.folder().join("ci/users/ci.json")).expect("it is saved");
    assert!(!state.contains("papo_") && !cluster.folder().join("ci/current").exists(), "{state}");

    store(&mut ana, "well done");
    let (printed, _) = run(&cluster, &secret(&first), &[], "");
    assert!(printed.contains("ana: well done"), "{printed}");
    store(&mut ana, "thanks");
    fs::write(cluster.folder().join("token"), format!("{second}\n")).expect("it is written");
    let mut command = bare_command(&cluster, "ci");
    command.args(["--token-file", "token", "--json"]);
    let mut bot = Client::start(command);
    assert_eq!(bot.event("message")["text"], "thanks", "another token resumes at the same place");
    store(&mut ana, &format!("/revoke-token {second}"));
    store(&mut ana, "still there?");
    assert_eq!(bot.event("session_rejected")["reason"], "invalid_session");
    bot.close_input();
    assert!(!bot.wait().success());

    let (printed, succeeded) = run(&cluster, &secret(&first), &["--user", "ana"], "");
    assert!(!succeeded && printed.contains("belongs to ci, not to ana"), "{printed}");
    store(&mut ana, &format!("/revoke-token {}", first["id"]));
    let (printed, succeeded) = run(&cluster, &secret(&first), &[], "");
    assert!(!succeeded && printed.contains("it was revoked"), "{printed}");
}

#[test]
fn a_bot_posts_its_input_to_a_channel_and_to_a_person() {
    let cluster = cluster();
    let mut ana = script(&cluster, "ana", "ana");
    store(&mut ana, "/bot ci");
    let token = secret(&ana.event("answer"));
    for (flag, key, name) in [("--channel", "channel", "geral"), ("--to", "to", "ana")] {
        let (printed, succeeded) = run(&cluster, &token, &["--post", flag, name], "full:\n/var\n");
        assert!(succeeded, "{printed}");
        let message = ana.event("message");
        assert_eq!([&message["from"], &message[key], &message["text"]], ["ci", name, "full:\n/var"]);
    }
}

#[test]
fn a_program_makes_no_public_channel_of_a_missing_one() {
    let cluster = cluster();
    let mut ana = script(&cluster, "ana", "ana");
    store(&mut ana, "/bot ci");
    let token = secret(&ana.event("answer"));
    for (token, flags) in [
        (&*token, &["--post"][..]),
        (&token, &[]),
        ("", &["--post", "--user=bia"]),
        ("", &["--user=ana", "--password-file=password"]),
    ] {
        let (printed, succeeded) =
            run(&cluster, token, &[flags, &["--channel=#sigilo"]].concat(), "segredo\n");
        assert!(!succeeded && printed.contains("/channel sigilo"), "{flags:?}: {printed}");
    }
    assert_eq!(ask(&mut ana, "/channels", "channels")["channels"], json!(["geral"]));
}

#[test]
fn a_pasted_token_is_saved_privately_and_never_shown() {
    let cluster = cluster();
    let mut other_device = script(&cluster, "ana", "desktop");
    let token = secret(&store(&mut other_device, "/token laptop"));
    let start = |arguments: &[&str]| {
        let mut command = bare_command(&cluster, "laptop");
        command.args(arguments);
        Terminal::start(command, PATIENCE)
    };
    let mut ana = start(&[]);
    ana.see("login> ");
    ana.type_in(&format!("{token}\r"));
    ana.see("ana> ");
    ana.type_in("/join geral\r");
    ana.see("ana@#geral> ");
    ana.type_in(&format!("\x1b[200~{token}\x1b[201~\r"));
    ana.see("This contains a token");
    ana.see("ana@#geral> ");
    ana.type_in("/quit\r");
    assert!(ana.end().success());
    assert!(!ana.seen().contains(&token[..12]), "{:?}", ana.seen());
    let file = |name| cluster.folder().join("laptop").join(name);
    let history = fs::read_to_string(file("history")).expect("it is saved");
    assert!(history.contains("/join") && !history.contains("papo_"), "{history}");
    assert_eq!(
        fs::metadata(file("users/ana.json")).expect("it is saved").permissions().mode() & 0o777,
        0o600
    );

    let mut ana = start(&["--user", "ana"]);
    ana.see("ana@#geral> ");
    ana.type_in("/quit\r");
    assert!(ana.end().success());

    store(&mut other_device, &format!("/revoke-token {token}"));
    let next = secret(&store(&mut other_device, "/token laptop"));
    let mut ana = start(&["--user", "ana"]);
    ana.see("it was revoked");
    ana.see("Password for ana, a token");
    ana.type_in(&format!("{next}\r"));
    ana.see("ana@#geral> ");
    assert!(!ana.seen().contains(&next[..12]));
}

#[test]
fn a_webhook_is_shown_once_and_its_messages_are_marked() {
    let cluster = cluster();
    let mut program = script(&cluster, "ana", "program");
    let mut command = bare_command(&cluster, "ana");
    command.args(["--user", "ana", "--password-file", "password", "--channel", "geral"]);
    let mut ana = Client::start(command);
    ana.write("/hook alerts\n");
    ana.line_with("a webhook for #geral; copy it now");
    let token = ana.line_with("hook_");
    assert!(ana.line_with("curl").ends_with(&format!("/hooks/{token}\"")));

    let alert = json!({ "session": token, "channel": "geral", "message": "disk full", "color": "#a30200" });
    let posted = cluster.plain_client("broker-1").ask("publish", &alert, PATIENCE).expect("an answer");
    assert!(posted.is_ok(), "{posted:?}");
    ana.line_with("#geral [bot] alerts: disk full");
    let message = program.event("message");
    assert_eq!([&message["bot"], &message["color"]], [&json!(true), &json!("#a30200")]);
    ana.write("/messages\n/hooks\n");
    ana.line_with("#geral [bot] alerts: disk full");
    ana.line_with("webhooks of #geral");
    let row = ana.line_with("[bot] alerts");
    let id = row.split_whitespace().next().expect("its number");
    ana.write(&format!("/revoke-hook {id}\n/hooks\n"));
    ana.line_with("#geral has no webhooks");
}

#[test]
fn a_token_that_only_reads_shows_the_labels_of_controls_once_and_writes_nothing() {
    let cluster = cluster();
    let mut ana = script(&cluster, "ana", "ana");
    store(&mut ana, "/bot ci");
    let bot = secret(&ana.event("answer"));
    let mut program = PlainClient::new(cluster.port("broker-1"));
    let login = program.settle("login", &json!({ "user": "ana", "password": "a good password" })).data;
    let token =
        secret(&program.settle("read_token", &json!({ "session": login["session"], "name": "r" })).data);
    let (printed, succeeded) = run(&cluster, &token, &["--channel", "#geral"], "/messages\n");
    assert!(succeeded && printed.contains("this token only reads"), "{printed}");
    for (text, label, caption) in [("Ship?", "Approve", None), ("[button: Undo]", "Undo", Some(""))] {
        let message = json!({ "session": bot, "user": "ci", "channel": "geral", "message": text });
        let target = program.settle("publish", &message).index();
        let controls = json!([{ "action_id": "a", "label": label }]).to_string();
        let reply = program.settle(
            "controls",
            &json!({ "session": bot, "target": target, "controls": controls, "caption": caption }),
        );
        assert!(reply.is_ok(), "{}", reply.description());
    }
    // The first run shows what was missed.
    for input in ["", "/messages\n"] {
        let (printed, succeeded) = run(&cluster, &format!("xoxb-{token}"), &["--channel", "geral"], input);
        assert!(
            succeeded && printed.contains("“Ship?”: [Approve]") && printed.matches("Undo").count() == 1,
            "{printed}"
        );
    }
    let (printed, succeeded) = run(&cluster, &token, &["--channel", "geral"], "hello\n");
    assert!(!succeeded && printed.contains("This token only reads"), "{printed}");
}
