//! E-mail, through a real SMTP server with STARTTLS and a password.

use std::collections::BTreeSet;
use std::fs;

use papo_kit::cluster::{Cluster, PATIENCE, ProcessExit, Shape, beside, local, mortal};
use papo_kit::mail::{MailServer, ReceivedMail};
use papo_kit::{PlainClient, metric, until};
use papo_service::keys;
use papo_transport::ZmqContext;
use serde_json::{Value, json};

use crate::moving_in::export::Workspace;
use crate::small_chat::{Chat, PASSWORD, text};

const PAGE: &str = "https://chat.example.org";
const SMTP_PASSWORD: &str = "se/gr@do #1";

/// A chat that sends mail, with the session of its administrator.
struct Scene {
    chat: Chat,
    server: MailServer,
    ana: String,
}

impl Scene {
    fn start(servidores: u8) -> Self {
        let shape = Shape { servidores, newcomers: 0, brokers: 1, proxies: 1 };
        let mut cluster = Cluster::lay_out(shape, &std::env::temp_dir(), &|_, _, port| local(port));
        let server = MailServer::start("starttls", &["papo", SMTP_PASSWORD]);
        fs::write(server.file("password"), format!("{SMTP_PASSWORD}\n")).expect("it is ours");
        for name in shape.servidores() {
            let servidor = cluster.process(&name);
            servidor.set_variable("PAPO_SMTP_URL", &format!("smtp://papo@{}", server.address()));
            servidor.set_variable("PAPO_SMTP_PASSWORD_FILE", &server.file("password"));
            servidor.set_variable("SSL_CERT_FILE", &server.file("certificate.pem"));
            servidor.set_variable("PAPO_MAIL_FROM", "papo@example.org");
            servidor.set_variable("PAPO_MAIL_AFTER", "200ms");
            servidor.set_variable("PAPO_PAGE_URL", PAGE);
        }
        cluster.start_all();
        cluster.wait_until_whole();
        let chat = Chat::on(cluster);
        Self { ana: chat.administrator("ana"), chat, server }
    }

    #[track_caller]
    fn as_ana(&self, service: &str, keys: &Value) -> Value {
        self.chat.call(&self.ana, service, keys)
    }

    /// Registers somebody with an address, and returns their session.
    fn person(&self, user: &str) -> String {
        let session = self.chat.gateway.session(user);
        self.as_ana("email", &json!({"user": user, "email": format!("{user}@example.org")}));
        session
    }

    fn write_to(&self, user: &str) -> Value {
        self.as_ana("message", &json!({"dst": user, "message": "confidencial"}))["index"].take()
    }

    #[track_caller]
    fn status_when(&self, what: &str, is_met: impl Fn(&Value) -> bool) -> Value {
        until(what, PATIENCE, || Some(self.as_ana("mail_status", &json!({}))).filter(&is_met))
    }

    #[track_caller]
    fn mail_to(&self, user: &str) -> ReceivedMail {
        let mail = self.server.receive();
        assert!(mail.to == format!("{user}@example.org") && mail.is_encrypted, "{mail:?}");
        mail
    }

    /// The newest mail is sent first, so the marker waits for an empty queue.
    #[track_caller]
    fn assert_no_more_mail(&self) {
        self.status_when("no mail waits", |status| status["waiting"] == 0);
        self.as_ana("test_mail", &json!({"email": "marker@example.org"}));
        self.mail_to("marker");
    }

    /// The search that finds this newcomer's message has also seen all earlier ones.
    #[track_caller]
    fn assert_no_unread_mail(&self, newcomer: &str) {
        self.person(newcomer);
        self.write_to(newcomer);
        self.mail_to(newcomer);
        self.assert_no_more_mail();
    }

    fn forgot(&self, account: &str) -> Value {
        let body = json!({"account": account, "language": "en"}).to_string();
        let headers = ["content-type: application/json"];
        self.chat.gateway.send("POST /api/v1/forgot_password", &headers, body.as_bytes()).ok()
    }

    fn log(&self) -> String {
        self.chat.cluster.log_tail("servidor-1", 10_000)
    }
}

#[test]
fn a_servidor_shows_no_password_when_it_refuses_to_start_or_prints_its_help() {
    for (flag, words) in [("--help", "--smtp-url"), ("--name=a", "PAPO_SMTP_URL: is not a URL")] {
        let variables =
            [("PAPO_SMTP_URL", "smtp://papo:/segredo@127.0.0.1"), ("PAPO_SMTP_PASSWORD", "segredo")];
        let output = mortal(&beside("servidor")).arg(flag).envs(variables).output().expect("it runs");
        let said = String::from_utf8([output.stdout, output.stderr].concat()).expect("text");
        assert!(said.contains(words) && !said.contains("segredo"), "{said}");
    }
}

#[test]
fn invitations_wait_for_the_right_password_and_let_people_in() {
    let scene = Scene::start(1);
    let Scene { chat, server, .. } = &scene;
    fs::write(server.file("password"), "senha-errada").expect("it is ours");
    let test = scene.as_ana("test_mail", &json!({"email": "ana@example.org"}));
    let status =
        scene.status_when("the test fails", |status| status["attempts"][0]["index"] == test["index"]);
    assert!(text(&status["attempts"][0]["error"]).contains("535"), "{status}");
    assert_eq!(status["problem"], status["attempts"][0]["error"]);
    let problems = scene.as_ana("cluster", &json!({}))["needs_operator"].take();
    assert!(problems.as_array().expect("a list").iter().any(|it| it["kind"] == "mail"), "{problems}");
    chat.operate("invite --mail nova@example.org --mail-language pt");
    scene.status_when("the invitation fails", |status| status["attempts"][0]["email"] == "nova@example.org");
    assert!(scene.log().contains("535") && !scene.log().contains("senha-errada"));

    fs::write(server.file("password"), SMTP_PASSWORD).expect("it is ours");
    let mail = scene.mail_to("nova");
    assert_eq!(mail.headers["Subject"], "[Papo] Convite para o chat");
    chat.assert_prints("invitations", "nova@example.org");
    let listed = scene.as_ana("named_invitations", &json!({}));
    chat.operate(&format!("invitations resend {}", listed["invitations"][0]["id"]));
    scene.mail_to("nova");
    let invitation = mail.code(&format!("{PAGE}/#convite="));
    let nova = text(&chat.log_in("nova", "invitation", invitation).ok()["session"]);
    assert_eq!(chat.call(&nova, "own_mail", &json!({}))["email"], "nova@example.org");
    chat.call(&nova, "confirm_email", &json!({"invitation": mail.code("&email=")}));
    chat.assert_prints("audit --action invitation", "nova@example.org");
    assert_ne!(chat.log_in("outra", "invitation", invitation).status, 200);
    chat.assert_fails("invite --mail nova@example.org", "an account has the address");
    chat.assert_fails("invite --mail nova", "has logged in already");
    chat.assert_fails("invite --mail nova@", "must be an address such as");
    chat.assert_fails("invite --mail", "needs an address");

    chat.call(&nova, "request_email", &json!({"email": "casa@example.org", "password": PASSWORD}));
    chat.call(&nova, "confirm_email", &json!({"invitation": scene.mail_to("casa").code("#email=")}));
    assert_eq!(chat.call(&nova, "own_mail", &json!({}))["email"], "casa@example.org");
    assert!(scene.mail_to("nova").text.contains(" foi trocado por outro"));

    let mut workspace = Workspace::of(&["bia", "caio", "dora", "edu"]);
    workspace.person("dora")["deleted"] = true.into();
    workspace.person("edu")["profile"] = json!({});
    workspace.say("geral", "bia", "<@UCAIO> oi");
    chat.transfer(&["import", &workspace.zip().path().display().to_string()]);
    chat.assert_prints("invite --all --mail", "queued for e-mail: 2.");
    let mut mails = [server.receive(), server.receive()];
    mails.sort_by(|one, other| one.to.cmp(&other.to));
    chat.assert_prints("invite --all --mail", "queued for e-mail: 0.");
    for (user, mail) in ["bia", "caio"].into_iter().zip(mails) {
        assert_eq!(mail.to, format!("{user}@example.org"));
        chat.log_in(user, "invitation", mail.code("#convite=")).ok();
    }
    scene.assert_no_unread_mail("zeca");
    assert!(scene.as_ana("mail_status", &json!({}))["problem"].is_null());
}

/// `testing/sizes.txt` names this module, because it needs `oathtool`.
mod second_factor {
    use super::*;

    #[test]
    fn a_reset_works_once_and_gets_around_nothing() {
        let scene = Scene::start(1);
        let Scene { chat, server, .. } = &scene;
        let [bia, _] = ["bia", "caio"].map(|user| scene.person(user));
        let factor = crate::second_factor::enable(&chat.gateway, &bia);
        assert!(scene.mail_to("bia").text.contains("The second factor was turned on"));
        chat.operate("deactivate caio");
        let keys = keys::read(&chat.cluster.reach().keys.with_file_name(keys::GATEWAYS)).expect("keys");
        let context = ZmqContext::with_keys(keys).expect("libzmq has CURVE");
        let identity = json!({"user": "dora", "issuer": "https://login.example.org", "subject": "1", "session_seconds": 600});
        assert!(
            PlainClient::with(&context, chat.cluster.port("broker-1")).settle("sso_login", &identity).is_ok()
        );
        scene.as_ana("email", &json!({"user": "dora", "email": "dora@example.org"}));

        let answer = scene.forgot("BIA@example.org");
        let mail = scene.mail_to("bia");
        for account in ["caio", "dora@example.org", "nobody@example.org"] {
            assert_eq!(scene.forgot(account), answer);
        }
        scene.assert_no_more_mail();

        let reset = |password: &str, code: Option<&str>| {
            let login = json!({"user": "bia", "password": password, "invitation": mail.code("#convite="), "code": code});
            chat.gateway.call("none", "login", &login)
        };
        assert_eq!(reset("uma senha nova", None).refusal(), (401, "code_required"));
        reset("uma senha nova", Some(&factor.recovery[0])).ok();
        assert!(scene.mail_to("bia").text.contains("A new password was set"));
        assert_ne!(reset("mais outra senha", Some(&factor.recovery[1])).status, 200);
        assert_eq!(chat.log_in("bia", "code", &factor.recovery[2]).status, 401);
        assert_eq!(chat.gateway.call(&bia, "own_mail", &json!({})).status, 401);

        server.refuse("RCPT", "550 5.1.1 <bia@example.org>: User unknown");
        scene.forgot("bia");
        let status = scene
            .status_when("it is given up", |it| it["waiting"] == 0 && it["attempts"][0]["error"].is_string());
        for said in [status.to_string(), scene.log()] {
            assert!(said.contains("User unknown") && !said.contains("bia@"), "{said}");
        }
        assert_eq!(
            metric(chat.cluster.http_port("servidor-1"), "papo_servidor_mails_rejected_total"),
            Some(1.0)
        );
    }
}

#[test]
fn one_mail_tells_of_unread_messages_until_its_reader_is_back_or_stops_them() {
    let scene = Scene::start(1);
    let chat = &scene.chat;
    let bia = scene.person("bia");
    let read = |index: Value| chat.call(&bia, "read", &json!({"with": "ana", "upto": index}));
    scene.write_to("bia");
    let mail = scene.mail_to("bia");
    assert!(
        mail.text.contains("1 mensagem privada de ana") && mail.text.contains("1 private message from ana")
    );
    assert!(!format!("{mail:?}").contains("confidencial"));
    let second = scene.write_to("bia");
    scene.assert_no_unread_mail("caio");

    read(second);
    chat.call(&bia, "mail_choices", &json!({"language": "en"}));
    chat.call(&bia, "channel", &json!({"channel": "obras"}));
    chat.call(&bia, "join", &json!({"channel": "obras"}));
    scene.as_ana("publish", &json!({"channel": "obras", "message": "@bia oi"}));
    let mail = scene.mail_to("bia");
    assert!(mail.text.contains("1 mention in #obras, from ana") && !mail.text.contains("priva"), "{mail:?}");

    let path = format!("/api/v1/stop_mail?link={}", mail.code("#parar="));
    assert_eq!(mail.headers["List-Unsubscribe"].trim(), format!("<{PAGE}{path}>"));
    let form = ["content-type: application/x-www-form-urlencoded"];
    chat.gateway.send(&format!("POST {path}"), &form, mail.headers["List-Unsubscribe-Post"].as_bytes()).ok();
    read(scene.write_to("bia"));
    scene.write_to("bia");
    scene.assert_no_unread_mail("dora");
}

#[test]
fn a_dead_mail_server_stops_no_message_and_a_dead_coordinator_loses_no_mail() {
    let mut scene = Scene::start(3);
    scene.person("bia");
    scene.person("caio");
    scene.server.set_frozen(true);
    scene.as_ana("mail_invitation", &json!({"email": "nova@example.org"}));
    scene.forgot("bia");
    scene.write_to("caio");
    scene.status_when("all three wait", |status| status["waiting"] == 3);

    let killed = scene.chat.cluster.coordinator();
    scene.chat.cluster.process(&killed).kill9();
    scene.write_to("caio");
    scene.chat.cluster.process(&killed).start();
    scene.chat.cluster.wait_until_whole();
    let stopped = scene.chat.cluster.coordinator();
    assert_eq!(scene.chat.cluster.process(&stopped).terminate(), ProcessExit::Exited(0));

    scene.server.set_frozen(false);
    let mut missing = BTreeSet::from(["nova@example.org", "bia@example.org", "caio@example.org"]);
    while !missing.is_empty() {
        missing.remove(scene.server.receive().to.as_str());
    }
    scene.status_when("no mail waits", |status| status["waiting"] == 0);
}
