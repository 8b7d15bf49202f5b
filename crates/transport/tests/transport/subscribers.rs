//! Misbehaving subscribers, which no real library would produce: raw connections to the proxy's socket for subscribers.

use std::io::{ErrorKind, Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use papo_transport::{Frames, Kind, Net, Share, SocketId, SocketOptions, ZmqContext, ZmqNet};
use socket2::{Domain, Socket, Type};

const DEADLINE: Duration = Duration::from_secs(20);
const GREETING: usize = 64;

struct Proxy {
    net: ZmqNet,
    socket: SocketId,
    address: SocketAddr,
}

fn proxy() -> Proxy {
    proxy_with(Share::ALL)
}

fn proxy_with(share: Share) -> Proxy {
    let mut net = ZmqNet::new(&ZmqContext::new()).unwrap();
    let options = SocketOptions { max_message: 100, share, ..SocketOptions::default() };
    let socket = net.open(Kind::ProxyOut, &options).unwrap();
    let address = net.bind(socket, (Ipv4Addr::LOCALHOST, 0).into()).unwrap();
    Proxy { net, socket, address }
}

impl Proxy {
    fn turn(&mut self) {
        self.net.wait(Some(Duration::from_millis(2)), &mut Vec::new());
    }

    fn asked(&mut self) -> Frames {
        let deadline = Instant::now() + DEADLINE;
        loop {
            self.turn();
            if let Some(message) = self.net.receive(self.socket) {
                return message;
            }
            assert!(Instant::now() < deadline, "no subscription");
        }
    }

    /// Runs until the other side of `stream` is closed.
    fn until_closed(&mut self, stream: &mut TcpStream) {
        stream.set_read_timeout(Some(Duration::from_millis(1))).unwrap();
        let deadline = Instant::now() + DEADLINE;
        loop {
            self.turn();
            match stream.read(&mut [0; 4096]) {
                Ok(0) => return,
                Ok(_) => {}
                Err(error) if matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::TimedOut) => {}
                Err(_) => return,
            }
            assert!(Instant::now() < deadline, "not disconnected");
        }
    }

    /// Checks that a well-behaved subscriber still gets what it asks for.
    fn still_serves(&mut self) {
        let mut stream = connect(self.address);
        stream.write_all(&[opening(), subscription("decent")].concat()).unwrap();
        assert_eq!(self.asked(), [b"\x01decent"]);
        self.net.subscribe(self.socket, b"decent");
        self.net.send(self.socket, vec![b"decent".to_vec(), b"body".to_vec()]).unwrap();
        self.turn();
        let mut heard = vec![0; opening().len() + 1 + 14];
        stream.set_read_timeout(Some(DEADLINE)).unwrap();
        stream.read_exact(&mut heard).unwrap();
        assert!(heard.ends_with(b"\x01\x06decent\x00\x04body"), "{heard:?}");
    }
}

fn connect(address: SocketAddr) -> TcpStream {
    let stream = TcpStream::connect(address).unwrap();
    stream.set_nodelay(true).unwrap();
    stream
}

/// Connects from another address: on this host all addresses that begin with 127 are local.
fn connect_from(host: u8, address: SocketAddr) -> TcpStream {
    let socket = Socket::new(Domain::IPV4, Type::STREAM, None).unwrap();
    socket.bind(&SocketAddr::from(([127, 0, 0, host], 0)).into()).unwrap();
    socket.connect(&address.into()).unwrap();
    socket.into()
}

/// The greeting and READY of an unencrypted SUB socket.
fn opening() -> Vec<u8> {
    opening_of("SUB")
}

fn opening_of(kind: &str) -> Vec<u8> {
    let length = u8::try_from(kind.len()).unwrap();
    let mut bytes = vec![0xff, 0, 0, 0, 0, 0, 0, 0, 0, 0x7f, 3, 0];
    bytes.extend(b"NULL");
    bytes.resize(GREETING, 0);
    bytes.extend([4, 22 + length]);
    bytes.extend(b"\x05READY\x0bSocket-Type\x00\x00\x00");
    bytes.push(length);
    bytes.extend(kind.as_bytes());
    bytes
}

fn subscription(topic: &str) -> Vec<u8> {
    [&[0, u8::try_from(topic.len()).unwrap() + 1, 1], topic.as_bytes()].concat()
}

#[test]
fn peers_with_another_protocol_are_disconnected() {
    let mut proxy = proxy();
    let oversized = [opening(), vec![2, 0, 0, 0, 0, 0, 0, 0, 101]].concat();
    let endless = [opening(), [&[2], [0xff; 8].as_slice()].concat()].concat();
    for bytes in [b"GET / HTTP/1.1\r\nHost: x\r\n\r\n".to_vec(), vec![0; 200], oversized, endless] {
        let mut stream = connect(proxy.address);
        stream.write_all(&bytes).unwrap();
        proxy.until_closed(&mut stream);
    }
    proxy.still_serves();
}

#[test]
fn silent_connections_are_closed_even_while_the_loop_sleeps() {
    let Proxy { mut net, address, .. } = proxy();
    let waker = net.waker();
    let mut silent = connect(address);
    let mut halfway = connect(address);
    halfway.write_all(&opening()[..GREETING]).unwrap();
    thread::scope(|scope| {
        scope.spawn(move || net.wait(None, &mut Vec::new()));
        for stream in [&mut silent, &mut halfway] {
            stream.set_read_timeout(Some(DEADLINE)).unwrap();
            stream.read_to_end(&mut Vec::new()).expect("closed within the deadline");
        }
        waker.wake();
    });
}

#[test]
fn connections_without_a_handshake_do_not_block_others() {
    let mut proxy = proxy_with(Share { connections: 5, ..Share::ALL });
    let silent: Vec<_> = (0..5).map(|_| connect_from(2, proxy.address)).collect();
    proxy.until_closed(&mut connect_from(2, proxy.address));
    assert_eq!(proxy.net.audience(proxy.socket).refused, 1);
    proxy.still_serves();
    drop(silent);
    let deadline = Instant::now() + DEADLINE;
    loop {
        let mut again = connect_from(2, proxy.address);
        let refused = proxy.net.audience(proxy.socket).refused;
        again.write_all(&[opening(), subscription("a")].concat()).unwrap();
        (0..5).for_each(|_| proxy.turn());
        if proxy.net.audience(proxy.socket).refused == refused {
            break;
        }
        assert!(Instant::now() < deadline, "there is no room for it any more");
    }
}

#[test]
fn each_address_has_a_limited_share_of_subscriptions_and_unread_data() {
    const SIZE: usize = 10_000;
    const UNREAD: usize = 300_000;
    let mut proxy = proxy_with(Share { connections: 10, topics: 4, unread_bytes: UNREAD });
    let subscribe = |proxy: &mut Proxy, host: u8, topics: &[&str]| {
        let mut stream = connect_from(host, proxy.address);
        let topics: Vec<u8> = topics.iter().flat_map(|topic| subscription(topic)).collect();
        stream.write_all(&[opening(), topics].concat()).unwrap();
        stream
    };
    let accept = |proxy: &mut Proxy| {
        let asked = proxy.asked();
        proxy.net.subscribe(proxy.socket, &asked[0][1..])
    };
    let idle = [["geral", "a"], ["geral", "b"]].map(|topics| {
        let stream = subscribe(&mut proxy, 2, &topics);
        assert!(accept(&mut proxy) && accept(&mut proxy));
        stream
    });
    let _greedy = subscribe(&mut proxy, 2, &["geral"]);
    assert!(!accept(&mut proxy), "its address has four");
    let mut reader = subscribe(&mut proxy, 3, &["geral"]);
    assert!(accept(&mut proxy), "another address");

    reader.set_nonblocking(true).unwrap();
    let (mut heard, mut buffer) = (0, vec![0; 1 << 20]);
    let mut sent = 0;
    while proxy.net.audience(proxy.socket).missed < 100 {
        proxy.net.send(proxy.socket, vec![b"geral".to_vec(), vec![7; SIZE]]).unwrap();
        sent += 1;
        // A subscriber that reads misses nothing.
        while heard < sent * SIZE {
            proxy.turn();
            heard += reader.read(&mut buffer).unwrap_or(0);
        }
        assert!(sent < 100_000, "they may have everything");
    }
    let held = proxy.net.audience(proxy.socket).held_bytes;
    assert!(held < UNREAD + 2 * (SIZE + 100), "{held} bytes");
    drop(idle);
}

#[test]
fn unfinished_messages_count_for_the_share_of_their_address() {
    const SIZE: usize = 100_000;
    let mut net = ZmqNet::new(&ZmqContext::new()).unwrap();
    let share = Share { unread_bytes: 5 * SIZE, ..Share::ALL };
    let options = SocketOptions { max_message: 2 * SIZE, share, ..SocketOptions::default() };
    let socket = net.open(Kind::Router, &options).unwrap();
    let address = net.bind(socket, (Ipv4Addr::LOCALHOST, 0).into()).unwrap();
    let mut proxy = Proxy { net, socket, address };
    // A long frame, without its last bytes.
    let length = u64::try_from(SIZE + 1).unwrap().to_be_bytes();
    let bytes = [opening_of("DEALER"), [&[2], length.as_slice()].concat(), vec![0; SIZE]].concat();
    let deadline = Instant::now() + DEADLINE;
    let mut holding = Vec::new();
    while proxy.net.audience(socket).garbage == 0 {
        let mut stream = connect_from(2, address);
        // The last one may be closed while it writes.
        let _ = stream.write_all(&bytes);
        holding.push(stream);
        (0..20).for_each(|_| proxy.turn());
        assert!(Instant::now() < deadline, "all of it is kept");
    }
    assert!(holding.len() >= 5, "{} connections", holding.len());
}

#[test]
fn a_flood_of_subscriptions_leaves_room_for_others() {
    let mut proxy = proxy();
    let address = proxy.address;
    let stop = AtomicBool::new(false);
    thread::scope(|scope| {
        scope.spawn(|| {
            let mut stream = connect(address);
            stream.set_write_timeout(Some(Duration::from_millis(10))).unwrap();
            stream.write_all(&opening()).unwrap();
            let flood = subscription("flood").repeat(1000);
            let mut rest = flood.as_slice();
            while !stop.load(Ordering::Relaxed) {
                // The write blocks, and times out, while the proxy leaves this peer unread.
                let written = stream.write(rest).unwrap_or(0);
                rest = &rest[written..];
                if rest.is_empty() {
                    rest = &flood;
                }
            }
        });
        let mut decent = connect(address);
        decent.write_all(&[opening(), subscription("decent")].concat()).unwrap();
        let deadline = Instant::now() + DEADLINE;
        while proxy.asked() != [b"\x01decent"] {
            assert!(Instant::now() < deadline, "the flood is all that is heard");
        }
        stop.store(true, Ordering::Relaxed);
    });
}

/// With libzmq's `ZMQ_XPUB_MANUAL` this fails within a second: a subscription accepted for a disconnected peer goes to
/// the next peer that connects.
#[test]
fn topics_of_a_disconnected_peer_are_not_inherited() {
    let mut proxy = proxy();
    let address = proxy.address;
    let stop = AtomicBool::new(false);
    let (stop, began) = (&stop, Instant::now());
    thread::scope(|scope| {
        for _ in 0..2 {
            scope.spawn(move || {
                while !stop.load(Ordering::Relaxed) {
                    let mut stream = connect(address);
                    let _ = stream.write_all(&[opening(), subscription("private")].concat());
                }
            });
        }
        let observer = scope.spawn(move || {
            while !stop.load(Ordering::Relaxed) {
                let mut stream = connect(address);
                stream.set_read_timeout(Some(Duration::from_millis(10))).unwrap();
                let _ = stream.write_all(&[opening(), subscription("public")].concat());
                let mut heard = Vec::new();
                let _ = stream.read_to_end(&mut heard);
                assert!(!heard.windows(7).any(|bytes| bytes == b"private"), "heard what it did not ask for");
            }
        });
        let mut accepted = 0;
        let length = |accepted| if accepted == 0 { DEADLINE } else { Duration::from_secs(3) };
        while began.elapsed() < length(accepted) && !observer.is_finished() {
            proxy.turn();
            while let Some(message) = proxy.net.receive(proxy.socket) {
                if let Some(topic) = message[0].strip_prefix(&[1]) {
                    proxy.net.subscribe(proxy.socket, topic);
                    accepted += 1;
                }
            }
            for _ in 0..50 {
                proxy.net.send(proxy.socket, vec![b"private".to_vec(), b"secret".to_vec()]).unwrap();
            }
        }
        stop.store(true, Ordering::Relaxed);
        observer.join().unwrap();
        assert!(accepted > 0, "nobody subscribed: nothing was tested");
    });
}

#[test]
fn the_backlog_of_a_stalled_subscriber_is_reported_limited_and_released() {
    const SIZE: usize = 10_000;
    const QUEUE: usize = 1000;
    let mut proxy = proxy();
    let mut stream = connect(proxy.address);
    stream.write_all(&[opening(), subscription("geral")].concat()).unwrap();
    assert_eq!(proxy.asked(), [b"\x01geral"]);
    proxy.net.subscribe(proxy.socket, b"geral");
    assert_eq!(proxy.net.audience(proxy.socket).held_bytes, 0);

    let mut sent = 0;
    while proxy.net.audience(proxy.socket).missed == 0 {
        proxy.net.send(proxy.socket, vec![b"geral".to_vec(), vec![7; SIZE]]).unwrap();
        proxy.turn();
        sent += 1;
        assert!(sent < 100_000, "its queue is never full");
    }
    let held = proxy.net.audience(proxy.socket).held_bytes;
    assert!(held > (QUEUE - 1) * SIZE && held < QUEUE * (SIZE + 100), "{held} bytes");

    let mut buffer = vec![0; 1 << 20];
    assert!(stream.read(&mut buffer).unwrap() > 0);
    let deadline = Instant::now() + DEADLINE;
    stream.set_read_timeout(Some(Duration::from_millis(1))).unwrap();
    while proxy.net.audience(proxy.socket).held_bytes > held / 2 {
        proxy.turn();
        // Nothing there at the moment is fine.
        let _ = stream.read(&mut buffer);
        assert!(Instant::now() < deadline, "reading does not help");
    }
    drop(stream);
    while proxy.net.audience(proxy.socket).connected > 0 {
        proxy.turn();
        assert!(Instant::now() < deadline, "it is not noticed that it left");
    }
    assert_eq!(proxy.net.audience(proxy.socket).held_bytes, 0);
}
