use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::PathBuf;

use papo_client::ClientSettings;
use papo_transport::{HostPort, ZmqContext};

/// The addresses of the cluster under test. They are numeric, and stay valid during the whole drill even if pods are replaced.
#[derive(Clone, Debug, Default)]
pub struct Reach {
    /// The clients' side of the brokers. A client uses one address at a time, and another one as soon as that fails, so with two
    /// addresses both are used. If an address leads to several brokers, a client reaches one of them at a time.
    pub brokers: Vec<HostPort>,
    /// The subscribers' side of the proxies. Clients subscribe to all of them, and show duplicates once.
    pub proxies: Vec<HostPort>,
    /// Every expected servidor by its name. Each has an address of its own.
    pub servidores: BTreeMap<String, SocketAddr>,
    /// The context for sockets, which has the keys.
    pub context: ZmqContext,
    /// The file with the keys, for programs. Empty if there are none.
    pub keys: PathBuf,
}

impl Reach {
    /// Returns the settings for the client library.
    pub(crate) fn client_settings(&self) -> ClientSettings {
        ClientSettings::new(&self.brokers, &self.proxies)
    }
}
