//! Names and passwords, with plain requests that any client can send.

use std::process::Command;
use std::thread;
use std::time::Duration;

use papo_kit::cluster::{Cluster, beside};
use papo_kit::{PlainClient, Terminal};
use papo_transport::ZmqContext;
use serde_json::{Value, json};

const LIMIT: Duration = Duration::from_secs(20);

/// A person at a broker, who uses only the wire protocol.
pub(crate) struct Person(PlainClient);

impl Person {
    pub(crate) fn new(cluster: &Cluster) -> Self {
        Self::with(&ZmqContext::new(), cluster)
    }

    pub(crate) fn with(context: &ZmqContext, cluster: &Cluster) -> Self {
        Self(PlainClient::with(context, cluster.port("broker-1")))
    }

    /// Returns the final answer to a request.
    pub(crate) fn ask(&mut self, service: &str, data: &Value) -> Value {
        self.0.ask(service, data, LIMIT).expect("it is answered").data
    }

    /// Returns why a request was refused, or an empty text if it was not.
    pub(crate) fn refusal(&mut self, service: &str, data: &Value) -> String {
        self.ask(service, data)["description"].as_str().unwrap_or_default().to_owned()
    }

    /// Logs in and returns the session.
    pub(crate) fn enter(&mut self, user: &str, password: &str) -> String {
        let answer = self.ask("login", &json!({ "user": user, "password": password }));
        answer["session"].as_str().unwrap_or_else(|| panic!("no session: {answer}")).to_owned()
    }
}

const WRONG: &str = "Senha errada";
const TAKEN: &str = "Usuário já existe";
const NO_SESSION: &str = "Sessão inválida. Entre de novo com login.";

#[test]
fn a_name_with_a_password_belongs_to_its_owner_on_all_devices() {
    let cluster = Cluster::start();
    let (mut ana, mut eva) = (Person::new(&cluster), Person::new(&cluster));
    let phone = ana.enter("ana", "segredo da ana");
    let laptop = ana.enter("Ana", "segredo da ana");
    assert_ne!(phone, laptop);

    // Without a password, or with a guess, a login is refused.
    assert_eq!(eva.refusal("login", &json!({ "user": "ana" })), TAKEN);
    assert_eq!(eva.refusal("login", &json!({ "user": "ana", "password": "segredo" })), WRONG);
    ana.ask("channel", &json!({ "channel": "geral", "session": phone }));
    let say = |session: Option<&str>, user: Option<&str>| json!({ "user": user, "channel": "geral", "message": "oi", "session": session });
    assert_eq!(eva.refusal("publish", &say(None, Some("ana"))), NO_SESSION);
    let of_eva = eva.enter("eva", "segredo da eva");
    assert_eq!(eva.refusal("publish", &say(Some(&of_eva), Some("ana"))), NO_SESSION);
    assert_eq!(ana.refusal("publish", &say(Some(&laptop), Some("ana"))), "");
    // The session identifies the author.
    assert_eq!(ana.refusal("publish", &say(Some(&phone), None)), "");
    let told = eva.ask("history", &json!({ "channel": "geral" }));
    let authors: Vec<_> = told["messages"].as_array().expect("a page").iter().map(|it| &it["user"]).collect();
    assert_eq!(authors, ["ana", "ana"]);

    // First a device is lost, and then somebody learns the password.
    assert_eq!(ana.refusal("logout", &json!({ "session": phone })), "");
    assert_eq!(ana.refusal("publish", &say(Some(&phone), None)), NO_SESSION);
    assert_eq!(ana.refusal("publish", &say(Some(&laptop), None)), "");
    let change =
        json!({ "user": "ana", "password": "segredo da ana", "new": "outro segredo", "request_id": "1" });
    let changed = ana.ask("password", &change);
    assert_eq!(ana.refusal("publish", &say(Some(&laptop), None)), NO_SESSION);
    assert_eq!(ana.refusal("publish", &say(changed["session"].as_str(), None)), "");
    assert_eq!(eva.refusal("login", &json!({ "user": "ana", "password": "segredo da ana" })), WRONG);
    // The answer may have been lost. A retry works, although the old password is no longer valid.
    assert!(ana.ask("password", &change)["session"].is_string());
    ana.enter("ana", "outro segredo");
}

#[test]
fn an_old_name_can_be_claimed_with_its_session() {
    let cluster = Cluster::start();
    let (mut bia, mut eva) = (Person::new(&cluster), Person::new(&cluster));
    let session = bia.ask("login", &json!({ "user": "bia" }))["session"].clone();
    assert_eq!(eva.refusal("login", &json!({ "user": "bia", "password": "qualquer" })), TAKEN);
    assert_eq!(eva.refusal("password", &json!({ "user": "bia", "new": "minha agora" })), NO_SESSION);
    let claimed = bia.ask("password", &json!({ "session": session, "new": "segredo da bia" }));
    assert!(claimed["session"].is_string(), "{claimed}");
    bia.enter("bia", "segredo da bia");
    assert_eq!(eva.refusal("message", &json!({ "src": "bia", "dst": "bia", "message": "oi" })), NO_SESSION);
}

/// A repeated login, or one that lost a race for the name, is checked against the password of the name's owner.
#[test]
fn no_login_gives_a_session_before_its_password_was_checked() {
    let cluster = Cluster::start();
    let mut ana = Person::new(&cluster);
    let login = |password: &str| json!({ "user": "ana", "password": password, "request_id": "primeiro" });
    assert!(ana.ask("login", &login("um bom segredo"))["session"].is_string());
    assert!(ana.ask("login", &login("um bom segredo"))["session"].is_string(), "a retry is the same request");
    assert_eq!(ana.refusal("login", &login("errada")), WRONG);
    let without = json!({ "user": "ana", "request_id": "primeiro" });
    assert!(ana.ask("login", &without)["session"].is_null(), "an id is no password");

    for round in 0..4 {
        let entered = thread::scope(|scope| {
            let contestants = [0, 1, 2].map(|n| {
                let mut person = Person::new(&cluster);
                let asked =
                    json!({ "user": format!("disputado{round}"), "password": format!("senha de {n}") });
                scope.spawn(move || person.ask("login", &asked)["session"].is_string())
            });
            contestants.map(|contestant| contestant.join().expect("it is answered"))
        });
        assert_eq!(entered.iter().filter(|entered| **entered).count(), 1, "{entered:?}");
        let winner = entered.iter().position(|entered| *entered).expect("there is one");
        ana.enter(&format!("disputado{round}"), &format!("senha de {winner}"));
    }
}

#[test]
fn a_password_is_hidden_while_typed_and_allows_a_new_login() {
    const SECRET: &str = "segredo da ana";
    let cluster = Cluster::start();
    let device = |name: &str| {
        let mut command = Command::new(beside("cliente"));
        command.arg(format!("--broker=127.0.0.1:{}", cluster.port("broker-1")));
        command.arg(format!("--proxy=127.0.0.1:{}", cluster.port("proxy-1")));
        command.arg("--state").arg(cluster.folder().join(name)).args(["--user", "ana", "--language", "pt"]);
        Terminal::start(command, LIMIT)
    };
    let type_secret = |terminal: &mut Terminal, asked: &str, then: &str| {
        terminal.see(asked);
        terminal.type_in(&format!("{SECRET}\r"));
        let shown = terminal.see(then);
        assert!(!shown.contains("segredo"), "{shown}");
    };

    let mut phone = device("phone");
    phone.see("ana> ");
    phone.type_in("/senha\r");
    type_secret(&mut phone, "Nova senha: ", "A mesma, ");
    type_secret(&mut phone, "outra vez: ", "sua senha mudou");
    let mut laptop = device("laptop");
    type_secret(&mut laptop, "Senha de ana", "você entrou como ana");
    laptop.see("ana> ");

    phone.type_in("/encerrar\r");
    phone.see("ana saiu");
    laptop.see("a sessão não vale mais");
    // The text was typed for ana, so it is sent only after she has logged in again.
    laptop.type_in("/canal geral\r");
    type_secret(&mut laptop, "Senha de ana", "você entrou como ana");
    laptop.see("#geral foi criado");
}
