//! Web Push, against a push service on this machine that decrypts with an independent library.
//!
//! A browser gets its pushes in the order of the log. So a push that has come shows that earlier messages will get none.

mod reminders;
pub(crate) mod service;

use std::process::Command;

use papo_kit::cluster::{Cluster, PATIENCE, Shape, beside, local};
use papo_kit::{get, until};
use serde_json::{Value, json};

use self::service::{PAGE, PushService};
use crate::archives::Archive;
use crate::conversations::{Device, team, wait_until_erased};

pub(crate) fn start(service: &PushService, servidores: u8, flags: &[&str]) -> Cluster {
    let shape = Shape { servidores, ..Shape::default() };
    let mut cluster = Cluster::lay_out(shape, &std::env::temp_dir(), &|_, _, port| local(port));
    let allow = format!("--push-allow={}", service.address());
    let flags: Vec<String> = flags.iter().copied().map(str::to_owned).chain([allow]).collect();
    for servidor in cluster.servidores() {
        cluster.process(&servidor).add_arguments(&flags);
    }
    cluster.start_all();
    cluster.wait_until_whole();
    cluster
}

fn tell(author: &mut Device, dst: &str, text: &str) -> Value {
    author.must("message", json!({"dst": dst, "message": text}))["index"].take()
}

fn count(cluster: &Cluster, outcome: &str) -> u64 {
    let name = format!("papo_servidor_pushes_total{{outcome=\"{outcome}\"}} ");
    let of = |servidor: &String| {
        let page = get(cluster.http_port(servidor), "/metrics")?.body;
        page.lines().find_map(|line| line.strip_prefix(&name)?.parse::<u64>().ok())
    };
    cluster.servidores().iter().filter_map(of).sum()
}

#[test]
fn a_push_is_encrypted_and_signed_and_a_successor_sends_what_a_killed_coordinator_has_not() {
    let mut service = PushService::start();
    let mut cluster = start(&service, 3, &["--push-delay=3s"]);
    let [mut ana, mut bia] = team(&cluster);
    bia.must("subscribe", service.subscription("/bia"));
    let key = bia.must("push", json!({}))["key"].take();
    ana.must("profile", json!({"display_name": "Ana Lima"}));
    let index = ana.say("obras", "**veja**, @bia :tada:");

    let push = service.wait_for("/bia", "veja, @bia 🎉", 1);
    let notification = json!({
        "title": "Ana Lima · #obras", "body": "veja, @bia 🎉", "navigate": format!("{PAGE}#/c/obras"), "tag": "#/c/obras",
        "lang": "en", "data": {"route": "#/c/obras", "index": index, "user": "bia"},
    });
    assert_eq!(push["payload"], json!({"web_push": 8030, "mutable": true, "notification": notification}));
    assert_eq!((&push["key"], &push["claims"]["sub"]), (&key, &json!("https://chat.example.com")));
    assert_eq!((&push["headers"]["ttl"], &push["headers"]["urgency"]), (&json!("86400"), &json!("high")));
    assert_eq!(push["headers"]["topic"].as_str().map(str::len), Some(32));

    let coordinator = cluster.coordinator();
    tell(&mut ana, "bia", "antes da queda");
    cluster.process(&coordinator).kill9();
    let taken_over = service.wait_for("/bia", "antes da queda", 1);
    assert_eq!(taken_over["key"], key);
    assert_ne!(taken_over["headers"]["topic"], push["headers"]["topic"]);

    cluster.process(&coordinator).start();
    cluster.wait_until_whole();
    tell(&mut ana, "bia", "depois da volta");
    service.wait_for("/bia", "depois da volta", 1);
}

#[test]
fn what_is_read_deleted_muted_or_paused_is_not_pushed() {
    let mut service = PushService::start();
    let cluster = start(&service, 1, &["--push-delay=8s", "--push-contact=mailto:ops@example.com"]);
    let [mut ana, mut bia] = team(&cluster);
    let [mut caio, mut dora, mut eva] = ["caio", "dora", "eva"].map(|user| Device::new(&cluster, user));
    bia.must("subscribe", service.subscription("/bia"));
    eva.must("subscribe", service.subscription("/eva"));
    eva.must("pause", json!({}));
    bia.must("notify", json!({"with": "dora", "level": "none"}));
    bia.must("notify", json!({"channel": "obras", "level": "all"}));

    tell(&mut ana, "eva", "em pausa");
    tell(&mut dora, "bia", "silenciada");
    let read = tell(&mut ana, "bia", "lida");
    bia.must("read", json!({"with": "ana", "upto": read}));
    let deleted = tell(&mut caio, "bia", "apagada");
    caio.must("delete", json!({"target": deleted}));
    ana.say("obras", "sem menção");
    let push = service.wait_for("/bia", "sem menção", 1);
    assert_eq!(push["claims"]["sub"], "mailto:ops@example.com");
    assert_eq!((service.texts("/bia"), service.texts("/eva")), (vec!["sem menção"], vec![]));
}

#[test]
fn a_push_service_that_hangs_or_fails_delays_no_message_and_no_other_push() {
    let mut service = PushService::start();
    let cluster = start(&service, 1, &["--push-delay=0s"]);
    let [mut ana, mut bia] = team(&cluster);
    for path in ["/hang/secreto", "/503-once/secreto", "/307/secreto", "/bia"] {
        bia.must("subscribe", service.subscription(path));
    }
    tell(&mut ana, "bia", "primeira");
    service.wait_for("/hang/secreto", "primeira", 1);
    service.wait_for("/503-once/secreto", "primeira", 2);
    // A request that hangs ends only by its timeout, so a sender that waited would repeat it for each of these.
    for text in ["segunda", "terceira", "quarta"] {
        tell(&mut ana, "bia", text);
        service.wait_for("/bia", text, 1);
    }
    assert!(service.texts("/hang/secreto").len() < 3);
    service.wait_for("/307/secreto", "quarta", 1);
    assert_eq!(service.texts("/redirected"), [""; 0]);

    let log = until("the failures are logged and counted", PATIENCE, || {
        let log = cluster.log_tail("servidor-1", 1000);
        let has = |status| log.contains(&format!("{}: {status}", service.address()));
        (has(503) && has(307) && count(&cluster, "failed") >= 1 && count(&cluster, "sent") >= 5)
            .then_some(log)
    });
    assert!(!log.contains("secreto"), "{log}");
}

#[test]
fn google_gets_no_topic_microsoft_a_retry_and_apples_reason_is_logged() {
    let mut service = PushService::start();
    let cluster = start(&service, 1, &["--push-delay=0s"]);
    let [mut ana, mut bia] = team(&cluster);
    for path in ["/fcm/send/bia", "/406-once/bia", "/403/bia"] {
        bia.must("subscribe", service.subscription(path));
    }
    tell(&mut ana, "bia", "oi");
    assert_eq!(service.wait_for("/fcm/send/bia", "oi", 1)["headers"]["topic"], Value::Null);
    service.wait_for("/406-once/bia", "oi", 2);
    until("the reason is logged", PATIENCE, || {
        cluster.log_tail("servidor-1", 1000).contains("403 Forbidden (BadJwtToken)").then_some(())
    });
}

#[test]
fn https_goes_through_the_proxy_and_only_to_a_trusted_certificate() {
    let folder = tempfile::tempdir().expect("a directory");
    let mut service = PushService::start_with_tls(folder.path());
    let host = format!("localhost:{}", service.tls_port());
    let mut cluster = start(&service, 1, &["--push-delay=0s", &format!("--push-allow={host}")]);
    let restart_with = |cluster: &mut Cluster, variables: &[(&str, &str)]| {
        let servidor = cluster.process("servidor-1");
        servidor.terminate();
        for (name, value) in variables {
            servidor.set_variable(name, value);
        }
        servidor.start();
        cluster.wait_until_whole();
    };
    restart_with(
        &mut cluster,
        &[("HTTPS_PROXY", &format!("http://{}", service.address())), ("NO_PROXY", "localhost")],
    );
    let [mut ana, mut bia] = team(&cluster);
    let mut subscription = service.subscription("/bia");
    subscription["endpoint"] = format!("https://{host}/bia").into();
    bia.must("subscribe", subscription);
    tell(&mut ana, "bia", "recusada");
    until("the certificate is refused", PATIENCE, || {
        cluster.log_tail("servidor-1", 100).contains("invalid peer certificate").then_some(())
    });

    let certificate = folder.path().join("certificate.pem").display().to_string();
    for (no_proxy, is_tunnelled) in [("localhost", false), ("other.example", true)] {
        restart_with(&mut cluster, &[("SSL_CERT_FILE", &certificate), ("NO_PROXY", no_proxy)]);
        tell(&mut ana, "bia", no_proxy);
        assert_eq!(service.wait_for("/bia", no_proxy, 1)["tunnelled"], is_tunnelled);
    }
}

#[test]
fn a_subscription_ends_with_a_410_a_logout_or_a_new_password_and_is_erased() {
    let mut service = PushService::start();
    let cluster = start(&service, 3, &["--push-delay=0s"]);
    let [mut ana, mut bia] = team(&cluster);
    let [mut phone, mut tablet] = ["bia"; 2].map(|user| Device::new(&cluster, user));
    bia.must("subscribe", service.subscription("/410/expirada"));
    bia.must("subscribe", service.subscription("/404/perdida"));
    phone.must("subscribe", service.subscription("/telefone"));
    tablet.must("subscribe", service.subscription("/tablete"));
    tell(&mut ana, "bia", "um");
    for path in ["/410/expirada", "/404/perdida", "/telefone", "/tablete"] {
        service.wait_for(path, "um", 1);
    }
    wait_until_erased(&cluster, &["/410/expirada", "/404/perdida"]);

    phone.must("logout", json!({}));
    wait_until_erased(&cluster, &["/telefone"]);
    tell(&mut ana, "bia", "dois");
    service.wait_for("/tablete", "dois", 1);

    let changed = bia.must("password", json!({"password": "um bom segredo", "new": "um outro segredo"}));
    bia.login["session"] = changed["session"].clone();
    wait_until_erased(&cluster, &["/tablete"]);
    bia.must("subscribe", service.subscription("/nova"));
    tell(&mut ana, "bia", "três");
    service.wait_for("/nova", "três", 1);
    for (path, ended_before) in [("/410/expirada", "dois"), ("/telefone", "dois"), ("/tablete", "três")] {
        assert!(!service.texts(path).contains(&ended_before), "{path}");
    }
}

#[test]
fn a_subscription_works_after_a_restore_which_pushes_no_history() {
    let mut service = PushService::start();
    let backups = tempfile::tempdir().expect("a directory");
    let papo = |cluster: &Cluster, command: &str, path: &std::path::Path| {
        let keys = cluster.arguments("servidor-1").into_iter().filter(|flag| flag.starts_with("--keys="));
        let broker = format!("--broker=127.0.0.1:{}", cluster.port("broker-1"));
        let output = Command::new(beside("papo")).args([command, &broker]).args(keys).arg(path).output();
        assert!(output.as_ref().is_ok_and(|output| output.status.success()), "{output:?}");
    };
    let old = start(&service, 1, &["--push-delay=1h"]);
    let [mut ana, mut bia] = team(&old);
    bia.must("subscribe", service.subscription("/bia"));
    let key = bia.must("push", json!({}))["key"].take();
    ana.say("obras", "antiga, @bia");
    papo(&old, "backup", backups.path());
    drop(old);

    let new = start(&service, 1, &["--push-delay=0s"]);
    let backup = backups.path().read_dir().expect("a directory").next().expect("a backup").expect("a file");
    papo(&new, "import", &backup.path());
    tell(&mut Device::new(&new, "ana"), "bia", "nova");
    assert_eq!(service.wait_for("/bia", "nova", 1)["key"], key);
    assert_eq!(service.texts("/bia"), ["nova"]);
}

#[test]
fn a_bad_subscription_is_refused_and_so_is_any_while_push_is_off() {
    let (service, unlisted) = (PushService::start(), PushService::start());
    let mut cluster = start(&service, 1, &[]);
    let mut bia = Device::new(&cluster, "bia");
    let mut subscription = unlisted.subscription("/bia");
    assert_eq!(bia.tries("subscribe", subscription.clone()).reason(), "bad_endpoint");
    subscription["endpoint"] = format!("https://{}/bia", unlisted.address()).into();
    assert_eq!(bia.tries("subscribe", subscription).reason(), "bad_endpoint");
    let off_the_curve = format!("BA{}", "A".repeat(85));
    for (key, wrong) in [
        ("p256dh", &*off_the_curve),
        ("auth", "YQ"),
        ("page", "javascript:1"),
        ("page", "https://a.example/#b"),
    ] {
        let mut subscription = service.subscription("/bia");
        subscription[key] = wrong.into();
        let reply = bia.tries("subscribe", subscription);
        assert!(reply.reason() == "bad_request" && reply.description().contains(key), "{reply:?}");
    }
    assert!(bia.must("push", json!({}))["key"].is_string());

    cluster.process("servidor-1").terminate();
    cluster.process("servidor-1").add_arguments(&["--push=off".to_owned()]);
    cluster.process("servidor-1").start();
    cluster.wait_until_whole();
    assert_eq!(bia.tries("subscribe", service.subscription("/bia")).reason(), "bad_endpoint");
    assert_eq!(bia.must("push", json!({}))["key"], Value::Null);
}

#[test]
fn a_rehearsal_pushes_nothing_until_it_is_promoted() {
    let mut service = PushService::start();
    let mut cluster = start(&service, 1, &["--push-delay=0s"]);
    let [mut ana, mut bia] = team(&cluster);
    bia.must("subscribe", service.subscription("/bia"));
    let mut archive = Archive::start(&cluster, None);
    archive.catch_up(&mut cluster);
    archive.burn_and_restore(&mut cluster, &[]);
    ana.say("obras", "no ensaio, @bia");
    until("the push is withheld", PATIENCE, || {
        cluster.log_tail("servidor-1", 100).contains("sends no pushes").then_some(())
    });
    archive.papo(&["promote"]);
    tell(&mut ana, "bia", "de verdade");
    service.wait_for("/bia", "de verdade", 1);
    assert_eq!(service.texts("/bia"), ["de verdade"]);
}
