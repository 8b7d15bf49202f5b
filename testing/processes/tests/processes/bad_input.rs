//! Malformed input at every port. The sender gets a clear error, and nothing else changes.

use std::io::Write;
use std::net::TcpStream;
use std::time::{Duration, Instant};

use papo_kit::cluster::{Cluster, REFERENCIA};
use papo_kit::{PlainClient, PlainReply, get, send_garbage, until};
use papo_processes::{Load, ask};
use serde_json::{Value, json};

const LIMIT: Duration = Duration::from_secs(30);

fn refused(asker: &mut PlainClient, service: &str, data: &Value) {
    let answer = ask(asker, service, data);
    assert_eq!(answer.data["status"], "erro", "{service} {data} was answered {answer:?}");
    assert!(!answer.description().is_empty(), "{service} {data} is refused without saying why");
    assert_eq!(answer.data["message"], answer.data["description"], "old clients read either");
}

#[test]
fn bad_requests_are_refused_clearly_and_change_nothing() {
    let mut cluster = Cluster::start();
    let mut asker = PlainClient::new(cluster.port("broker-1"));
    assert!(ask(&mut asker, "login", &json!({"user": "José"})).is_ok());
    assert!(ask(&mut asker, "channel", &json!({"channel": "geral"})).is_ok());
    let names = |answer: &PlainReply, key: &str| answer.data[key].as_array().map(Vec::len);
    let before = ask(&mut asker, "users", &json!({}));

    let decomposed = "Jose\u{301}";
    let long = "n".repeat(10_000);
    for user in [
        "",
        " ",
        "a\u{7}b",
        "a\nb",
        &long,
        "user:ana",
        "tip:",
        "a:b",
        "José",
        decomposed,
        "JOSÉ",
        "ＪＯＳÉ",
        " ana",
        "a\u{200b}na\u{202e}",
    ] {
        refused(&mut asker, "login", &json!({"user": user}));
        if !user.to_lowercase().contains("jos") && !user.contains('Ｊ') {
            refused(&mut asker, "channel", &json!({"channel": user}));
        }
    }
    for channel in ["GERAL", "servers", "Replication"] {
        refused(&mut asker, "channel", &json!({"channel": channel}));
    }
    for data in
        [json!({}), json!({"user": 7}), json!({"user": ["a"]}), json!({"user": null}), json!([]), json!("x")]
    {
        refused(&mut asker, "login", &data);
    }
    refused(&mut asker, "publish", &json!({"user": "José", "channel": "nada", "message": "oi"}));
    refused(
        &mut asker,
        "publish",
        &json!({"user": "José", "channel": "geral", "message": "x".repeat(9_000)}),
    );
    refused(&mut asker, "publish", &json!({"user": "José", "channel": "geral", "message": ""}));
    refused(
        &mut asker,
        "publish",
        &json!({"user": "José", "channel": "geral", "message": "oi", "request_id": ""}),
    );
    refused(&mut asker, "message", &json!({"src": "José", "dst": "ninguém", "message": "oi"}));
    refused(&mut asker, "sync", &json!({"user": "José", "since": 0}));
    refused(&mut asker, "history", &json!({"user": "José", "with": "José", "session": "v1.2.00"}));
    refused(&mut asker, "users", &json!({"seen": 1_u64 << 60}));
    let unknown = ask(&mut asker, "dança", &json!({}));
    assert_eq!((unknown.service.as_str(), unknown.description()), ("erro", "Serviço não encontrado"));

    let after = ask(&mut asker, "users", &json!({}));
    assert_eq!(names(&before, "users"), names(&after, "users"), "no user was created");
    assert_eq!(names(&ask(&mut asker, "channels", &json!({})), "channels"), Some(1));
    cluster.assert_alike();
}

#[test]
fn invalid_hints_are_ignored_and_do_not_affect_clocks() {
    let mut cluster = Cluster::start();
    let mut asker = PlainClient::new(cluster.port("broker-1"));
    assert!(ask(&mut asker, "channel", &json!({"channel": "geral"})).is_ok());
    let say = |asker: &mut PlainClient, clock: Value, timestamp: &str| {
        let data = json!({
            "user": "ana", "channel": "geral", "message": "oi", "clock": clock, "timestamp": timestamp
        });
        let answer = ask(asker, "publish", &data);
        assert!(answer.is_ok(), "{answer:?}");
        answer.data["clock"].as_u64().expect("every reply has a clock")
    };
    let honest = say(&mut asker, json!(0), "2025-11-03T21:14:07.123456");
    for clock in
        [json!(1_u64 << 63), json!((1_u64 << 53) - 1), json!(-5), json!(1e300), json!("tarde"), json!(null)]
    {
        say(&mut asker, clock, "9999-12-31T23:59:59Z");
    }
    let later = say(&mut asker, json!(honest), "ontem");
    assert!(later < honest + (1 << 20), "the clock was poisoned: {honest} became {later}");
    cluster.assert_alike();
}

#[test]
fn invalid_frames_get_an_error_and_later_requests_are_answered() {
    let cluster = Cluster::start();
    let mut asker = PlainClient::new(cluster.port("broker-1"));
    let bomb: Vec<u8> = [vec![0x91; 60_000], vec![0xc0]].concat();
    let claims_much = [0xdf, 0xff, 0xff, 0xff, 0xff, 0xa1, b'a'].to_vec();
    for request in [
        vec![],
        vec![0xc1],
        b"GET / HTTP/1.1".to_vec(),
        vec![0xff; 1000],
        bomb,
        claims_much,
        vec![0; 100_000],
    ] {
        let answer = asker.ask_raw(&request, LIMIT);
        let answer = answer.unwrap_or_else(|| panic!("{} bytes of garbage hang the client", request.len()));
        assert_eq!(answer.data["status"], "erro", "{answer:?}");
        assert!(!answer.description().is_empty());
    }
    assert!(ask(&mut asker, "users", &json!({})).data["users"].is_array());
}

/// Returns the value of a metric with these labels, as written on the page, or 0 if it is not there.
fn counted(cluster: &Cluster, process: &str, metric: &str) -> u64 {
    let page = get(cluster.http_port(process), "/metrics").expect("its pages answer");
    let value = page.body.lines().find_map(|line| line.strip_prefix(metric)?.trim().parse().ok());
    value.unwrap_or(0)
}

/// Returns the `count` field of a log line.
fn count_in(line: &str) -> Option<u64> {
    line.split_once("count=")?.1.split_whitespace().next()?.parse().ok()
}

#[test]
fn bad_requests_are_counted_and_logged_with_a_rate_limit() {
    const FLOOD: u64 = 300;
    let cluster = Cluster::start();
    let mut asker = cluster.plain_client("servidor-1");
    let metric = "papo_servidor_bad_requests_total{reason=\"not_msgpack\"}";
    let before = counted(&cluster, "servidor-1", metric);
    let began = Instant::now();
    for _ in 0..FLOOD {
        let answer = asker.ask_raw(b"GET / HTTP/1.1", LIMIT).expect("it is answered");
        assert_eq!(answer.data["status"], "erro");
    }
    assert_eq!(counted(&cluster, "servidor-1", metric) - before, FLOOD);
    let log = cluster.log_tail("servidor-1", 10_000);
    let took = began.elapsed();
    let lines = log.lines().filter(|line| line.contains("bad requests")).count() as u64;
    assert!(lines >= 1, "the log says nothing of it:\n{log}");
    assert!(lines <= took.as_secs() + 1, "{lines} lines in {took:?}");
    assert!(log.contains("not_msgpack"), "it does not say what is wrong:\n{log}");
    until("the log has counted all of them", LIMIT, || {
        let log = cluster.log_tail("servidor-1", 10_000);
        let bad = log.lines().filter(|line| line.contains("bad requests"));
        let told: u64 = bad.filter_map(count_in).sum();
        (told == FLOOD).then_some(())
    });

    // A servidor that received the request through a broker counts it and logs it, even if it is the one that was flooded.
    let mut through_broker = PlainClient::new(cluster.port("broker-1"));
    refused(&mut through_broker, "login", &json!({"user": 7}));
    until("a servidor has counted and logged it", LIMIT, || {
        let told = cluster.servidores().into_iter().any(|name| {
            counted(&cluster, &name, "papo_servidor_bad_requests_total{reason=\"wrong_type\"}") > 0
                && cluster.log_tail(&name, 10_000).contains("wrong_type")
        });
        told.then_some(())
    });
}

#[test]
fn a_request_of_several_frames_is_refused_at_every_port_that_answers() {
    let cluster = Cluster::start();
    for name in ["broker-1", "servidor-1", REFERENCIA] {
        let answer =
            cluster.plain_client(name).ask_in_frames(vec![b"\x80".to_vec(), b"\x80".to_vec()], LIMIT);
        let answer = answer.unwrap_or_else(|| panic!("{name} does not answer a request of two frames"));
        assert_eq!(answer.data["status"], "erro", "{answer:?}");
        assert!(answer.description().contains("quadro"), "{answer:?}");
    }
    let metric = "papo_servidor_bad_requests_total{reason=\"frames\"}";
    assert_eq!(counted(&cluster, "servidor-1", metric), 1);
}

#[test]
fn overlong_requests_are_refused_without_affecting_others() {
    let mut cluster = Cluster::start();
    let names = ["broker-1", "servidor-1", REFERENCIA];
    for name in names {
        let mut asker = cluster.plain_client(name);
        for bytes in [70_000, 1_500_000, 4_000_000] {
            let answer = asker.ask_raw(&vec![0xc0; bytes], LIMIT);
            let answer = answer.unwrap_or_else(|| panic!("{name}: no answer to {bytes} bytes"));
            assert_eq!(answer.data["status"], "erro", "{answer:?}");
            assert!(!answer.description().is_empty(), "{answer:?}");
        }
    }
    let metric = "papo_broker_requests_total{outcome=\"too_large\"}";
    until("the broker has counted them", LIMIT, || {
        (counted(&cluster, "broker-1", metric) >= 3).then_some(())
    });

    // If a request is even longer, the connection is closed without an answer, and no other connection is affected.
    for name in names {
        send_garbage(cluster.port(name), zmq::DEALER, &[vec![vec![], vec![0xc0; 20 << 20]]]);
    }
    assert!(ask(&mut cluster.plain_client(names[0]), "users", &json!({})).data["users"].is_array());
    assert!(ask(&mut cluster.plain_client(names[1]), "status", &json!({})).data["role"].is_string());
    assert!(ask(&mut cluster.plain_client(names[2]), "list", &json!({})).data["list"].is_array());
    cluster.assert_alike();
}

#[test]
fn garbage_on_any_port_does_no_harm() {
    let mut cluster = Cluster::start();
    let load = Load::start(&cluster);
    load.wait_for_more(30);
    let messages: Vec<Vec<Vec<u8>>> = vec![
        vec![vec![]],
        vec![vec![1]],
        vec![vec![1, 1], vec![]],
        vec![vec![0; 70]; 7],
        vec![vec![], vec![0xc1]],
        vec![vec![1, 1, 0, 0, 0, 0, 0, 0, 0, 0], vec![0x82, 0xff]],
        vec![b"replication".to_vec(), vec![1, 0x93], vec![0x81]],
        vec![b"geral".to_vec(), vec![0x80], vec![1, 1, 255, 255, 255, 255, 255, 255, 255, 255]],
        vec![vec![7; 200_000]],
    ];
    for (_, port) in cluster.zeromq_ports() {
        for kind in [zmq::DEALER, zmq::REQ, zmq::PUB, zmq::ROUTER] {
            send_garbage(port, kind, &messages);
        }
        for bytes in
            [&b"GET / HTTP/1.1\r\n\r\n"[..], &[0xff; 300], &[0xff, 0, 0, 0, 0, 0, 0, 0, 1, 0x7f, 3, 0]]
        {
            if let Ok(mut stream) = TcpStream::connect(("127.0.0.1", port)) {
                // The port may close the connection early.
                let _ = stream.write_all(bytes);
            }
        }
    }
    load.wait_for_more(60);
    cluster.wait_until_whole();
    let ledger = load.finish();
    cluster.assert_kept(&[ledger]);
}
