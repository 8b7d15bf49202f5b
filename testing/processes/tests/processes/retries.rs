use std::thread;
use std::time::Duration;

use papo_kit::cluster::Cluster;
use papo_kit::{PlainClient, PlainReply, until};
use papo_protocol::Operation;
use serde_json::{Value, json};

const LIMIT: Duration = Duration::from_secs(30);

#[test]
fn a_request_sent_three_times_through_two_brokers_takes_effect_once() {
    let mut cluster = Cluster::start();
    prepare(&cluster);
    let ports = ["broker-1", "broker-2"].map(|broker| cluster.port(broker));
    for n in 0..40 {
        let data = json!({
            "user": "ana", "channel": "geral", "message": format!("mensagem {n}"), "request_id": format!("twice-{n}"),
        });
        let mut answers = thread::scope(|scope| {
            let asking: Vec<_> = ports.iter().map(|port| scope.spawn(|| publish(*port, &data))).collect();
            asking.into_iter().map(|thread| thread.join().expect("it asks")).collect::<Vec<_>>()
        });
        // The same request again, after it was answered.
        answers.push(publish(ports[n % ports.len()], &data));
        for answer in &answers {
            assert!(answer.is_ok(), "{answer:?}");
            assert_eq!(answer.data["message"], "Mensagem publicada.");
        }
    }
    assert_said_once(&cluster, 40);
    cluster.wait_until_whole();
}

#[test]
fn a_retry_after_the_death_of_the_coordinator_gets_the_first_answer() {
    let mut cluster = Cluster::start();
    prepare(&cluster);
    let data = json!({"user": "ana", "channel": "geral", "message": "mensagem 0", "request_id": "twice-0"});
    let first = publish(cluster.port("broker-1"), &data);
    assert!(first.is_ok(), "{first:?}");
    let coordinator = cluster.coordinator();
    cluster.process(&coordinator).kill9();
    let again = until("the retry is answered", LIMIT, || {
        ask(cluster.port("broker-2"), "publish", &data).filter(PlainReply::is_ok)
    });
    assert_eq!(again.data["message"], first.data["message"]);
    cluster.process(&coordinator).start();
    cluster.wait_until_whole();
    assert_said_once(&cluster, 1);
}

#[test]
fn a_request_id_reused_for_another_request_is_refused() {
    let cluster = Cluster::start();
    prepare(&cluster);
    let data = json!({"user": "ana", "channel": "geral", "message": "mensagem 0", "request_id": "twice-0"});
    assert!(publish(cluster.port("broker-1"), &data).is_ok());
    let other = json!({"user": "ana", "channel": "geral", "message": "outra", "request_id": "twice-0"});
    let answer = publish(cluster.port("broker-2"), &other);
    assert_eq!(answer.reason(), "id_reused", "{answer:?}");
    assert_said_once(&cluster, 1);
}

fn prepare(cluster: &Cluster) {
    for (service, data) in [("login", json!({"user": "ana"})), ("channel", json!({"channel": "geral"}))] {
        let answer = ask(cluster.port("broker-1"), service, &data);
        assert!(answer.as_ref().is_some_and(PlainReply::is_ok), "{service}: {answer:?}");
    }
}

fn publish(port: u16, data: &Value) -> PlainReply {
    ask(port, "publish", data).expect("a client always gets an answer")
}

fn ask(port: u16, service: &str, data: &Value) -> Option<PlainReply> {
    PlainClient::new(port).ask(service, data, LIMIT)
}

/// Checks that every servidor has each of `mensagem 0`, `mensagem 1`, ... once, and no other message.
fn assert_said_once(cluster: &Cluster, count: usize) {
    let read = cluster.read_back();
    assert!(read.missing.is_empty(), "{:?}", read.missing);
    let expected: Vec<String> = (0..count).map(|n| format!("mensagem {n}")).collect();
    for history in read.histories {
        let said: Vec<String> =
            history.records.iter().filter_map(|record| message(&record.act.operation)).collect();
        assert_eq!(said, expected, "at {}", history.servidor);
    }
}

fn message(operation: &Operation) -> Option<String> {
    operation.text()?.as_str().map(str::to_owned)
}
