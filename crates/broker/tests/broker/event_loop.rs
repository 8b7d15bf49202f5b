//! Tests of the broker's event loop, with messages over ZeroMQ. `dispatcher.rs` tests its decisions.

use papo_broker::{Broker, BrokerMetrics, BrokerSettings};
use papo_protocol::Operation;
use papo_protocol::operation::SendToChannel;
use papo_protocol::wire::limits::REFUSED_BYTES;
use papo_protocol::wire::names;
use papo_protocol::wire::reply::{Failure, Reason, Reply};
use papo_protocol::wire::request::Request;
use papo_service::{Exit, Metrics};
use papo_transport::Kind;

use crate::cast::running::{Client, net, wait_until};
use crate::cast::{FakeServidor, RunningBroker, settings};

#[test]
fn a_request_is_answered_by_a_servidor() {
    let broker = RunningBroker::start(&settings(&[]));
    let _um = FakeServidor::start(broker.servidores, "um");
    let mut client = Client::connect(Kind::Request, broker.clients);
    for number in 0..100 {
        let payload = publish(&number.to_string());
        assert_eq!(client.ask(&payload), payload);
    }
}

#[test]
fn replies_keep_the_delimiters_of_the_client() {
    let broker = RunningBroker::start(&settings(&[]));
    let _um = FakeServidor::start(broker.servidores, "um");
    let mut client = Client::connect(Kind::Dealer, broker.clients);
    for way in [&[&b""[..]][..], &[b"correlation", b""], &[b"device", b"correlation", b""]] {
        let mut message = way.to_vec();
        message.push(b"payload");
        client.send(&message);
        assert_eq!(client.receive(), message);
    }
}

/// A relaxed REQ socket does this, and so do our clients after a timeout.
#[test]
fn a_client_that_abandons_a_request_gets_the_answer_to_its_next_one() {
    let broker = RunningBroker::start(&settings(&[]));
    let um = FakeServidor::mute(broker.servidores, "um");
    let mut client = Client::connect(Kind::Request, broker.clients);
    client.send(&[&publish("abandoned")]);
    wait_until("the first is in flight", || um.taken() >= 1);
    um.answer();
    let other = publish("other");
    assert_eq!(client.ask(&other), other);
    // The abandoned request is answered too, and the client does not mistake that answer for the next one's.
    let _dois = FakeServidor::start(broker.servidores, "dois");
    broker.service.wait_for_metric(r#"papo_broker_requests_total{outcome="answered"} 2"#);
    let next = publish("next");
    assert_eq!(client.ask(&next), next);
}

#[test]
fn a_request_survives_the_death_of_its_servidor() {
    let broker = RunningBroker::start(&settings(&[]));
    let um = FakeServidor::mute(broker.servidores, "um");
    let mut client = Client::connect(Kind::Request, broker.clients);
    let payload = publish("oi");
    client.send(&[&payload]);
    wait_until("the first has it", || um.taken() >= 1);
    drop(um);
    let _dois = FakeServidor::start(broker.servidores, "dois");
    assert_eq!(client.receive(), [payload]);
    // The broker notices the death by the silence.
    broker.service.wait_for_metric(r#"papo_broker_retries_total{reason="silent"} 1"#);
}

#[test]
fn garbage_does_not_affect_other_clients() {
    let broker = RunningBroker::start(&settings(&[]));
    let _um = FakeServidor::start(broker.servidores, "um");
    let mut vandal = Client::connect(Kind::Dealer, broker.clients);
    let garbage: [&[&[u8]]; 5] = [&[b"x"], &[b"x", b"y"], &[b""], &[b"", b"a", b"b"], &[b"x".as_slice(); 50]];
    for frames in garbage {
        vandal.send(frames);
    }
    for delimiters in [0, 0, 1, 1] {
        let answer = vandal.receive();
        assert_eq!(answer.len(), delimiters + 1, "{answer:?}");
        assert_eq!(failure(&answer[delimiters]).reason, Reason::BadRequest);
    }
    let mut impostor = Client::connect(Kind::Dealer, broker.servidores);
    for frames in garbage {
        impostor.send(frames);
    }
    broker.service.wait_for_metric(r#"papo_broker_requests_total{outcome="malformed"} 4"#);
    broker.service.wait_for_metric(r#"papo_broker_dropped_total{reason="nameless"} 1"#);
    broker.service.wait_for_metric(r#"papo_broker_dropped_total{reason="bad_envelope"} 5"#);
    let mut client = Client::connect(Kind::Request, broker.clients);
    assert_eq!(client.ask(b"payload"), b"payload");
}

#[test]
fn requests_that_are_too_long_are_refused_and_the_connection_stays_open() {
    let broker = RunningBroker::start(&settings(&[]));
    let um = FakeServidor::start(broker.servidores, "um");
    let mut client = Client::connect(Kind::Request, broker.clients);
    for bytes in [64 * 1024 + 1, REFUSED_BYTES] {
        let refused = failure(&client.ask(&vec![b'x'; bytes]));
        assert_eq!(refused.reason, Reason::BadRequest, "{bytes} bytes");
    }
    let refused = failure(&client.ask(&vec![b'x'; 64 * 1024 + 1]));
    assert_eq!(refused.description, "Mensagem grande demais.");
    let largest = vec![b'x'; 64 * 1024];
    assert_eq!(client.ask(&largest), largest);
    assert_eq!(um.taken(), 1);
}

#[test]
fn a_stopping_broker_answers_open_and_late_requests() {
    let mut broker = RunningBroker::start(&settings(&["--grace=20s"]));
    let um = FakeServidor::mute(broker.servidores, "um");
    let mut early = Client::connect(Kind::Request, broker.clients);
    let mut late = Client::connect(Kind::Request, broker.clients);
    let (payload, another) = (publish("oi"), publish("late"));
    early.send(&[&payload]);
    wait_until("it is in flight", || um.taken() >= 1);
    broker.service.shutdown.request();
    wait_until("it is not ready", || broker.service.health.ready().is_err());
    late.send(&[&another]);
    wait_until("that is in flight, too", || um.taken() >= 2);
    let _dois = FakeServidor::start(broker.servidores, "dois");
    assert_eq!(early.receive(), [payload]);
    assert_eq!(late.receive(), [another]);
    broker.service.wait_until_stopped();
}

#[test]
fn a_stopping_broker_that_stays_busy_refuses_new_requests() {
    let mut broker = RunningBroker::start(&settings(&["--grace=4s", "--deadline=1h"]));
    let um = FakeServidor::mute(broker.servidores, "um");
    let mut early = Client::connect(Kind::Request, broker.clients);
    // One socket sends all late requests. A socket for each would need more than the usual limit of 1024 open files.
    let mut late = Client::connect(Kind::Dealer, broker.clients);
    early.send(&[&publish("oi")]);
    wait_until("it is in flight", || um.taken() >= 1);
    broker.service.shutdown.request();
    wait_until("what is new is refused", || {
        late.send(&[b"", &publish("late")]);
        !broker.service.shows(r#"papo_broker_requests_total{outcome="stopping"} 0"#)
    });
    // A DEALER drops its unread answers when the connection ends, so it reads while the broker still runs.
    assert_eq!(failure(&late.receive()[1]).reason, Reason::NotOrdered);
    broker.service.wait_until_stopped();
    let unanswered = failure(&early.receive()[0]);
    assert_eq!(unanswered.reason, Reason::Unknown, "it was with a servidor when the grace was over");
}

#[test]
fn a_broker_is_ready_once_a_servidor_has_found_it_and_stays_so() {
    let broker = RunningBroker::start(&settings(&[]));
    wait_until("it has started", || broker.service.health.is_started());
    assert!(broker.service.health.ready().is_err());
    let um = FakeServidor::start(broker.servidores, "um");
    wait_until("it is ready", || broker.service.health.ready().is_ok());
    drop(um);
    broker.service.wait_for_metric(r#"papo_broker_servidores{state="serving"} 0"#);
    assert_eq!(broker.service.health.ready(), Ok(()));
}

#[test]
fn health_and_metrics_are_served() {
    let broker = RunningBroker::start(&settings(&[]));
    wait_until("it has started", || broker.service.health.is_started());
    assert_eq!(broker.service.health.live(), Ok(()));
    broker.service.wait_for_metric(r#"papo_broker_servidores{state="serving"} 0"#);
    let _um = FakeServidor::start(broker.servidores, "um");
    let mut client = Client::connect(Kind::Request, broker.clients);
    client.ask(b"payload");
    broker.service.wait_for_metric(r#"papo_broker_requests_total{outcome="answered"} 1"#);
    broker.service.wait_for_metric("papo_broker_request_duration_seconds_count 1");
    broker.service.wait_for_metric("papo_broker_open_requests 0");
    broker.service.wait_for_metric("papo_broker_connections 1");
}

#[test]
fn a_port_in_use_is_reported() {
    let first = RunningBroker::start(&settings(&[]));
    let taken = BrokerSettings { client_port: first.clients.port(), ..settings(&[]) };
    let metrics = BrokerMetrics::new(&Metrics::new("broker", "0"));
    let error = Broker::bind(net(), &taken, 1, metrics).err().expect("the port is taken");
    assert_eq!(error.exit(), Exit::Config);
    assert_eq!(error.to_string(), format!("cannot listen for clients: {}: port in use", first.clients));
}

/// The payload of a write.
fn publish(message: &str) -> Vec<u8> {
    let operation = SendToChannel::new("geral".into(), message.into());
    Request { author: names::refer("ana").ok(), ..Request::new(Operation::from(operation).into()) }.encode()
}

fn failure(payload: &[u8]) -> Failure {
    Reply::decode(payload).expect("a reply").answer.expect_err("a failure")
}
