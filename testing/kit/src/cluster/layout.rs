//! Which processes run, where each of them listens, and which addresses each is given.

use std::collections::BTreeMap;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;

use papo_service::keys;
use papo_transport::ZmqContext;

use super::{Process, free_port};
use crate::Reach;

/// The name for all clients together in a `Route`.
pub const CLIENTS: &str = "clients";
/// The name of the referencia.
pub const REFERENCIA: &str = "referencia";

/// The number of processes of each kind. There is always one referencia.
#[derive(Clone, Copy, Debug)]
pub struct Shape {
    /// `servidor-1`, `servidor-2`, ...
    pub servidores: u8,
    /// The number of further servidores that are no founders. They are not started automatically, nor expected to be members.
    pub newcomers: u8,
    /// `broker-1`, ...
    pub brokers: u8,
    /// `proxy-1`, ...
    pub proxies: u8,
}

impl Default for Shape {
    /// The default deployment.
    fn default() -> Self {
        Self { servidores: 3, newcomers: 0, brokers: 2, proxies: 2 }
    }
}

impl Shape {
    /// Returns the names of the founders.
    pub fn servidores(self) -> Vec<String> {
        numbered("servidor", self.servidores)
    }

    /// Returns the names of the brokers.
    pub fn brokers(self) -> Vec<String> {
        numbered("broker", self.brokers)
    }

    /// Returns the names of the proxies.
    pub fn proxies(self) -> Vec<String> {
        numbered("proxy", self.proxies)
    }

    /// Returns the names of all processes that are no servidores.
    pub fn front(self) -> Vec<String> {
        [self.brokers(), self.proxies(), vec![REFERENCIA.to_owned()]].concat()
    }

    fn all_servidores(self) -> Vec<String> {
        numbered("servidor", self.servidores + self.newcomers)
    }
}

fn numbered(role: &str, count: u8) -> Vec<String> {
    (1..=count).map(|n| format!("{role}-{n}")).collect()
}

/// Returns the address at which `from` reaches a port of `to`. All processes reach a servidor at the same address, so `from` is
/// `None` for servidores. Both ports of a servidor must be on the same host under their own numbers.
pub type Route<'a> = &'a dyn Fn(Option<&str>, &str, u16) -> SocketAddr;

/// Returns this port on 127.0.0.1, which is the route if nothing lies in between.
pub fn local(port: u16) -> SocketAddr {
    SocketAddr::from((Ipv4Addr::LOCALHOST, port))
}

/// The ports that processes listen on.
#[derive(Debug)]
pub(super) struct Ports {
    /// The two ports of each process. Servidor: requests and replication. Broker: clients and servidores. Proxy: subscribers and
    /// publishers. Referencia: the same port twice.
    own: BTreeMap<String, (u16, u16)>,
    /// The ports for probes and metrics.
    http: BTreeMap<String, u16>,
}

impl Ports {
    pub(super) fn choose(shape: Shape) -> Self {
        let names = || shape.all_servidores().into_iter().chain(shape.front());
        let two = |name: String| {
            let one = free_port();
            let other = if name == REFERENCIA { one } else { free_port() };
            (name, (one, other))
        };
        Self { own: names().map(two).collect(), http: names().map(|name| (name, free_port())).collect() }
    }

    /// Returns the two ZeroMQ ports of a process.
    #[track_caller]
    pub(super) fn own(&self, name: &str) -> (u16, u16) {
        *self.own.get(name).unwrap_or_else(|| panic!("there is no {name}"))
    }

    #[track_caller]
    pub(super) fn http(&self, name: &str) -> u16 {
        *self.http.get(name).unwrap_or_else(|| panic!("there is no {name}"))
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &String> {
        self.own.keys()
    }
}

/// Returns all processes, not started yet, and the addresses for clients and for direct requests to servidores.
pub(super) fn lay_out(shape: Shape, ports: &Ports, folder: &Path, route: Route<'_>) -> (Vec<Process>, Reach) {
    let advertised: BTreeMap<String, SocketAddr> = shape
        .all_servidores()
        .into_iter()
        .map(|name| {
            let (direct, replication) = ports.own(&name);
            route(None, &name, replication);
            let address = route(None, &name, direct);
            (name, address)
        })
        .collect();
    let keys = keys(folder);
    keys::create(keys.parent().expect("it is in a directory")).expect("the folder is new");
    let context = ZmqContext::with_keys(keys::read(&keys).expect("they were just made"));
    let context = context.expect("libzmq has CURVE");
    let make = |name: &str, binary: &str, mut arguments: Vec<String>| {
        arguments.extend(["--listen=127.0.0.1".to_owned(), "--log-format=human".to_owned()]);
        arguments.push(format!("--http=127.0.0.1:{}", ports.http(name)));
        arguments.push(format!("--keys={}", keys.display()));
        // Clients of the old system have no keys.
        arguments.extend(["broker", "proxy"].contains(&binary).then(|| "--mode=open".to_owned()));
        let mut process = Process::new(name, binary, arguments, folder.join(format!("{name}.log")));
        // Tests register people at any time. This is a variable, so that a test's own flag wins.
        process.set_variable("PAPO_REGISTRATION", "open");
        process
    };
    let two = |name: &str, flags: [&str; 2]| {
        let (one, other) = ports.own(name);
        vec![format!("--{}={one}", flags[0]), format!("--{}={other}", flags[1])]
    };
    let referencia = vec![format!("--port={}", ports.own(REFERENCIA).0)];
    let mut all = vec![make(REFERENCIA, "referencia", referencia)];
    all.extend(
        shape.brokers().iter().map(|name| make(name, "broker", two(name, ["client-port", "servidor-port"]))),
    );
    let proxy_ports = ["subscriber-port", "publisher-port"];
    all.extend(shape.proxies().iter().map(|name| make(name, "proxy", two(name, proxy_ports))));
    for (n, name) in shape.all_servidores().iter().enumerate() {
        let led = |front: Vec<String>| list(front.iter().map(|to| route(Some(name), to, ports.own(to).1)));
        let peers = advertised.iter().filter(|(peer, _)| *peer != name).map(|(_, address)| *address);
        // A servidor that joins later is configured with the longer list of its time.
        let genesis = &shape.all_servidores()[..usize::from(shape.servidores).max(n + 1)];
        let mut arguments = two(name, ["port", "replication-port"]);
        arguments.extend([
            format!("--name={name}"),
            format!("--data={}", data(folder, name).display()),
            format!("--advertise={}", advertised[name]),
            format!("--broker={}", led(shape.brokers())),
            format!("--proxy={}", led(shape.proxies())),
            format!("--referencia={}", led(vec![REFERENCIA.to_owned()])),
            format!("--genesis={}", genesis.join(",")),
            format!("--drill-cut={}", cut(folder, name).display()),
        ]);
        let peers = list(peers);
        arguments.extend((!peers.is_empty()).then(|| format!("--peers={peers}")));
        all.push(make(name, "servidor", arguments));
    }
    let clients = |front: Vec<String>| {
        front.iter().map(|to| route(Some(CLIENTS), to, ports.own(to).0).into()).collect()
    };
    let reach = Reach {
        brokers: clients(shape.brokers()),
        proxies: clients(shape.proxies()),
        servidores: shape
            .servidores()
            .into_iter()
            .map(|name| (name.clone(), local(ports.own(&name).0)))
            .collect(),
        context,
        keys,
    };
    (all, reach)
}

/// Returns the file with the keys of all services.
pub(super) fn keys(folder: &Path) -> std::path::PathBuf {
    folder.join("keys").join(keys::SERVICES)
}

/// Returns the directory that stands for a servidor's disk. It contains the data directory.
pub(super) fn disk(folder: &Path, servidor: &str) -> std::path::PathBuf {
    folder.join("disks").join(servidor)
}

/// Returns the data directory of a servidor.
pub(super) fn data(folder: &Path, servidor: &str) -> std::path::PathBuf {
    disk(folder, servidor).join("data")
}

/// Returns the file that lists the servidores that a servidor is cut off from.
pub(super) fn cut(folder: &Path, servidor: &str) -> std::path::PathBuf {
    folder.join(format!("{servidor}.cut"))
}

fn list(addresses: impl Iterator<Item = SocketAddr>) -> String {
    addresses.map(|address| address.to_string()).collect::<Vec<_>>().join(",")
}
