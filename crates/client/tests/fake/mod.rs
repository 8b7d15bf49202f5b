//! A fake chat for tests of clients: one state, and any number of brokers and proxies in front of it, each of which can
//! be silenced, stopped and restarted.

mod chat;
mod front;
#[path = "../../../../testing/kit/src/cluster/ports.rs"]
mod ports;

use std::net::SocketAddr;
use std::sync::{Arc, Mutex, MutexGuard};

use papo_transport::{Frames, ZmqContext, ZmqNet};

pub use self::chat::FakeChat;
use self::front::{FakeService, Front};

pub struct Fake {
    context: ZmqContext,
    chat: Arc<Mutex<FakeChat>>,
    brokers: Vec<Front>,
    proxies: Arc<Mutex<Vec<Front>>>,
}

impl Fake {
    pub fn start(brokers: usize, proxies: usize) -> Self {
        let mut fake = Self {
            context: ZmqContext::new(),
            chat: Arc::default(),
            brokers: Vec::new(),
            proxies: Arc::default(),
        };
        let any = SocketAddr::from(([127, 0, 0, 1], 0));
        for _ in 0..proxies {
            let front = Front::start(fake.net(), any, FakeService::Proxy);
            fake.lock_proxies().push(front);
        }
        for _ in 0..brokers {
            // Nobody else takes this port while the broker is stopped.
            let front = fake.broker(SocketAddr::from(([127, 0, 0, 1], ports::free_port())));
            fake.brokers.push(front);
        }
        fake
    }

    pub fn broker_address(&self, number: usize) -> SocketAddr {
        self.brokers[number].address
    }

    pub fn proxy_address(&self, number: usize) -> SocketAddr {
        self.lock_proxies()[number].address
    }

    /// The state, to inspect it or to change it unnoticed.
    pub fn chat(&self) -> MutexGuard<'_, FakeChat> {
        self.chat.lock().expect("no test has failed")
    }

    /// Makes a broker ignore requests, which then have no effect.
    pub fn silence_broker(&self, number: usize, silent: bool) {
        self.brokers[number].silence(silent);
    }

    /// Makes a proxy publish nothing.
    pub fn silence_proxy(&self, number: usize, silent: bool) {
        self.lock_proxies()[number].silence(silent);
    }

    pub fn stop_broker(&mut self, number: usize) {
        self.brokers[number].stop();
    }

    /// Restarts it at the same address.
    pub fn start_broker(&mut self, number: usize) {
        let address = self.brokers[number].address;
        self.brokers[number] = self.broker(address);
    }

    /// Publishes a message from another user.
    pub fn say(&self, from: &str, channel: &str, text: &str) {
        let mut chat = self.chat();
        self.send(&chat.publish(from, channel, text));
    }

    /// Sends a publication, which is lost for a client whose subscription has not arrived yet.
    pub fn send(&self, frames: &Frames) {
        self.lock_proxies().iter().for_each(|proxy| proxy.send(frames.clone()));
    }

    /// Publishes a private message from another user.
    pub fn whisper(&self, from: &str, to: &str, text: &str) {
        let mut chat = self.chat();
        self.send(&chat.message(from, to, text));
    }

    fn broker(&self, address: SocketAddr) -> Front {
        let (chat, proxies) = (Arc::clone(&self.chat), Arc::clone(&self.proxies));
        let serve = move |payload: &[u8]| {
            let mut chat = chat.lock().expect("no test has failed");
            let (reply, published) = chat.serve(payload);
            // Sent while the chat is locked, so that everything is published in log order.
            if let Some(frames) = published {
                let proxies = proxies.lock().expect("no test has failed");
                proxies.iter().for_each(|proxy| proxy.send(frames.clone()));
            }
            reply
        };
        Front::start(self.net(), address, FakeService::Broker(Box::new(serve)))
    }

    fn net(&self) -> ZmqNet {
        ZmqNet::new(&self.context).expect("a net")
    }

    fn lock_proxies(&self) -> MutexGuard<'_, Vec<Front>> {
        self.proxies.lock().expect("no test has failed")
    }
}
