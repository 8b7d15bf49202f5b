//! Tests of the proxy's event loop, with messages over ZeroMQ.

#[path = "../../service/tests/running/mod.rs"]
#[allow(
    dead_code,
    unreachable_pub,
    reason = "shared by the tests of several crates, each of which uses a part"
)]
mod running;

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use clap::Parser;
use papo_protocol::wire::stamp::Stamp;
use papo_proxy::{Proxy, ProxyMetrics, ProxySettings};
use papo_service::{Exit, Metrics};
use papo_transport::{Frames, Kind, Net, SocketId, SocketOptions, ZmqContext, ZmqNet};

use running::{PATIENCE, Running, wait_until};

#[test]
fn a_publication_reaches_its_subscribers_without_its_stamp() {
    let proxy = RunningProxy::start(&[]);
    let mut publisher = Publisher::connect(&proxy);
    let mut ana = Subscriber::connect(&proxy, &["geral"]);
    publisher.settle(&mut [(&mut ana, "geral")]);
    publisher.say("outro", 1);
    publisher.say("geralmente", 2);
    publisher.say("geral", 3);
    assert_eq!(ana.receive(), message("geral", 3));
}

#[test]
fn subscribers_get_the_publications_of_two_coordinators_as_one_stream() {
    let proxy = RunningProxy::start(&[]);
    let mut first = Publisher::connect(&proxy);
    let mut second = Publisher::connect(&proxy);
    let mut ana = Subscriber::connect(&proxy, &["geral", "servers"]);
    first.settle(&mut [(&mut ana, "geral")]);
    second.settle(&mut [(&mut ana, "geral")]);
    // A coordinator dies, and its successor repeats the last publications. The two streams interleave.
    for index in 1..=60 {
        first.say("geral", index);
        if index > 30 {
            second.say("geral", index - 30);
        }
    }
    for index in 31..=100 {
        second.say("geral", index);
    }
    let mut last = 0;
    while last < 100 {
        let frames = ana.receive();
        let index = (last + 1..=100).find(|index| frames == message("geral", *index));
        last = index.unwrap_or_else(|| panic!("after {last} came {frames:?}"));
    }
    first.publish("servers", b"2", Stamp::Epoch(2));
    second.publish("servers", b"1", Stamp::Epoch(1));
    second.publish("servers", b"3", Stamp::Epoch(3));
    let mut epochs = Vec::new();
    while epochs.last() != Some(&"3".to_owned()) {
        epochs.push(String::from_utf8(ana.receive()[1].clone()).expect("text"));
    }
    assert!(epochs.is_sorted_by(|before, after| before < after), "{epochs:?}");
}

#[test]
fn all_spellings_of_a_name_receive_its_topic() {
    let proxy = RunningProxy::start(&[]);
    let mut publisher = Publisher::connect(&proxy);
    let mut ana = Subscriber::connect(&proxy, &["obras", "user:ana", "tip:user:ana", "tip:OBRAS"]);
    let mut bia = Subscriber::connect(&proxy, &["Obras", "OBRAS", "cafe\u{301}"]);
    publisher.settle(&mut [(&mut ana, "tip:obras"), (&mut bia, "café")]);
    publisher.say("Obras", 1);
    publisher.say("user:Ana", 2);
    publisher.publish("tip:user:Ana", b"tip", Stamp::Unordered);
    publisher.publish("tip:Obras", b"tip", Stamp::Unordered);
    publisher.say("café", 3);
    assert_eq!(ana.receive(), message("obras", 1));
    assert_eq!(ana.receive(), message("user:ana", 2));
    assert_eq!(ana.receive(), [b"tip:user:ana".to_vec(), b"tip".to_vec()]);
    assert_eq!(ana.receive(), [b"tip:OBRAS".to_vec(), b"tip".to_vec()]);
    let once = bia.receive();
    assert!([message("Obras", 1), message("OBRAS", 1)].contains(&once), "{once:?}");
    assert_eq!(bia.receive(), message("cafe\u{301}", 3));
}

#[test]
fn thousands_of_subscriptions_work_and_excess_ones_are_counted() {
    let proxy = RunningProxy::start(&[]);
    let mut publisher = Publisher::connect(&proxy);
    let channels: Vec<String> = (0..30_003).map(|number| format!("canal {number}")).collect();
    let channels: Vec<&str> = channels.iter().map(String::as_str).collect();
    let mut ana = Subscriber::connect(&proxy, &channels);
    proxy.service.wait_for_metric(r#"papo_proxy_subscriptions_total{verdict="too_many"} 3"#);
    proxy.service.wait_for_metric(r#"papo_proxy_subscriptions_total{verdict="accepted"} 30000"#);
    for (index, channel) in (1..).zip([0, 500, 1000, 29_999].map(|number| channels[number])) {
        publisher.settle(&mut [(&mut ana, channel)]);
        publisher.say(channel, index);
        assert_eq!(ana.receive(), message(channel, index));
    }
}

#[test]
fn no_subscription_receives_other_peoples_messages() {
    let proxy = RunningProxy::start(&[]);
    let mut publisher = Publisher::connect(&proxy);
    let refused = ["", "user:", "tip:", "tip:user:", "a:b", "replication"];
    let channels = ["u", "user", "user：ana", "s", "server", "t", "tip"];
    let mut spy = Subscriber::connect(&proxy, &[&refused[..], &channels, &["servers"]].concat());
    let mut ana = Subscriber::connect(&proxy, &["user:ana", "geral", "tip:user:ana"]);
    publisher.settle(&mut [(&mut spy, "servers"), (&mut ana, "user:ana")]);
    for (verdict, number) in [("replication", 1), ("not_a_topic", 5), ("accepted", 11)] {
        proxy
            .service
            .wait_for_metric(&format!("papo_proxy_subscriptions_total{{verdict=\"{verdict}\"}} {number}"));
    }
    publisher.say("user:ana", 1);
    publisher.say("geral", 2);
    publisher.publish("tip:user:ana", b"tip", Stamp::Unordered);
    publisher.publish("servers", b"announcement", Stamp::Epoch(1));
    assert_eq!(ana.receive(), message("user:ana", 1));
    assert_eq!(ana.receive(), message("geral", 2));
    assert_eq!(ana.receive(), [b"tip:user:ana".to_vec(), b"tip".to_vec()]);
    assert_eq!(
        spy.receive(),
        [b"servers".to_vec(), b"announcement".to_vec()],
        "the first that the spy is sent"
    );
}

#[test]
fn a_private_topic_is_received_by_clients_that_know_it() {
    let proxy = RunningProxy::start(&[]);
    let mut publisher = Publisher::connect(&proxy);
    let mut ana = Subscriber::connect(&proxy, &["user:ana:1f", "tip:user:ana"]);
    let mut eva = Subscriber::connect(&proxy, &["user:ana", "tip:user:ana"]);
    publisher.settle(&mut [(&mut ana, "tip:user:ana"), (&mut eva, "tip:user:ana")]);
    publisher.say("user:ana:1f", 1);
    publisher.publish("tip:user:ana", b"1", Stamp::Unordered);
    assert_eq!(ana.receive()[0], b"user:ana:1f");
    assert_eq!(eva.receive(), [b"tip:user:ana".to_vec(), b"1".to_vec()]);
}

#[test]
fn a_stalled_subscriber_does_not_slow_down_others() {
    let proxy = RunningProxy::start(&["--subscriber-queue=4"]);
    let mut publisher = Publisher::connect(&proxy);
    let mut slow = Subscriber::connect(&proxy, &["geral"]);
    let mut quick = Subscriber::connect(&proxy, &["geral"]);
    publisher.settle(&mut [(&mut slow, "geral"), (&mut quick, "geral")]);
    // More than fits into all buffers between the proxy and the slow subscriber.
    let long = vec![b'x'; 256 * 1024];
    for index in 1..=200 {
        publisher.publish("geral", &long, Stamp::Index(index));
        assert_eq!(quick.receive()[1].len(), long.len());
    }
    proxy.service.wait_for_metric(r#"papo_proxy_forwarded_total{kind="message"} 200"#);
    let got = std::iter::from_fn(|| slow.receive_now()).count();
    assert!(got < 200, "the slow one's queue was endless: {got}");
    // It is served again once it reads.
    publisher.settle(&mut [(&mut slow, "geral")]);
    publisher.say("geral", 201);
    assert_eq!(slow.receive(), message("geral", 201));
}

#[test]
fn garbage_from_publishers_is_dropped_and_counted() {
    let proxy = RunningProxy::start(&[]);
    let mut publisher = Publisher::connect(&proxy);
    let mut ana = Subscriber::connect(&proxy, &["geral"]);
    publisher.settle(&mut [(&mut ana, "geral")]);
    let absurd = Stamp::Index(1 << 60).encode();
    let secret = Stamp::Unordered.encode();
    let garbage: [&[&[u8]]; 6] = [
        &[b"geral"],
        &[b"geral", b"old style"],
        &[b"geral", b"payload", b"no stamp"],
        &[b"geral", b"payload", &absurd],
        &[b"replication", b"log", &secret],
        &[b"geral", b"payload", &secret, b"pass", b"more"],
    ];
    for frames in garbage {
        publisher.send(frames);
    }
    for (reason, number) in [("frames", 3), ("stamp", 1), ("absurd", 1), ("topic", 1)] {
        proxy.service.wait_for_metric(&format!("papo_proxy_dropped_total{{reason=\"{reason}\"}} {number}"));
    }
    publisher.say("geral", 1);
    assert_eq!(ana.receive(), message("geral", 1));
}

#[test]
fn a_stopping_proxy_forwards_received_messages() {
    let mut proxy = RunningProxy::start(&[]);
    let mut publisher = Publisher::connect(&proxy);
    let mut ana = Subscriber::connect(&proxy, &["geral"]);
    publisher.settle(&mut [(&mut ana, "geral")]);
    for index in 1..=50 {
        publisher.say("geral", index);
    }
    proxy.service.wait_for_metric("papo_proxy_index 50");
    proxy.service.shutdown.request();
    proxy.service.wait_until_stopped();
    assert!(proxy.service.health.ready().is_err());
    for index in 1..=50 {
        assert_eq!(ana.receive(), message("geral", index));
    }
}

#[test]
fn a_proxy_is_ready_once_the_coordinator_is_connected_and_forwards_its_announcement_once() {
    let proxy = RunningProxy::start(&[]);
    let mut ana = Subscriber::connect(&proxy, &["servers", "geral"]);
    let mut publisher = Publisher::connect(&proxy);
    publisher.settle(&mut [(&mut ana, "geral")]);
    assert!(proxy.service.health.ready().is_err(), "tips come from anybody");
    for _ in 0..3 {
        publisher.publish("servers", b"announcement", Stamp::Epoch(2));
    }
    wait_until("it is ready", || proxy.service.health.ready().is_ok());
    proxy.service.wait_for_metric(r#"papo_proxy_dropped_total{reason="repeated"} 2"#);
    publisher.say("geral", 1);
    assert_eq!(ana.receive()[1], b"announcement");
    assert_eq!(ana.receive(), message("geral", 1));
}

#[test]
fn health_and_metrics_are_served() {
    let proxy = RunningProxy::start(&[]);
    wait_until("it has started", || proxy.service.health.is_started());
    assert_eq!(proxy.service.health.live(), Ok(()));
    for line in [
        "papo_proxy_index 0",
        "papo_proxy_epoch 0",
        "papo_proxy_garbage_total 0",
        r#"papo_proxy_forwarded_total{kind="announcement"} 0"#,
        r#"papo_proxy_dropped_total{reason="stale"} 0"#,
        r#"papo_proxy_subscriptions_total{verdict="accepted"} 0"#,
    ] {
        proxy.service.wait_for_metric(line);
    }
}

/// Our own nets send only subscriptions, but other subscribers may send anything.
#[test]
fn garbage_from_subscribers_does_not_affect_others() {
    let proxy = RunningProxy::start(&[]);
    let mut publisher = Publisher::connect(&proxy);
    let mut ana = Subscriber::connect(&proxy, &["geral"]);
    publisher.settle(&mut [(&mut ana, "geral")]);
    let vandal = zmq::Context::new().socket(zmq::XSUB).expect("a socket");
    vandal.set_linger(0).expect("set");
    vandal.connect(&format!("tcp://{}", proxy.subscribers)).expect("an address");
    vandal.send(&b"\x01"[..], 0).expect("sent");
    proxy.service.wait_for_metric(r#"papo_proxy_subscriptions_total{verdict="not_a_topic"} 1"#);
    vandal.send(&b"\x02what?"[..], 0).expect("sent");
    vandal.send(&b""[..], 0).expect("sent");
    vandal.send_multipart([&b"\x02many"[..], b"frames"], 0).expect("sent");
    proxy.service.wait_for_metric("papo_proxy_garbage_total 3");
    proxy.service.wait_for_metric("papo_proxy_subscribers 2");
    proxy.service.wait_for_metric("papo_proxy_active_subscriptions 1");
    // No ZMTP at all: the connection is ended.
    let mut stranger = std::net::TcpStream::connect(proxy.subscribers).expect("it listens");
    std::io::Write::write_all(&mut stranger, &[b'?'; 64]).expect("sent");
    proxy.service.wait_for_metric("papo_proxy_garbage_total 4");
    publisher.say("geral", 1);
    assert_eq!(ana.receive(), message("geral", 1));
    let nothing = vandal.recv_bytes(zmq::DONTWAIT);
    assert_eq!(nothing, Err(zmq::Error::EAGAIN), "the refused one is sent nothing");
}

#[test]
fn a_port_in_use_is_reported() {
    let first = RunningProxy::start(&[]);
    let taken = ProxySettings { subscriber_port: first.subscribers.port(), ..settings(&[]) };
    let metrics = ProxyMetrics::new(&Metrics::new("proxy", "0"));
    let error = Proxy::bind(new_net(), &taken, metrics).err().expect("the port is taken");
    assert_eq!(error.exit(), Exit::Config);
    assert_eq!(
        error.to_string(),
        format!("cannot listen for subscribers: {}: port in use", first.subscribers)
    );
}

fn settings(more: &[&str]) -> ProxySettings {
    let ports = ["proxy", "--listen=127.0.0.1", "--publisher-port=0", "--subscriber-port=0"];
    ProxySettings::try_parse_from(ports.iter().chain(more)).expect("right settings")
}

fn new_net() -> ZmqNet {
    ZmqNet::new(&ZmqContext::new()).expect("a net")
}

/// A proxy in a thread. Dropping it stops the thread.
struct RunningProxy {
    publishers: SocketAddr,
    subscribers: SocketAddr,
    service: Running,
}

impl RunningProxy {
    fn start(more: &[&str]) -> Self {
        let metrics = Metrics::new("proxy", "0");
        let proxy = Proxy::bind(new_net(), &settings(more), ProxyMetrics::new(&metrics)).expect("bound");
        let (publishers, subscribers) = (proxy.publisher_address(), proxy.subscriber_address());
        let service = Running::start(metrics, move |shutdown, health| proxy.run(shutdown, health));
        Self { publishers, subscribers, service }
    }
}

/// A fake servidor that publishes.
struct Publisher {
    net: ZmqNet,
    socket: SocketId,
    settled: u32,
}

impl Publisher {
    fn connect(proxy: &RunningProxy) -> Self {
        let mut net = new_net();
        let socket = net.open(Kind::Publish, &SocketOptions::default()).expect("a socket");
        net.connect(socket, proxy.publishers).expect("an address");
        Self { net, socket, settled: 0 }
    }

    fn say(&mut self, topic: &str, index: u64) {
        self.publish(topic, format!("message {index}").as_bytes(), Stamp::Index(index));
    }

    fn publish(&mut self, topic: &str, payload: &[u8], stamp: Stamp) {
        self.send(&[topic.as_bytes(), payload, &stamp.encode()]);
    }

    fn send(&mut self, frames: &[&[u8]]) {
        let frames = frames.iter().map(|frame| frame.to_vec()).collect();
        self.net.send(self.socket, frames).expect("a publisher is never full");
    }

    /// Publishes until every subscriber has received something on its own topic. ZeroMQ connects and subscribes in the
    /// background, and earlier publications are lost.
    fn settle(&mut self, subscribers: &mut [(&mut Subscriber, &str)]) {
        let end = Instant::now() + PATIENCE;
        for (subscriber, topic) in subscribers {
            self.settled += 1;
            let word = format!("settling {}", self.settled).into_bytes();
            loop {
                assert!(Instant::now() < end, "nothing arrives");
                self.publish(topic, &word, Stamp::Unordered);
                if subscriber.hears(&word) {
                    break;
                }
            }
        }
    }
}

/// A fake client that subscribes.
struct Subscriber {
    net: ZmqNet,
    socket: SocketId,
}

impl Subscriber {
    fn connect(proxy: &RunningProxy, topics: &[&str]) -> Self {
        let mut net = new_net();
        let options = SocketOptions { receive_queue: 100, ..SocketOptions::default() };
        let socket = net.open(Kind::Subscribe, &options).expect("a socket");
        net.connect(socket, proxy.subscribers).expect("an address");
        let mut this = Self { net, socket };
        topics.iter().for_each(|topic| this.subscribe(topic));
        this
    }

    fn subscribe(&mut self, topic: &str) {
        self.net.subscribe(self.socket, topic.as_bytes());
    }

    /// Returns the next message, except those that only test the connection.
    fn receive(&mut self) -> Frames {
        let end = Instant::now() + PATIENCE;
        let mut ready = Vec::new();
        loop {
            if let Some(frames) = self.receive_now() {
                return frames;
            }
            assert!(Instant::now() < end, "nothing came");
            self.net.wait(Some(Duration::from_millis(100)), &mut ready);
        }
    }

    fn receive_now(&mut self) -> Option<Frames> {
        loop {
            let frames = self.net.receive(self.socket)?;
            if !frames[1].starts_with(b"settling") {
                return Some(frames);
            }
        }
    }

    /// Returns whether this word arrives soon. Discards everything before it.
    fn hears(&mut self, word: &[u8]) -> bool {
        let end = Instant::now() + Duration::from_millis(20);
        let mut ready = Vec::new();
        while Instant::now() < end {
            while let Some(frames) = self.net.receive(self.socket) {
                if frames[1] == word {
                    return true;
                }
            }
            self.net.wait(Some(Duration::from_millis(5)), &mut ready);
        }
        false
    }
}

fn message(topic: &str, index: u64) -> Frames {
    vec![topic.as_bytes().to_vec(), format!("message {index}").into_bytes()]
}
