//! The service `cluster` tells administrators what `papo status --check` tells operators.

use papo_kit::cluster::{Cluster, Gateway, PATIENCE, Shape, beside, mortal};
use papo_kit::until;
use serde_json::{Value, json};

use crate::api::small_cluster;
use crate::archives::Archive;
use crate::operators::{at, operate};

/// Returns the JSON of `papo status --check`, and whether the check has passed.
fn check(cluster: &Cluster) -> (Value, bool) {
    let mut command = mortal(&beside("papo"));
    command.args(["status", "--check", "--json", "--timeout=500ms"]);
    command.arg(format!("--keys={}", cluster.reach().keys.display()));
    command.arg(format!("--broker={}", cluster.reach().brokers[0]));
    command.args(cluster.servidores().iter().map(|name| at(cluster, "servidor", name)));
    let output = command.output().expect("it is built");
    (serde_json::from_slice(&output.stdout).expect("it is JSON"), output.status.success())
}

/// Returns these keys of each item of a list.
fn columns(list: &Value, keys: &[&str]) -> Vec<Vec<Value>> {
    let items = list.as_array().expect("a list");
    items.iter().map(|item| keys.iter().map(|key| item[key].clone()).collect()).collect()
}

/// Waits until the service and the command both find exactly these kinds of problems, and say the same. Returns the service's answer.
#[track_caller]
fn agreed(cluster: &Cluster, gateway: &Gateway, bearer: &str, kinds: &[&str]) -> Value {
    let kinds: Vec<_> = kinds.iter().map(|kind| vec![json!(kind)]).collect();
    let facts = |of: &Value| {
        let servidores = columns(&of["servidores"], &["name", "answered", "role", "applied"]);
        (servidores, columns(&of["needs_operator"], &["kind", "servidor", "text"]))
    };
    until("the service and the command agree", PATIENCE, || {
        let answer = gateway.call(bearer, "cluster", &json!({}));
        if answer.status != 200 || columns(&answer.body["needs_operator"], &["kind"]) != kinds {
            return None;
        }
        let (status, has_passed) = check(cluster);
        (facts(&status) == facts(&answer.body) && has_passed == kinds.is_empty()).then_some(answer.body)
    })
}

fn administrator(cluster: &Cluster, gateway: &Gateway) -> String {
    let session = gateway.session("ana");
    operate(cluster, &["role", "ana", "admin"]).expect("an operator may");
    until("the gateway knows the role", PATIENCE, || {
        (gateway.call(&session, "cluster", &json!({})).status == 200).then_some(())
    });
    session
}

#[test]
fn administrators_see_a_failover_and_a_lost_majority_as_operators_do() {
    let shape = Shape { brokers: 1, proxies: 1, ..Shape::default() };
    let mut cluster = Cluster::start_as(shape, &std::env::temp_dir());
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let bia = gateway.session("bia");
    let ana = administrator(&cluster, &gateway);
    assert_eq!(gateway.call(&bia, "cluster", &json!({})).refusal(), (403, "denied"));
    assert_eq!(gateway.call("none", "cluster", &json!({})).status, 401);
    assert_eq!(agreed(&cluster, &gateway, &ana, &[])["archives"], json!([]));

    let first = cluster.coordinator();
    cluster.process(&first).kill9();
    let report = agreed(&cluster, &gateway, &ana, &["missing"]);
    assert_eq!(report["needs_operator"][0]["servidor"], first);
    let elections = columns(&report["elections"], &["coordinator", "failover"]);
    assert_eq!(elections[0], [report["coordinator"].clone(), json!(true)]);
    assert!(elections[1..].iter().any(|earlier| earlier[0] == first), "{elections:?}");

    let mut others = cluster.servidores().into_iter().filter(|name| *name != first);
    let (survivor, second) =
        (others.next().expect("there are three"), others.next().expect("there are three"));
    cluster.process(&second).kill9();
    let without_majority = ["no_coordinator", "missing", "missing"];
    let report = agreed(&cluster, &gateway, &ana, &without_majority);
    assert_eq!(report["coordinator"], "");
    assert_eq!(gateway.call(&bia, "cluster", &json!({})).refusal(), (403, "denied"));

    // After a restart it serves nothing at all, and cannot know whether Ana is still an administrator.
    cluster.process(&survivor).kill9();
    cluster.process(&survivor).start();
    assert_eq!(agreed(&cluster, &gateway, &ana, &without_majority).get("archives"), None);
}

#[test]
fn a_failing_archive_is_shown_on_the_socket_and_asking_writes_nothing() {
    let mut cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let cookie = gateway.register("ana");
    let ana = administrator(&cluster, &gateway);
    let mut page = gateway.open(&cookie, &Value::Null);
    let mut ask = || {
        page.say(&json!({ "service": "cluster" }));
        page.event("cluster")
    };
    let first = ask();
    let uptime = |report: &Value| report["servidores"][0]["uptime_ms"].clone();
    let later =
        until("there is a new survey", PATIENCE, || Some(ask()).filter(|it| uptime(it) != uptime(&first)));
    assert_eq!(later["index"], first["index"]);

    let mut archive = Archive::start(&cluster, None);
    until("the log has the place", PATIENCE, || {
        archive.papo(&["archives", "--json"]).contains(r#""remembered": true"#).then_some(())
    });
    archive.process.kill9();
    cluster.process("servidor-1").kill9();
    cluster.process("servidor-1").start();
    agreed(&cluster, &gateway, &ana, &["archive"]);
    let report = ask();
    assert_eq!(report["archives"][0]["flaw"], "unheard");
    assert_eq!(report["needs_operator"][0]["place"], report["archives"][0]["place"]);
}

#[test]
fn a_frozen_proxy_or_broker_is_the_only_problem_and_a_stopped_gateway_is_none() {
    let mut cluster = small_cluster();
    let mut gateway = Gateway::start(&cluster, "gateway", &[]);
    let ana = administrator(&cluster, &gateway);
    cluster.process("proxy-1").stop();
    agreed(&cluster, &gateway, &ana, &["no_proxy"]);
    cluster.process("proxy-1").cont();
    assert_eq!(agreed(&cluster, &gateway, &ana, &[])["notes"][0]["kind"], "unprotected");

    gateway.process().terminate();
    until("the gateway has left without an alarm", PATIENCE, || {
        let (status, has_passed) = check(&cluster);
        (has_passed && status["gateways"] == json!([])).then_some(())
    });

    cluster.process("broker-1").stop();
    until("the broker is missed", PATIENCE, || {
        let (status, has_passed) = check(&cluster);
        (!has_passed && columns(&status["needs_operator"], &["kind"]) == [["no_broker"]]).then_some(())
    });
    cluster.process("broker-1").cont();
}
