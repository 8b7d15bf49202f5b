//! A real broker for tests, with fake servidores and clients.

#[path = "../../../service/tests/running/mod.rs"]
#[allow(
    dead_code,
    unreachable_pub,
    reason = "shared by the tests of several crates, each of which uses a part"
)]
pub(crate) mod running;

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use clap::Parser;
use papo_broker::{Broker, BrokerMetrics, BrokerSettings};
use papo_protocol::wire::envelope::{ServidorHeartbeat, State, ToBroker, ToServidor};
use papo_service::Metrics;
use papo_transport::{Kind, Net, SocketOptions, Waker, ZmqNet};

use running::{Running, net};

pub(crate) fn settings(more: &[&str]) -> BrokerSettings {
    let ports = ["broker", "--listen=127.0.0.1", "--client-port=0", "--servidor-port=0"];
    BrokerSettings::try_parse_from(ports.iter().chain(more)).expect("right settings")
}

/// A broker in a thread. Dropping it stops the thread.
pub(crate) struct RunningBroker {
    pub(crate) clients: SocketAddr,
    pub(crate) servidores: SocketAddr,
    pub(crate) service: Running,
}

impl RunningBroker {
    pub(crate) fn start(settings: &BrokerSettings) -> Self {
        let metrics = Metrics::new("broker", "0");
        let broker = Broker::bind(net(), settings, 77, BrokerMetrics::new(&metrics)).expect("bound");
        let (clients, servidores) = (broker.client_address(), broker.servidor_address());
        let service = Running::start(metrics, move |shutdown, health| broker.run(shutdown, health));
        Self { clients, servidores, service }
    }
}

/// A fake servidor in a thread. When dropped, it disappears without a message.
pub(crate) struct FakeServidor {
    shared: Arc<Shared>,
    waker: Waker,
    thread: Option<JoinHandle<()>>,
}

#[derive(Default)]
struct Shared {
    /// It accepts requests and does not answer.
    mute: AtomicBool,
    gone: AtomicBool,
    taken: AtomicUsize,
}

impl FakeServidor {
    /// Starts a servidor that answers with the request's payload.
    pub(crate) fn start(broker: SocketAddr, name: &str) -> Self {
        Self::new(broker, name, false)
    }

    /// Starts a servidor that accepts requests and does not answer.
    pub(crate) fn mute(broker: SocketAddr, name: &str) -> Self {
        Self::new(broker, name, true)
    }

    fn new(broker: SocketAddr, name: &str, mute: bool) -> Self {
        let shared = Arc::new(Shared { mute: mute.into(), ..Shared::default() });
        let net = net();
        let waker = net.waker();
        let its = Arc::clone(&shared);
        let name = name.to_owned();
        let thread = thread::spawn(move || serve(net, broker, &name, &its));
        Self { shared, waker, thread: Some(thread) }
    }

    /// Makes it answer from now on.
    pub(crate) fn answer(&self) {
        self.shared.mute.store(false, Ordering::SeqCst);
    }

    /// Returns how many requests it got.
    pub(crate) fn taken(&self) -> usize {
        self.shared.taken.load(Ordering::SeqCst)
    }
}

impl Drop for FakeServidor {
    fn drop(&mut self) {
        self.shared.gone.store(true, Ordering::SeqCst);
        self.waker.wake();
        let ended = self.thread.take().expect("it is dropped once").join();
        assert!(ended.is_ok() || thread::panicking(), "the fake servidor panicked");
    }
}

fn serve(mut net: ZmqNet, broker: SocketAddr, name: &str, shared: &Shared) {
    let socket = net.open(Kind::Dealer, &SocketOptions::default()).expect("a socket");
    net.connect(socket, broker).expect("an address");
    let mut ready = Vec::new();
    let mut next_heartbeat = Instant::now();
    while !shared.gone.load(Ordering::SeqCst) {
        net.wait(Some(next_heartbeat.saturating_duration_since(Instant::now())), &mut ready);
        if Instant::now() >= next_heartbeat {
            next_heartbeat = Instant::now() + Duration::from_millis(50);
            let (state, name) = (State::Serving, name.to_owned());
            let heartbeat = ServidorHeartbeat { state, coordinates: false, incarnation: 1, index: 0, name };
            // This fails while the broker cannot be reached; the next heartbeat will do.
            let _ = net.send(socket, ToBroker::Heartbeat(heartbeat).encode());
        }
        while let Some(frames) = net.receive(socket) {
            let ToServidor::Dispatch { dispatch, payload } = ToServidor::decode(frames).expect("an envelope")
            else {
                continue;
            };
            let is_mute = shared.mute.load(Ordering::SeqCst);
            shared.taken.fetch_add(1, Ordering::SeqCst);
            if !is_mute {
                let answer = ToBroker::Answer { ticket: dispatch.ticket, index: dispatch.counter, payload };
                net.send(socket, answer.encode()).expect("the broker reads");
            }
        }
    }
}
