//! A gateway's cookies and headers, as browsers and reverse proxies meet them. `testing/web/proxies.mjs` tries real ones.

use std::collections::BTreeMap;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::process::{Command, Stdio};

use papo_kit::cluster::{Cluster, Gateway, PATIENCE, beside, local, mortal};
use papo_kit::{get, until};
use serde_json::{Value, json};

const PASSWORD: &str = "um bom segredo";

struct Answer {
    status: u16,
    head: String,
    body: Value,
}

impl Answer {
    fn headers<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a str> {
        self.head.lines().filter_map(move |line| line.strip_prefix(name)?.strip_prefix(": "))
    }

    fn refusal(&self) -> (u16, &str) {
        (self.status, self.body["reason"].as_str().unwrap_or_default())
    }
}

/// Sends a request such as `GET /session`, with exactly these headers.
fn ask(gateway: &Gateway, request: &str, headers: &[&str], body: &Value) -> Answer {
    let body = if body.is_null() { String::new() } else { body.to_string() };
    let mut stream = TcpStream::connect(local(gateway.port())).expect("it listens");
    stream.set_read_timeout(Some(PATIENCE)).expect("a socket has one");
    let (headers, length) = (headers.join("\r\n"), body.len());
    let request = format!(
        "{request} HTTP/1.0\r\ncontent-type: application/json\r\ncontent-length: {length}\r\n{headers}\r\n\r\n{body}"
    );
    stream.write_all(request.as_bytes()).expect("it reads");
    let mut answer = String::new();
    stream.read_to_string(&mut answer).expect("it answers");
    let (head, body) = answer.split_once("\r\n\r\n").expect("it is HTTP");
    let status = head[9..12].parse().expect("it is HTTP");
    Answer { status, head: head.to_owned(), body: serde_json::from_str(body).unwrap_or_default() }
}

/// A browser's cookies for one host.
#[derive(Clone, Debug, Default, PartialEq)]
struct Jar(BTreeMap<String, String>);

impl Jar {
    fn header(&self) -> String {
        self.0.iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join("; ")
    }

    fn ask(&mut self, gateway: &Gateway, method: &str, body: &Value) -> Answer {
        let cookies = format!("cookie: {}", self.header());
        let answer = ask(gateway, &format!("{method} /session"), &["host: localhost", &cookies], body);
        assert_eq!(answer.headers("cache-control").collect::<Vec<_>>(), ["no-store"]);
        for cookie in answer.headers("set-cookie") {
            let (name, value) = cookie.split(';').next().and_then(|it| it.split_once('=')).expect("a cookie");
            if cookie.contains("Max-Age=0") {
                self.0.remove(name);
            } else {
                assert!(cookie.contains("Max-Age=2592000"), "it must end with its session: {cookie}");
                self.0.insert(name.to_owned(), value.to_owned());
            }
        }
        answer
    }

    fn register(&mut self, gateway: &Gateway, user: &str) -> Answer {
        let login = json!({ "user": user, "password": PASSWORD, "register": true, "request_id": user });
        let answer = self.ask(gateway, "POST", &login);
        assert_eq!(answer.status, 200, "{}", answer.body);
        answer
    }

    /// Waits until the session and the WebSocket both belong to `user`.
    #[track_caller]
    fn assert_user(&mut self, gateway: &Gateway, user: &str) {
        let before = self.clone();
        assert_eq!(self.ask(gateway, "GET", &Value::Null).body["user"], user);
        assert_eq!(gateway.open(&before.header(), &Value::Null).event("login")["user"], user);
    }

    /// The part that a gateway of release 2ec15c8 reads and writes.
    fn released(&self) -> Self {
        Self([("papo".to_owned(), self.0["papo"].clone())].into())
    }
}

fn start(arguments: &[&str]) -> (Cluster, Gateway) {
    let cluster = Cluster::start();
    let gateway = Gateway::start(&cluster, "gateway-1", arguments);
    (cluster, gateway)
}

#[test]
fn two_chats_on_one_host_leave_each_others_cookies_alone() {
    let ((_one, first), (_other, second)) = (start(&[]), start(&[]));
    let mut jar = Jar::default();
    let chat = jar.register(&first, "ana").body["chat"].clone();
    for mut jar in [jar.clone(), jar.released()] {
        let before = jar.clone();
        let stranger = jar.ask(&second, "GET", &Value::Null);
        assert_eq!(stranger.refusal(), (401, "invalid_session"));
        assert!(stranger.body["chat"].is_string() && stranger.body["chat"] != chat);
        assert_eq!(jar.ask(&second, "DELETE", &Value::Null).status, 204);
        assert_eq!(jar, before);
    }
    jar.register(&second, "rui");
    jar.assert_user(&first, "ana");
    jar.assert_user(&second, "rui");
    jar.ask(&first, "DELETE", &Value::Null);
    assert_eq!(jar.0.len(), 1, "{jar:?}");
    jar.assert_user(&second, "rui");
}

#[test]
fn a_browser_stays_logged_in_among_gateways_that_know_only_the_released_cookie() {
    let (_cluster, gateway) = start(&[]);
    let released = |user| {
        let mut jar = Jar::default();
        jar.register(&gateway, user);
        jar.released()
    };
    let mut jar = released("ana");
    jar.assert_user(&gateway, "ana");
    assert_eq!(jar.0.len(), 2, "{jar:?}");
    let change = json!({ "password": "outro bom segredo", "current": PASSWORD });
    assert_eq!(jar.ask(&gateway, "PUT", &change).status, 200);
    jar.released().assert_user(&gateway, "ana");

    // Somebody else logs in at an old gateway, and then a third person at a new one.
    jar.0.extend(released("bia").0);
    jar.clone().assert_user(&gateway, "bia");
    jar.register(&gateway, "eva");
    jar.assert_user(&gateway, "eva");
    jar.released().assert_user(&gateway, "eva");
    jar.ask(&gateway, "DELETE", &Value::Null);
    assert_eq!(jar, Jar::default());
}

#[test]
fn a_new_password_needs_the_current_one() {
    let (_cluster, gateway) = start(&[]);
    let mut jar = Jar::default();
    jar.register(&gateway, "ana");
    let change = |current| json!({ "password": "outro bom segredo", "current": current });
    for wrong in ["um mau segredo", "outro bom segredo"] {
        assert_eq!(jar.ask(&gateway, "PUT", &change(wrong)).refusal(), (401, "wrong_password"));
    }
    assert_ne!(jar.ask(&gateway, "PUT", &change("")).status, 200);
    assert_eq!(jar.ask(&gateway, "PUT", &change(PASSWORD)).status, 200);
    jar.assert_user(&gateway, "ana");
}

#[test]
fn a_wrong_setup_is_named_and_logged_once_while_the_files_are_served() {
    let (_cluster, mut gateway) = start(&[]);
    let replaced = ["host: 127.0.0.1:8080", "origin: https://chat.example"];
    let public = ["host: chat.example", "x-forwarded-proto: https"];
    for _ in 0..2 {
        for (request, headers, refusal) in [
            ("GET /worker.js", replaced, (200, "")),
            ("GET /", public, (200, "")),
            ("POST /session", replaced, (403, "foreign_origin")),
            ("GET /chat", replaced, (403, "foreign_origin")),
            ("GET /session", public, (403, "unknown_host")),
            ("GET /chat", ["host: localhost", "sec-websocket-key: x"], (426, "websocket_required")),
        ] {
            assert_eq!(ask(&gateway, request, &headers, &Value::Null).refusal(), refusal, "{request}");
        }
    }
    for reason in ["foreign_origin", "unknown_host", "untrusted_proxy", "websocket_required"] {
        let count = until(reason, PATIENCE, || {
            Some(gateway.process().log_tail(100).matches(reason).count()).filter(|count| *count > 0)
        });
        assert_eq!(count, 1, "{reason}");
    }
}

#[test]
fn plain_http_through_a_proxy_leads_to_https() {
    let (_cluster, gateway) = start(&["--behind-proxy", "--https-only"]);
    let [plain, secure] =
        ["x-forwarded-proto: http", "x-forwarded-proto: https"].map(|it| ["host: chat.example", it]);
    let page = ask(&gateway, "GET /?a", &plain, &Value::Null);
    assert_eq!((page.status, page.headers("location").next()), (307, Some("https://chat.example/?a")));
    let login = json!({ "user": "ana", "password": PASSWORD, "register": true, "request_id": "1" });
    assert_eq!(ask(&gateway, "POST /session", &plain, &login).refusal(), (403, "https_required"));
    let welcome = ask(&gateway, "POST /session", &secure, &login);
    assert_eq!(welcome.headers("set-cookie").filter(|cookie| cookie.contains("; Secure")).count(), 2);
    assert_eq!(welcome.headers("strict-transport-security").next(), Some("max-age=15552000"));
    // As with `kubectl port-forward`.
    Jar::default().register(&gateway, "bia");
}

#[test]
fn thirty_people_of_one_office_log_in_at_once() {
    let (_cluster, gateway) = start(&[]);
    let people: Vec<String> = (0..30).map(|number| format!("person{number}")).collect();
    for register in [true, false] {
        let log_in = |user: &str| {
            let id = format!("{user}-{register}");
            let login = json!({ "user": user, "password": PASSWORD, "register": register, "request_id": id });
            Jar::default().ask(&gateway, "POST", &login)
        };
        let answers: Vec<_> = std::thread::scope(|scope| {
            let asking: Vec<_> = people.iter().map(|user| scope.spawn(|| log_in(user))).collect();
            asking.into_iter().map(|it| it.join().expect("it is answered")).collect()
        });
        // On a busy machine, hashing may miss the request's deadline. Repeats go one by one, since each counts towards the limit.
        for (user, mut answer) in people.iter().zip(answers) {
            if answer.status == 503 {
                answer = until("the login is answered", PATIENCE, || {
                    Some(log_in(user)).filter(|it| it.status != 503)
                });
            }
            assert_eq!(answer.status, 200, "{user}: {}", answer.body);
        }
    }
}

#[test]
fn behind_two_proxies_each_client_has_its_own_limit_of_logins() {
    let (_cluster, gateway) = start(&["--behind-proxy", "--proxy-hops=2", "--logins-per-address=20"]);
    let is_limited = |forged: u32, client: u32| {
        let addresses =
            format!("x-forwarded-for: 192.0.2.{}, 198.51.100.{client}:4711, 10.0.0.1", forged % 200);
        ask(&gateway, "DELETE /session", &["host: chat.example", &addresses], &Value::Null).status == 429
    };
    assert!((0..1000).any(|forged| is_limited(forged, 0)));
    assert!(!(1..=40).any(|client| is_limited(0, client)));
}

#[test]
fn a_close_is_answered() {
    let (_cluster, gateway) = start(&[]);
    let mut page = gateway.open(&gateway.register("ana"), &Value::Null);
    page.event("caught_up");
    let mut stream = page.into_stream();
    stream.set_read_timeout(Some(PATIENCE)).expect("a socket has one");
    // Code 1000, masked with zeros.
    stream.write_all(b"\x88\x82\0\0\0\0\x03\xe8").expect("it reads");
    let mut received = Vec::new();
    stream.read_to_end(&mut received).expect("it closes the connection");
    assert!(received.ends_with(b"\x88\x02\x03\xe8"), "{received:?}");
}

#[test]
#[cfg(all(target_os = "linux", target_env = "gnu"))]
fn a_gateway_listens_on_a_kernel_without_ipv6() {
    const NO_IPV6: &str = "#include <errno.h>\n#include <sys/socket.h>\n#include <sys/syscall.h>\n#include <unistd.h>\n\
        int socket(int family, int type, int protocol) {\n\
          if (family == AF_INET6) { errno = EAFNOSUPPORT; return -1; }\n\
          return syscall(SYS_socket, family, type, protocol);\n\
        }\n";
    let folder = tempfile::tempdir().expect("there is room");
    let [source, library, log] = ["no-ipv6.c", "no-ipv6.so", "log"].map(|name| folder.path().join(name));
    std::fs::write(&source, NO_IPV6).expect("the folder is ours");
    let cc = Command::new("cc").args(["-shared", "-fPIC", "-o"]).args([&library, &source]).status();
    assert!(cc.expect("building needs a C compiler").success());
    let mut gateway = mortal(&beside("gateway"))
        .args([
            "--listen=[::]:0",
            "--trust-everybody",
            "--broker=127.0.0.1:1",
            "--proxy=127.0.0.1:1",
            "--log-format=json",
        ])
        .env("LD_PRELOAD", library)
        .stdout(Stdio::null())
        .stderr(std::fs::File::create(&log).expect("the folder is ours"))
        .spawn()
        .expect("it starts");
    let port = until("it listens on IPv4", PATIENCE, || {
        let log = std::fs::read_to_string(&log).ok()?;
        assert!(gateway.try_wait().is_ok_and(|ended| ended.is_none()), "it has ended: {log}");
        log.split_once("\"0.0.0.0:")?.1.split_once('"')?.0.parse().ok()
    });
    assert_eq!(get(port, "/").map(|page| page.status), Some(200));
    gateway.kill().and_then(|()| gateway.wait()).expect("it is our child");
}
