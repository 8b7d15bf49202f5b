//! A chat with default settings closes when it gets a team.

use papo_kit::{Listener, post};

use super::*;

const PASSWORD: &str = "um bom segredo";
const SECRET: &str = "só para a equipe";

fn start(home: &TempDir, flags: &[&str]) -> Local {
    let mut local = Local::new(home, lowest_port(), &[&["--servidores=1"], flags].concat());
    local.start();
    local
}

fn tool(local: &Local, words: &[&str]) -> String {
    papo_says(&[words, &[&format!("--ports={}", local.lowest), &local.keys()]].concat())
}

#[track_caller]
fn must(local: &Local, service: &str, data: &Value) -> Value {
    let reply = local.settle(service, data);
    assert!(reply.is_ok(), "{service}: {reply:?}");
    reply.data
}

/// Uses the setup link, and writes in the channel `equipe`. Returns the administrator's session.
pub(super) fn set_up(local: &Local) -> Value {
    let link = tool(local, &["setup"]);
    let code = link.split("#convite=").nth(1).and_then(|rest| rest.split_whitespace().next());
    let login = json!({"user": "chefe", "password": PASSWORD, "invitation": code});
    let session = must(local, "login", &login)["session"].clone();
    must(local, "setup", &json!({"session": session, "invitation": code}));
    must(local, "channel", &json!({"session": session, "channel": "equipe"}));
    say(local, &session, SECRET);
    session
}

fn say(local: &Local, session: &Value, text: &str) {
    must(local, "publish", &json!({"session": session, "channel": "equipe", "message": text}));
}

fn with_key(local: &Local, file: &str, service: &str, data: &Value) -> PlainReply {
    let keys = keys::read(&local.data.join("keys").join(file)).expect("they are there");
    let context = ZmqContext::with_keys(keys).expect("libzmq has CURVE");
    PlainClient::with(&context, local.lowest + 2).settle(service, data)
}

/// Whether somebody without an invitation gets an account in the web app. The HTTP API must agree.
fn registers_on_the_web(local: &Local, user: &str) -> bool {
    let outcomes = ["/session", "/api/v1/login"].map(|path| {
        let user = format!("{user}{}", path.len());
        let login = json!({"user": user, "password": PASSWORD, "register": true, "request_id": user});
        let answer = until("the gateway answers", PATIENCE, || {
            post(local.lowest + 4, path, &login).filter(|answer| answer.status != 503)
        });
        assert!(answer.status == 200 || answer.body.contains("invitation_required"), "{answer:?}");
        answer.status == 200
    });
    assert_eq!(outcomes[0], outcomes[1]);
    outcomes[0]
}

#[track_caller]
fn assert_closed(local: &Local) {
    for (service, data) in [
        ("users", json!({})),
        ("channels", json!({})),
        ("history", json!({"channel": "equipe"})),
        ("about", json!({"channel": "equipe"})),
        ("channel", json!({"channel": "outro"})),
        ("publish", json!({"user": "Suporte", "channel": "equipe", "message": "oi"})),
        ("message", json!({"src": "Suporte", "dst": "chefe", "message": "oi"})),
        ("login", json!({"user": "estranho"})),
    ] {
        let reply = local.settle(service, &data);
        assert!(reply.description().contains("let in clients without a key"), "{service}: {reply:?}");
    }
    assert!(!local.settle("login", &json!({"user": "estranho", "password": PASSWORD})).is_ok());
    assert_eq!(local.settle("export", &json!({})).reason(), "denied");
    assert!(!registers_on_the_web(local, "estranho"));
}

/// Writes until the listener hears it, so that its subscriptions are in force.
fn say_until_heard(local: &Local, session: &Value, listener: &Listener, text: &str) {
    until("it is heard", PATIENCE, || {
        say(local, session, text);
        std::iter::from_fn(|| listener.next(Duration::from_millis(200))).find(|(_, it)| it["message"] == text)
    });
}

#[test]
fn strangers_get_nothing_after_the_setup_a_restart_and_a_restore() {
    let [home, other] = [(); 2].map(|()| tempfile::tempdir().expect("a directory"));
    let mut local = start(&home, &[]);
    must(&local, "login", &json!({"user": "ana"}));
    assert_eq!(local.settle("export", &json!({})).reason(), "denied");
    assert!(registers_on_the_web(&local, "cedo"));
    set_up(&local);
    assert_closed(&local);
    local.stop();
    local.start();
    assert_closed(&local);
    let backup = home.path().join("backup");
    tool(&local, &["export", text(&backup)]);
    local.stop();

    let mut restored = start(&other, &[]);
    tool(&restored, &["import", text(&backup)]);
    assert_closed(&restored);
    let session = &must(&restored, "login", &json!({"user": "chefe", "password": PASSWORD}))["session"];
    let history = must(&restored, "history", &json!({"session": session, "channel": "equipe"}));
    assert_eq!(history["messages"][0]["message"], SECRET);
    restored.stop();
}

#[test]
fn an_import_from_slack_closes_the_chat() {
    let [home, export] = [(); 2].map(|()| tempfile::tempdir().expect("a directory"));
    fs::create_dir(export.path().join("equipe")).expect("there is room");
    for (file, content) in [
        ("users.json", json!([{"id": "UA", "name": "chefe"}])),
        (
            "channels.json",
            json!([{"id": "C1", "name": "equipe", "created": 1_600_000_000, "members": ["UA"]}]),
        ),
        (
            "equipe/2020-09-13.json",
            json!([{"type": "message", "user": "UA", "text": SECRET, "ts": "1600000001.000000"}]),
        ),
    ] {
        fs::write(export.path().join(file), content.to_string()).expect("there is room");
    }
    let mut local = start(&home, &[]);
    tool(&local, &["import", "--no-files", text(export.path())]);
    assert_closed(&local);
    local.stop();
}

#[test]
fn a_member_without_a_key_hears_a_channel_by_its_pass_until_they_are_deactivated() {
    let home = tempfile::tempdir().expect("a directory");
    let mut local = start(&home, &[]);
    must(&local, "login", &json!({"user": "ana"}));
    let chefe = set_up(&local);
    let invitation = tool(&local, &["invite"]);
    let login =
        json!({"user": "bia", "password": PASSWORD, "invitation": invitation.split_whitespace().last()});
    let bia = must(&local, "login", &login)["session"].clone();
    let pass = |session: &Value| {
        let topic = &must(&local, "join", &json!({"session": session, "channel": "equipe"}))["topic"];
        assert_eq!(must(&local, "sync", &json!({"session": session, "since": 0}))["topics"], json!([topic]));
        topic.as_str().expect("a topic").to_owned()
    };
    let first = pass(&bia);
    say_until_heard(&local, &chefe, &Listener::new(local.lowest + 1, &[&first]), "antes");

    must(&local, "deactivate", &json!({"session": chefe, "user": "bia"}));
    let second = pass(&chefe);
    // One connection gets its publications in order, and each only once for each of its topics.
    let listener = Listener::new(local.lowest + 1, &["equipe", "user:ana", &first, &second]);
    let mut heard = Vec::new();
    until("three messages are heard", PATIENCE, || {
        must(&local, "message", &json!({"session": chefe, "dst": "ana", "message": SECRET}));
        say(&local, &chefe, "depois");
        heard
            .extend(std::iter::from_fn(|| listener.next(Duration::from_millis(200))).map(|(topic, _)| topic));
        (heard.len() >= 3).then_some(())
    });
    assert!(heard.iter().all(|topic| *topic == second), "{heard:?}");
    local.stop();
}

#[test]
fn the_keys_of_clients_register_until_an_administrator_requires_invitations() {
    let home = tempfile::tempdir().expect("a directory");
    let mut local = start(&home, &[]);
    let chefe = set_up(&local);
    let registers =
        |file, user| with_key(&local, file, "login", &json!({"user": user, "password": PASSWORD})).is_ok();
    assert!(registers(keys::CLIENTS, "ana") && !registers(keys::GATEWAYS, "bia"));
    assert!(with_key(&local, keys::CLIENTS, "login", &json!({"user": "terminal"})).is_ok());

    must(&local, "admission", &json!({"session": chefe, "registration": "invite"}));
    assert!(!registers(keys::CLIENTS, "caio") && !registers(keys::GATEWAYS, "caio"));
    must(&local, "admission", &json!({"session": chefe, "registration": "open"}));
    assert!(registers_on_the_web(&local, "dora"));
    local.stop();
}

#[test]
fn an_administrator_lets_the_clients_of_the_course_in_and_shuts_them_out() {
    let home = tempfile::tempdir().expect("a directory");
    let mut local = start(&home, &[]);
    let chefe = set_up(&local);
    must(&local, "admission", &json!({"session": chefe, "keyless": true}));
    local.stop();
    local.start();
    must(&local, "login", &json!({"user": "ana"}));
    must(&local, "publish", &json!({"user": "ana", "channel": "equipe", "message": "oi"}));
    say_until_heard(&local, &chefe, &Listener::new(local.lowest + 1, &["equipe"]), "para todos");
    assert!(!registers_on_the_web(&local, "estranho"));

    must(&local, "admission", &json!({"session": chefe, "keyless": false}));
    assert_closed(&local);
    local.stop();
}

#[test]
fn flags_keep_a_chat_open_while_they_are_given() {
    let home = tempfile::tempdir().expect("a directory");
    let mut local = start(&home, &["--mode=open", "--registration=open"]);
    let chefe = set_up(&local);
    must(&local, "login", &json!({"user": "ana"}));
    say_until_heard(&local, &chefe, &Listener::new(local.lowest + 1, &["equipe"]), "para todos");
    assert!(registers_on_the_web(&local, "bia"));
    for data in
        [json!({"session": chefe, "keyless": false}), json!({"session": chefe, "registration": "invite"})]
    {
        assert_eq!(local.settle("admission", &data).reason(), "set_by_operator");
    }
    local.stop();
    let mut local = start(&home, &[]);
    assert_closed(&local);
    local.stop();
}

#[test]
fn a_flag_that_requires_invitations_outlasts_its_start() {
    let home = tempfile::tempdir().expect("a directory");
    let mut local = start(&home, &["--mode=open", "--registration=invite"]);
    let nobody = local.settle("publish", &json!({"user": "Suporte", "channel": "equipe", "message": "oi"}));
    assert_eq!(nobody.reason(), "invitation_required");
    until("the flag is logged", PATIENCE, || {
        tool(&local, &["audit"]).contains("registration_invite").then_some(())
    });
    local.stop();
    let mut local = start(&home, &[]);
    assert_closed(&local);
    assert!(!with_key(&local, keys::CLIENTS, "login", &json!({"user": "ana", "password": PASSWORD})).is_ok());
    local.stop();
}

#[test]
fn a_web_app_for_other_machines_needs_invitations_from_the_start() {
    let home = tempfile::tempdir().expect("a directory");
    let lowest = lowest_port();
    let mut local = Local::new(&home, lowest, &["--servidores=1", &format!("--web=0.0.0.0:{}", lowest + 4)]);
    local.start();
    assert!(!registers_on_the_web(&local, "estranho"));
    must(&local, "login", &json!({"user": "ana"}));
    local.stop();
}

#[test]
fn a_service_without_keys_stays_on_its_machine() {
    for (service, address) in [
        ("broker", "0.0.0.0"),
        ("proxy", "::"),
        ("referencia", "0.0.0.0"),
        ("servidor", "0.0.0.0"),
        ("gateway", "0.0.0.0:0"),
    ] {
        let output = papo(&[service, "--listen", address]);
        let errors = String::from_utf8_lossy(&output.stderr);
        assert!(
            output.status.code() == Some(64) && errors.contains("--trust-everybody"),
            "{service}: {errors}"
        );
    }
    let home = tempfile::tempdir().expect("a directory");
    papo_says(&["keys", text(home.path())]);
    let with_keys = format!("--keys={}", home.path().join(keys::SERVICES).display());
    for (flag, address) in
        [("--expiry=5s", "127.0.0.1"), ("--trust-everybody", "0.0.0.0"), (&with_keys, "0.0.0.0")]
    {
        let port = free_ports(1);
        let arguments = ["referencia", &format!("--port={port}"), flag].map(str::to_owned).into();
        let mut referencia =
            Process::new("referencia", "papo", arguments, home.path().join(format!("{port}.log")));
        referencia.start();
        until("it listens", PATIENCE, || {
            referencia.log_tail(20).contains(&format!("{address}:{port}")).then_some(())
        });
    }
}
