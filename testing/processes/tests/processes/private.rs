//! Private conversations, and who may enter the chat, with plain requests that any client can send.

use std::process::Command;
use std::time::Duration;

use papo_kit::cluster::{Cluster, Process, beside};
use papo_kit::{Listener, until};
use papo_service::keys;
use papo_transport::ZmqContext;
use serde_json::{Value, json};

use crate::accounts::Person;

const PATIENCE: Duration = Duration::from_secs(20);
const SOON: Duration = Duration::from_millis(300);
const NO_SUCH_CHANNEL: &str = "Canal não existe.";

/// Repeats `say` until the listener receives something, because a subscription takes a while to take effect.
fn heard(listener: &Listener, mut say: impl FnMut()) -> (String, Value) {
    until("the subscription takes effect", PATIENCE, || {
        say();
        listener.next(SOON)
    })
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_else(|| panic!("no text: {value}")).to_owned()
}

#[test]
fn only_members_can_read_a_private_channel() {
    let cluster = Cluster::start();
    let mut ana = Person::new(&cluster);
    let [of_ana, of_bia, of_eva] = ["ana", "bia", "eva"].map(|user| ana.enter(user, "um bom segredo"));
    let cofre = |session: &str| json!({ "channel": "cofre", "session": session });
    let with = |session: &str, key: &str, value: &str| {
        let mut data = cofre(session);
        data[key] = value.into();
        data
    };
    assert_eq!(
        ana.refusal("channel", &json!({ "channel": "cofre", "private": true, "session": of_ana })),
        ""
    );
    assert_eq!(ana.refusal("channel", &json!({ "channel": "geral" })), "");
    assert_eq!(ana.refusal("invite", &with(&of_ana, "user", "bia")), "");
    let topic = text(&ana.ask("join", &cofre(&of_bia))["topic"]);

    let proxy = cluster.port("proxy-1");
    let stranger = Listener::new(proxy, &["cofre", "tip:cofre", "channel:cofre:00", "geral"]);
    let member = Listener::new(proxy, &[&topic]);
    let say = |ana: &mut Person, channel: &str| {
        let said = json!({ "channel": channel, "message": "oi", "session": of_ana });
        assert_eq!(ana.refusal("publish", &said), "");
    };
    assert_eq!(heard(&member, || say(&mut ana, "cofre")).1["user"], "ana");
    let (first, _) = heard(&stranger, || {
        say(&mut ana, "cofre");
        say(&mut ana, "geral");
    });
    assert_eq!(first, "geral", "nothing was heard of the private channel");

    assert_eq!(ana.refusal("publish", &with(&of_eva, "message", "oi")), NO_SUCH_CHANNEL);
    for service in ["join", "history"] {
        assert_eq!(ana.refusal(service, &cofre(&of_eva)), NO_SUCH_CHANNEL);
        assert_eq!(ana.refusal(service, &cofre(&of_bia)), "");
    }
    assert_eq!(ana.ask("channels", &json!({}))["channels"], json!(["geral"]));
    assert_eq!(ana.ask("channels", &json!({ "session": of_bia }))["channels"], json!(["cofre", "geral"]));

    assert_eq!(ana.refusal("remove", &with(&of_ana, "user", "bia")), "");
    assert_eq!(ana.refusal("history", &cofre(&of_bia)), NO_SUCH_CHANNEL);
    let synced = ana.ask("sync", &json!({ "since": 0, "session": of_ana }));
    assert_eq!(synced["channels"], json!(["cofre"]));
    assert_ne!(synced["topics"][0], json!(topic), "who was removed hears nothing more");
}

#[test]
fn private_messages_arrive_only_on_devices_of_both_users() {
    let cluster = Cluster::start();
    let mut ana = Person::new(&cluster);
    let login = |user: &str| json!({ "user": user, "password": "um bom segredo" });
    let [phone, laptop, bia] = ["ana", "ana", "bia"].map(|user| ana.ask("login", &login(user)));
    assert_eq!(phone["inbox"], laptop["inbox"]);
    assert_eq!(ana.refusal("channel", &json!({ "channel": "geral" })), "");

    let proxy = cluster.port("proxy-1");
    let inbox = |login: &Value| Listener::new(proxy, &[&text(&login["inbox"])]);
    let devices = [inbox(&phone), inbox(&laptop), inbox(&bia)];
    let stranger = Listener::new(proxy, &["user:ana", "user:bia", "tip:user:ana", "tip:user:bia", "geral"]);
    let mut say = |from: &Value, dst: &str, message: &str| {
        let said = json!({ "dst": dst, "message": message, "session": from["session"] });
        assert_eq!(ana.refusal("message", &said), "");
    };
    for device in &devices {
        heard(device, || say(&bia, "ana", "ouve?"));
    }
    for (from, dst, message) in [(&bia, "ana", "da bia"), (&phone, "bia", "da ana")] {
        say(from, dst, message);
        for device in &devices {
            let is_heard = || device.next(SOON).filter(|(_, data)| data["message"] == message);
            let (_, data) = until("it arrives", PATIENCE, is_heard);
            assert_eq!(data["dst"], dst);
        }
    }
    let public = json!({ "user": "velho", "channel": "geral", "message": "oi" });
    assert_eq!(heard(&stranger, || drop(ana.ask("publish", &public))).0, "geral");

    // The old session knew the topic, so the new one gets another.
    assert_eq!(ana.refusal("logout", &json!({ "session": phone["session"] })), "");
    assert_ne!(ana.ask("login", &login("ana"))["inbox"], phone["inbox"]);
}

/// All clients here have the key for clients, as in a cluster.
#[test]
fn a_strict_chat_requires_passwords_and_invitations() {
    let mut cluster = Cluster::start();
    let restart =
        |cluster: &mut Cluster, name: &str, program: &str, change: fn(String) -> String, more: &[&str]| {
            let arguments = cluster.arguments(name).into_iter().map(change);
            let arguments = arguments.chain(more.iter().map(|more| (*more).to_owned())).collect();
            cluster.process(name).terminate();
            let mut process =
                Process::new(name, program, arguments, cluster.folder().join(format!("{name}.strict")));
            process.start();
            process
        };
    let strict = |argument: String| argument.replace("--mode=open", "--mode=strict");
    let mut running = vec![restart(&mut cluster, "broker-1", "broker", strict, &[])];
    for servidor in cluster.servidores() {
        running.push(restart(&mut cluster, &servidor, "servidor", |it| it, &["--registration=invite"]));
    }
    let dir = cluster.reach().keys.parent().expect("it is in a directory").to_owned();
    let clients = keys::read(&dir.join(keys::CLIENTS)).expect("the cluster has made them");
    let context = ZmqContext::with_keys(clients).expect("libzmq has CURVE");
    let mut ana = Person::with(&context, &cluster);

    let refusal = |ana: &mut Person, service: &str, data: Value| text(&ana.ask(service, &data)["reason"]);
    until("the servidores are there again", PATIENCE, || {
        (refusal(&mut ana, "login", json!({ "user": "ana" })) == "invitation_required").then_some(())
    });
    let papo = |arguments: &[&str]| {
        let mut papo = Command::new(beside("papo"));
        papo.args(arguments).env("PAPO_KEYS", dir.join(keys::OPERATORS));
        let output = papo.arg(format!("--from=127.0.0.1:{}", cluster.port("servidor-1"))).output();
        let output = output.expect("it runs");
        assert!(output.status.success(), "{output:?}");
        String::from_utf8(output.stdout).expect("it is text").trim().to_owned()
    };
    let code = papo(&["invite", "--admin"]);
    let login =
        |user: &str, code: &str| json!({ "user": user, "password": "um bom segredo", "invitation": code });
    assert_eq!(refusal(&mut ana, "login", json!({ "user": "ana", "invitation": code })), "password_required");
    let session = text(&ana.ask("login", &login("ana", &code))["session"]);
    assert_eq!(refusal(&mut ana, "login", login("eva", &code)), "invitation_used");
    // An invitation without a name sets no password of an existing user, and a valid session does not hide that.
    let mut unnamed = login("ana", &papo(&["invite"]));
    unnamed["password"] = json!("outro bom segredo");
    unnamed["session"] = json!(session);
    assert_eq!(refusal(&mut ana, "login", unnamed), "user_exists");

    // Without a session, nobody can read, write or invite. An administrator can invite.
    for (service, data) in [
        ("channels", json!({})),
        ("channel", json!({ "channel": "geral" })),
        ("publish", json!({ "user": "eva", "channel": "geral", "message": "oi" })),
        ("invitation", json!({})),
    ] {
        assert_eq!(refusal(&mut ana, service, data), "invalid_session", "{service}");
    }
    let code = text(&ana.ask("invitation", &json!({ "session": session }))["invitation"]);
    assert_eq!(refusal(&mut ana, "invitation", json!({ "session": session, "admin": true })), "denied");
    // She could take the name of another administrator with it. A servidor that has not heard of him yet makes an invalid one.
    ana.ask("login", &login("caio", &papo(&["invite", "--admin"])));
    until("everybody knows the other administrator", PATIENCE, || {
        let answer = ana.ask("invitation", &json!({ "session": session, "for": "caio" }));
        (answer["reason"] == "denied").then_some(())
    });
    let of_eva = text(&ana.ask("login", &login("eva", &code))["session"]);
    assert_eq!(refusal(&mut ana, "invitation", json!({ "session": of_eva })), "denied");

    // Answers do not reveal whether a name is taken.
    for user in ["eva", "ninguem"] {
        let guess = json!({ "user": user, "password": "chute", "new": "outra senha" });
        assert_eq!(refusal(&mut ana, "login", json!({ "user": user })), "invitation_required");
        assert_eq!(refusal(&mut ana, "login", guess.clone()), "wrong_password");
        assert_eq!(refusal(&mut ana, "password", guess), "wrong_password");
    }

    // A user who forgot the password gets a new one with an invitation.
    let code = papo(&["invite", "eva"]);
    let again = json!({ "user": "eva", "password": "outro bom segredo", "invitation": code });
    assert!(ana.ask("login", &again)["session"].is_string());
    assert_eq!(refusal(&mut ana, "channels", json!({ "session": of_eva })), "invalid_session");

    // If a backup was stolen, so was the key that signs sessions. `papo logout` ends all of them.
    assert!(ana.ask("channels", &json!({ "session": session }))["channels"].is_array());
    papo(&["logout"]);
    until("the session has ended", PATIENCE, || {
        (ana.ask("channels", &json!({ "session": session }))["reason"] == "invalid_session").then_some(())
    });
    ana.enter("ana", "um bom segredo");
}
