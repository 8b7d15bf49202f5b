use std::io::{ErrorKind, Read, Write};
use std::net::{Ipv4Addr, TcpStream};
use std::time::{Duration, Instant};

use papo_kit::until;

use super::*;

const PATIENCE: Duration = Duration::from_secs(20);
/// How long a test waits for something that must not arrive.
const A_WHILE: Duration = Duration::from_millis(150);

/// A network with one listener from `a` to `b`, and both ends of a connection through it.
struct Harness {
    network: Network,
    at: SocketAddr,
    b: std::net::TcpListener,
}

impl Harness {
    fn set(from: From) -> Self {
        let network = Network::start().expect("a thread");
        let b = std::net::TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a port");
        let anywhere = SocketAddr::from((Ipv4Addr::LOCALHOST, 0));
        let at = network.listen(anywhere, from, "b", b.local_addr().expect("bound")).expect("a port");
        Self { network, at, b }
    }

    fn connect(&self) -> (TcpStream, TcpStream) {
        let a = TcpStream::connect(self.at).expect("it listens");
        let (b, _) = self.b.accept().expect("it is led on");
        for stream in [&a, &b] {
            stream.set_read_timeout(Some(PATIENCE)).expect("a span");
        }
        (a, b)
    }
}

fn from_a() -> From {
    From::Always("a".to_owned())
}

fn hears(stream: &mut TcpStream, what: &[u8]) {
    let mut heard = vec![0; what.len()];
    stream.read_exact(&mut heard).expect("it arrives");
    assert_eq!(heard, what);
}

fn hears_nothing(stream: &mut TcpStream) {
    stream.set_read_timeout(Some(A_WHILE)).expect("a span");
    let error = stream.read_exact(&mut [0]).expect_err("nothing may arrive, and nobody may hang up");
    assert!(matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::TimedOut), "{error}");
    stream.set_read_timeout(Some(PATIENCE)).expect("a span");
}

fn hears_the_end(stream: &mut TcpStream) {
    // Unlike `read`, this goes on after a signal, such as that of another test's child.
    let error = stream.read_exact(&mut [0]).expect_err("nothing but the end arrives");
    assert!(matches!(error.kind(), ErrorKind::UnexpectedEof | ErrorKind::ConnectionReset), "{error}");
}

#[test]
fn an_open_link_forwards_data_and_the_end_in_both_directions() {
    let harness = Harness::set(from_a());
    let (mut a, mut b) = harness.connect();
    let much = vec![7; 300_000];
    let writer = thread::spawn(move || {
        a.write_all(&much).expect("sent");
        a
    });
    hears(&mut b, &vec![7; 300_000]);
    let mut a = writer.join().expect("sent");
    b.write_all(b"back").expect("sent");
    hears(&mut a, b"back");
    drop(a);
    hears_the_end(&mut b);
    assert_eq!(harness.network.way("a", "b").passed().bytes, 300_000);
}

#[test]
fn a_stopped_way_holds_data_until_it_opens_and_the_other_way_continues() {
    let harness = Harness::set(from_a());
    let (mut a, mut b) = harness.connect();
    let way = harness.network.way("a", "b");
    way.set(Rule::Stopped);
    a.write_all(b"late").expect("the system takes it");
    b.write_all(b"now").expect("sent");
    hears(&mut a, b"now");
    hears_nothing(&mut b);
    until("it is noticed that something waits", PATIENCE, || (way.passed().held > 0).then_some(()));
    way.set(Rule::Open);
    hears(&mut b, b"late");
}

#[test]
fn a_stopped_way_does_not_forward_the_end_of_a_connection() {
    let harness = Harness::set(from_a());
    let (a, mut b) = harness.connect();
    harness.network.way("a", "b").set(Rule::Stopped);
    harness.network.way("b", "a").set(Rule::Stopped);
    drop(a);
    hears_nothing(&mut b);
    assert_eq!(harness.network.way("a", "b").passed().held, 0, "an end is nothing that was said");
    harness.network.heal();
    hears_the_end(&mut b);
}

#[test]
fn a_broken_way_closes_existing_and_new_connections() {
    let harness = Harness::set(from_a());
    let (mut a, mut b) = harness.connect();
    let way = harness.network.way("b", "a");
    way.set(Rule::Broken);
    hears_the_end(&mut a);
    hears_the_end(&mut b);
    hears_the_end(&mut TcpStream::connect(harness.at).expect("it listens"));
    assert!(way.passed().broken >= 2);
    harness.network.heal();
    let (mut a, mut b) = harness.connect();
    a.write_all(b"again").expect("sent");
    hears(&mut b, b"again");
}

#[test]
fn a_slow_way_has_its_latency_and_rate() {
    let harness = Harness::set(from_a());
    let (mut a, mut b) = harness.connect();
    let latency = Duration::from_millis(60);
    harness.network.way("a", "b").set(Rule::Slow { latency, bytes_per_second: Some(10_000) });
    let began = Instant::now();
    a.write_all(&[1; 1000]).expect("sent");
    hears(&mut b, &[1; 1000]);
    assert!(began.elapsed() >= latency + Duration::from_millis(100), "{:?}", began.elapsed());
    assert!(harness.network.way("a", "b").passed().delayed > 0);
}

#[test]
fn the_owner_of_a_connection_is_found_through_the_kernel() {
    let harness = Harness::set(From::Owner);
    harness.network.is_process("somebody", 1);
    harness.network.is_process("me", std::process::id());
    let (mut a, mut b) = harness.connect();
    a.write_all(b"hello").expect("sent");
    hears(&mut b, b"hello");
    until("it is known to be mine", PATIENCE, || {
        (harness.network.way("me", "b").passed().bytes == 5).then_some(())
    });
}

#[test]
fn connections_from_unknown_processes_are_closed() {
    let harness = Harness::set(From::Owner);
    hears_the_end(&mut TcpStream::connect(harness.at).expect("it listens"));
}
