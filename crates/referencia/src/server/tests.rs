//! Tests of the server over real sockets.

#[path = "../../../service/tests/running/mod.rs"]
#[allow(
    dead_code,
    unreachable_pub,
    reason = "shared by the tests of several crates, each of which uses a part"
)]
mod running;

use std::net::SocketAddr;

use papo_protocol::clock::WallTime;
use papo_protocol::wire::referencia::Listed;
use papo_service::Metrics;
use papo_transport::{Kind, SocketOptions};

use super::*;
use running::{Client, Running, net};

fn start() -> (SocketAddr, Running) {
    let (mut net, metrics) = (net(), Metrics::new("referencia", "test"));
    let socket = net.open(Kind::Router, &SocketOptions::default()).expect("a socket");
    let address = net.bind(socket, "127.0.0.1:0".parse().expect("an address")).expect("a port");
    let registry = Registry::new(Duration::from_secs(60));
    let mut server = Server::new(net, socket, registry, Counters::new(&metrics));
    let run = move |shutdown: &_, health: &papo_service::Health| {
        server.run(shutdown, &health.watch("server", Duration::from_secs(30)));
    };
    (address, Running::start(metrics, run))
}

fn ask(client: &mut Client, payload: &[u8]) -> (ReferenciaReply, Lamport) {
    ReferenciaReply::decode(&client.ask(payload)).expect("an answer")
}

fn request(client: &mut Client, request: &ReferenciaRequest) -> ReferenciaReply {
    ask(client, &request.encode(WallTime::UNIX_EPOCH, Lamport::default())).0
}

fn rank_request(name: &str) -> ReferenciaRequest {
    ReferenciaRequest::Rank { user: name.to_owned(), p2p_address: format!("{name}:5570"), rank: None }
}

#[test]
fn a_servidor_registers_sends_a_heartbeat_and_is_listed() {
    let (address, running) = start();
    let mut servidor = Client::connect(Kind::Request, address);
    assert_eq!(request(&mut servidor, &rank_request("servidor-1")), ReferenciaReply::Rank(1));
    assert_eq!(
        request(&mut servidor, &ReferenciaRequest::Heartbeat { user: "servidor-1".to_owned() }),
        ReferenciaReply::Heartbeat
    );
    let listed = Listed { name: "servidor-1".to_owned(), rank: 1, address: "servidor-1:5570".to_owned() };
    assert_eq!(
        request(&mut Client::connect(Kind::Request, address), &ReferenciaRequest::List),
        ReferenciaReply::List(vec![listed])
    );
    assert!(running.shows(r#"papo_referencia_requests_total{service="list"} 1"#));
}

#[test]
fn invalid_input_is_answered_and_counted() {
    let (address, running) = start();
    let nonsense: [Frames; 4] = [
        vec![b"\xc1".to_vec()],
        vec![b"\x91".repeat(100)],
        vec![b"one".to_vec(), b"two".to_vec()],
        vec![b"\x82\xa7service\xa4what\xa4data\x80".to_vec()],
    ];
    let mut client = Client::connect(Kind::Request, address);
    for frames in nonsense {
        client.send(&frames.iter().map(Vec::as_slice).collect::<Vec<_>>());
        let (reply, _) = ReferenciaReply::decode(&client.receive()[0]).expect("an answer");
        assert!(matches!(reply, ReferenciaReply::Refused { .. }), "{frames:?} got {reply:?}");
    }
    assert!(running.shows("papo_referencia_bad_input_total 4"));
    assert_eq!(request(&mut client, &rank_request("servidor-1")), ReferenciaReply::Rank(1));
}

#[test]
fn a_dealer_without_an_empty_frame_gets_a_reply_without_one() {
    let (address, _running) = start();
    let mut client = Client::connect(Kind::Dealer, address);
    assert_eq!(request(&mut client, &ReferenciaRequest::List), ReferenciaReply::List(Vec::new()));
}

#[test]
fn answers_carry_a_lamport_clock_that_no_client_can_poison() {
    let (address, _running) = start();
    let mut client = Client::connect(Kind::Request, address);
    let mut ask = |clock| {
        ask(&mut client, &ReferenciaRequest::List.encode(WallTime::UNIX_EPOCH, Lamport::new(clock))).1.get()
    };
    assert_eq!(ask(0), 2);
    assert!(ask(100) > 100);
    assert!(ask(u64::MAX) < 1000);
}
