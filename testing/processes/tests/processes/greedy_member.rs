//! One member writes as fast as the chat allows, with small disks and the memory of the chart's `small.yaml`.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::thread;

use papo_kit::cluster::{Cluster, Gateway, PATIENCE, Process, Shape, local};
use papo_kit::{PlainClient, Volume, metric, until};
use papo_protocol::operation::Footprint;
use papo_protocol::wire::request::Body;
use papo_protocol::wire::{Service, json};
use serde_json::{Value, json};

use crate::operators::operate;

const DISK: u64 = 16 << 20;
const CONNECTIONS: usize = 8;
/// The memory limits in MiB, by the beginning of a process's name.
const LIMITS: [(&str, u64); 4] = [("servidor", 160), ("broker", 128), ("proxy", 96), ("gateway", 128)];

/// The protocol's writes that add something, with keys that suit them all. Many are refused, which costs an entry too.
fn each_kind(round: u64, target: u64) -> impl Iterator<Item = (&'static str, Value)> {
    let services = Service::all().filter(|service| service.is_write() && service.is_for_people());
    services.filter_map(move |service| {
        let name = format!("{}-{round}", service.as_str().replace('_', "-"));
        let mut keys = json!({
            "session": "s", "user": "eva", "channel": format!("lixo-{round}"), "users": ["ana", "bia"],
            "name": name, "title": name, "handle": name, "display_name": name, "subject": name, "text": name,
        });
        let fixed = json!({
            "target": target, "file": target, "interaction": target, "bot": "bot-0", "message": "oi", "keywords": ["oi"],
            "emoji": "👍", "level": "all", "size": 1, "at": "2100-01-04T09:00:00Z", "email": "eva@example.org",
            "time_zone": "UTC", "days": [1], "start": "09:00", "end": "18:00", "action_id": "ok", "writer": 1,
        });
        keys.as_object_mut()?.extend(fixed.as_object()?.clone());
        let Body::Write(operation) = json::request(service, keys.as_object()?).ok()?.body else { return None };
        (operation.footprint() != Footprint::Rescue).then_some((service.as_str(), keys))
    })
}

/// The writes of one round. `target` is a message in the channel `lixo`.
fn writes(round: u64, target: u64) -> impl Iterator<Item = (&'static str, Value)> {
    let (long, channel) = ("x".repeat(8000), format!("lixo-{round}"));
    let aimed = [
        ("channel", json!({"channel": channel})),
        ("invite", json!({"channel": channel, "user": "bia"})),
        ("publish", json!({"channel": "lixo", "message": long})),
        ("publish", json!({"channel": "geral", "message": long})),
        ("publish", json!({"channel": "lixo", "message": "@bia", "reply_to": target})),
        ("publish", json!({"channel": "nenhum", "message": long})),
        ("message", json!({"dst": "bia", "message": long})),
        ("edit", json!({"target": target, "message": format!("{round} {long}")})),
        ("react", json!({"target": target, "emoji": "👍", "remove": round % 2 == 1})),
        ("schedule", json!({"channel": "lixo", "message": long, "at": "2000-01-01T00:00:00Z"})),
    ];
    aimed.into_iter().chain(each_kind(round, target))
}

/// Writes until a whole round has added nothing, and returns the reasons of that round.
fn flood(port: u16, session: &str, target: u64, rounds: &AtomicU64) -> BTreeSet<String> {
    let mut eva = PlainClient::new(port);
    loop {
        let mut reasons = BTreeSet::new();
        for (service, mut data) in writes(rounds.fetch_add(1, Relaxed), target) {
            data["session"] = session.into();
            let reply = eva.settle(service, &data);
            assert_ne!(reply.reason(), "bad_request", "{service}: {}", reply.description());
            // Taking something back always works.
            if data["remove"] != true {
                reasons.insert(reply.reason().to_owned());
            }
        }
        if !reasons.contains("") && !reasons.contains("rate_limited") {
            return reasons;
        }
    }
}

/// Asserts that a process still runs, and has never passed its limit. The pages of its program do not count, because the kernel drops them.
fn assert_within_limit(process: &mut Process) {
    assert_eq!(process.ended(), None, "{}", process.log_tail(20));
    let Some((_, limit)) = LIMITS.iter().find(|(kind, _)| process.name().starts_with(kind)) else { return };
    let status = std::fs::read_to_string(format!("/proc/{}/status", process.pid().expect("it runs")));
    let status = status.expect("Linux tells of it");
    let kibibytes = |key| -> u64 {
        let value = status.lines().find_map(|line| line.strip_prefix(key)?.trim().strip_suffix(" kB"));
        value.and_then(|value| value.parse().ok()).expect("it is listed")
    };
    let peak = kibibytes("VmHWM:").saturating_sub(kibibytes("RssFile:")) >> 10;
    assert!(peak < *limit, "{} has taken {peak} MiB", process.name());
}

fn free_bytes(cluster: &Cluster, servidor: &str) -> f64 {
    metric(cluster.http_port(servidor), "papo_servidor_disk_free_bytes").expect("its pages answer")
}

#[test]
fn only_that_member_is_refused_and_an_administrator_undoes_it() {
    let shape = Shape { brokers: 1, proxies: 1, ..Shape::default() };
    let mut cluster = Cluster::lay_out(shape, &std::env::temp_dir(), &|_, _, port| local(port));
    let mut disks = Vec::new();
    for servidor in cluster.servidores() {
        std::fs::create_dir_all(cluster.data(&servidor)).expect("there is room");
        disks.push(Volume::over(&cluster.data(&servidor), DISK).expect("file systems can be mounted"));
        cluster.process(&servidor).add_arguments(&["--memory-limit=160MiB".to_owned()]);
    }
    cluster.start_all();
    cluster.wait_until_whole();
    let mut gateway = Gateway::start(&cluster, "gateway", &["--memory-limit=128MiB"]);
    let [ana, bia, eva] = ["ana", "bia", "eva"].map(|user| gateway.session(user));
    operate(&cluster, &["role", "ana", "admin"]).expect("an operator may");
    gateway.call(&bia, "channel", &json!({"channel": "geral"})).ok();
    gateway.call(&eva, "channel", &json!({"channel": "lixo"})).ok();
    let first = gateway.call(&eva, "publish", &json!({"channel": "lixo", "message": "oi"})).ok();
    let target = first["index"].as_u64().expect("a write has one");
    let talk = || {
        let hello = json!({"channel": "geral", "message": "bom dia"});
        let sent = until("others are not held up for long", PATIENCE, || {
            Some(gateway.call(&bia, "publish", &hello)).filter(|answer| answer.status != 429)
        });
        let index = sent.ok()["index"].as_u64().expect("a write has one");
        let page =
            gateway.call(&bia, "messages", &json!({"channel": "geral", "before": index + 1, "limit": 1}));
        assert_eq!(page.ok()["messages"][0]["message"], "bom dia");
    };

    let kinds = each_kind(0, target).count();
    assert!(kinds >= 60, "the keys suit only {kinds} kinds of write");
    let (port, rounds) = (cluster.port("broker-1"), AtomicU64::new(0));
    thread::scope(|scope| {
        let floods = [(); CONNECTIONS].map(|()| scope.spawn(|| flood(port, &eva, target, &rounds)));
        // Once for each round, so that a slow machine does not make her a flood too.
        let mut heard = 0;
        while !floods.iter().all(thread::ScopedJoinHandle::is_finished) {
            until("the flood goes on or ends", PATIENCE, || {
                (rounds.load(Relaxed) > heard || floods.iter().all(|it| it.is_finished())).then_some(())
            });
            heard = rounds.load(Relaxed);
            talk();
        }
        for flood in floods {
            let reasons = flood.join().expect("it ends well");
            assert!(
                reasons.iter().any(|it| it.ends_with("_quota")) && !reasons.contains("disk_full"),
                "{reasons:?}"
            );
        }
    });
    talk();
    gateway.session("caio");

    let heaviest = || gateway.call(&ana, "storage", &json!({})).ok()["heaviest"].take();
    assert_eq!(heaviest()[0]["user"], "eva");
    let before: Vec<_> = cluster.servidores().into_iter().map(|it| (free_bytes(&cluster, &it), it)).collect();
    for service in ["deactivate", "delete_messages", "delete_creations"] {
        gateway.call(&ana, service, &json!({"user": "eva"})).ok();
    }
    until("only the channel of the others is left", PATIENCE, || {
        (gateway.call(&ana, "channels", &json!({})).ok()["channels"] == json!(["geral"])).then_some(())
    });
    for (free, servidor) in before {
        until("the room is back", PATIENCE, || {
            (free_bytes(&cluster, &servidor) > free + f64::from(1 << 20)).then_some(())
        });
    }
    talk();
    cluster.processes().for_each(assert_within_limit);
    assert_within_limit(gateway.process());
}
