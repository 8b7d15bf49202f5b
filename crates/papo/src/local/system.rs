//! The programs to run, and their command lines.

use std::ffi::OsString;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::{Path, PathBuf};

use clap::ValueEnum;
use papo_protocol::RegistrationRule;
use papo_service::keys::{self, Mode};
use papo_service::{Failure, Ports};
use papo_transport::HostPort;

use super::calls::CallServer;

/// The system to run.
#[derive(Clone, Copy, Debug)]
pub(super) struct System<'a> {
    pub(super) home: &'a Path,
    /// The directory of separate programs, to run in place of those that are built in.
    pub(super) programs: Option<&'a Path>,
    pub(super) ports: Ports,
    pub(super) servidores: u16,
    pub(super) brokers: u16,
    pub(super) proxies: u16,
    pub(super) mode: Mode,
    pub(super) registration: RegistrationRule,
    /// The address for browsers.
    pub(super) web: SocketAddr,
    /// The files of the page's certificate and of its key.
    pub(super) certificate: Option<(&'a Path, &'a Path)>,
    pub(super) call_url: Option<&'a str>,
    pub(super) calls: Option<&'a CallServer>,
    /// The command that lets other computers reach the page.
    pub(super) share_command: Option<&'a str>,
    /// The servidores' flags for Web Push and files, with their values.
    pub(super) passed_on: &'a [(&'static str, String)],
}

/// A program to run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Program {
    /// A unique name: the service, with its number if there may be several.
    pub(super) name: String,
    /// Only the name, if it is built in.
    pub(super) path: PathBuf,
    pub(super) arguments: Vec<OsString>,
    pub(super) listens: Vec<(&'static str, SocketAddr)>,
    /// Determines when it is stopped.
    pub(super) stop: StopOrder,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum StopOrder {
    /// Stopped first, because it needs the others to answer requests in flight.
    First,
    /// Stopped last.
    Last,
    /// Killed at the end. LiveKit stores nothing, and after SIGTERM it would wait until all calls are over.
    Killed,
}

/// The address at which a browser on this machine opens the page.
pub(super) fn page_address(mut web: SocketAddr, has_certificate: bool) -> String {
    if web.ip().is_unspecified() {
        web.set_ip(Ipv4Addr::LOCALHOST.into());
    }
    format!("{}://{web}", if has_certificate { "https" } else { "http" })
}

impl System<'_> {
    /// Fails if programs are missing or ports are in use, and reports all such problems at once.
    pub(super) fn check(&self, with_client: bool) -> Result<(), Failure> {
        let mut obstacles = Vec::new();
        let mut programs: Vec<PathBuf> = self.services().into_iter().map(|program| program.path).collect();
        programs.extend(with_client.then(|| self.client().path));
        programs.dedup();
        for path in programs.iter().filter(|path| self.programs.is_some() && !path.is_file()) {
            obstacles.push(format!("{} is not there: build it, or leave out --programs", path.display()));
        }
        for program in self.services() {
            for (purpose, address) in program.listens {
                if let Err(error) = TcpListener::bind(address) {
                    obstacles.push(format!("{}: port {} ({purpose}): {error}", program.name, address.port()));
                }
            }
        }
        if obstacles.is_empty() {
            return Ok(());
        }
        let hint = "another system may be running; `--ports` chooses other ports, as `--ports 15555`";
        Err(Failure::config(format!("nothing was started\n  {}\n  {hint}", obstacles.join("\n  "))))
    }

    /// The path of a key file.
    pub(super) fn keys(&self, name: &str) -> PathBuf {
        self.home.join(keys::FOLDER).join(name)
    }

    /// The services, in the order in which they start.
    pub(super) fn services(&self) -> Vec<Program> {
        let proxies = (1..=self.proxies).map(|number| self.proxy(number));
        let brokers = (1..=self.brokers).map(|number| self.broker(number));
        let servidores = (1..=self.servidores).map(|number| self.servidor(number));
        let first = std::iter::once(self.referencia()).chain(proxies).chain(brokers);
        first.chain(self.calls.map(CallServer::program)).chain(servidores).chain([self.gateway()]).collect()
    }

    /// The names and addresses of all servidores.
    pub(super) fn servidores(&self) -> Vec<(String, HostPort)> {
        (1..=self.servidores).map(|n| (servidor_name(n), self.ports.servidor(n).into())).collect()
    }

    /// The client for the terminal.
    pub(super) fn client(&self) -> Program {
        self.program("cliente", "cliente", &self.ways_in(), Vec::new(), StopOrder::Last)
    }

    fn gateway(&self) -> Program {
        let [brokers, proxies] = self.ways_in();
        // The gateway only asks for an invitation. The servidores decide whose invitations count.
        let registration = match self.registration {
            RegistrationRule::Closed => "invite",
            rule => rule.into(),
        };
        let mut options = vec![
            brokers,
            proxies,
            ("listen", self.web.to_string()),
            ("registration", registration.to_owned()),
        ];
        if let Some((chain, key)) = self.certificate {
            options.push(("certificate", chain.display().to_string()));
            options.push(("certificate-key", key.display().to_string()));
        }
        options.extend(self.call_url.map(|url| ("call-url", url.to_owned())));
        if let Some(calls) = self.calls {
            options.extend(calls.api_flags());
            options.extend(calls.browser_flags());
        }
        options.extend(self.share_command.map(|command| ("share-command", command.to_owned())));
        // A separate gateway may be of a release that lacks the flag.
        if self.programs.is_none() {
            options.extend(self.passed_on.iter().find(|(flag, _)| *flag == "page-url").cloned());
        }
        self.program("gateway", "gateway", &options, vec![("browsers", self.web)], StopOrder::Last)
    }

    /// The addresses for clients.
    fn ways_in(&self) -> [(&'static str, String); 2] {
        let brokers = list((1..=self.brokers).map(|number| self.ports.broker_clients(number)));
        let proxies = list((1..=self.proxies).map(|number| self.ports.proxy_subscribers(number)));
        [("broker", brokers), ("proxy", proxies)]
    }

    fn mode(&self) -> String {
        self.mode.to_possible_value().expect("every mode has a name").get_name().to_owned()
    }

    fn referencia(&self) -> Program {
        let address = self.ports.referencia();
        let options = [("listen", address.ip().to_string()), ("port", address.port().to_string())];
        self.program("referencia", "referencia", &options, vec![("servidores", address)], StopOrder::Last)
    }

    fn proxy(&self, number: u16) -> Program {
        let (publishers, subscribers) =
            (self.ports.proxy_publishers(number), self.ports.proxy_subscribers(number));
        let options = [
            ("listen", publishers.ip().to_string()),
            ("mode", self.mode()),
            ("publisher-port", publishers.port().to_string()),
            ("subscriber-port", subscribers.port().to_string()),
        ];
        let listens = vec![("publishers", publishers), ("subscribers", subscribers)];
        self.program("proxy", &numbered("proxy", number, self.proxies), &options, listens, StopOrder::Last)
    }

    fn broker(&self, number: u16) -> Program {
        let (clients, servidores) = (self.ports.broker_clients(number), self.ports.broker_servidores(number));
        let options = [
            ("listen", clients.ip().to_string()),
            ("mode", self.mode()),
            ("client-port", clients.port().to_string()),
            ("servidor-port", servidores.port().to_string()),
        ];
        let listens = vec![("clients", clients), ("servidores", servidores)];
        self.program("broker", &numbered("broker", number, self.brokers), &options, listens, StopOrder::Last)
    }

    fn servidor(&self, number: u16) -> Program {
        let name = servidor_name(number);
        let (address, replication) = (self.ports.servidor(number), self.ports.replication(number));
        let others = (1..=self.servidores).filter(|other| *other != number);
        let names: Vec<String> = (1..=self.servidores).map(servidor_name).collect();
        let options = [
            ("name", name.clone()),
            ("data", self.home.join(&name).display().to_string()),
            ("listen", address.ip().to_string()),
            ("port", address.port().to_string()),
            ("replication-port", replication.port().to_string()),
            ("advertise", address.to_string()),
            ("broker", list((1..=self.brokers).map(|number| self.ports.broker_servidores(number)))),
            ("proxy", list((1..=self.proxies).map(|number| self.ports.proxy_publishers(number)))),
            ("referencia", self.ports.referencia().to_string()),
            ("peers", list(others.map(|other| self.ports.servidor(other)))),
            ("genesis", names.join(",")),
            ("registration", <&str>::from(self.registration).to_owned()),
        ];
        let mut options = [&options[..], self.passed_on].concat();
        options.extend(self.calls.into_iter().flat_map(CallServer::api_flags));
        let listens = vec![("servidores", address), ("replication", replication)];
        let mut program = self.program("servidor", &name, &options, listens, StopOrder::First);
        // Separate programs may be of a release that lacks the flag.
        program.arguments.extend(self.programs.is_none().then(|| "--expect-gateway".into()));
        program
    }

    fn program(
        &self,
        program: &str,
        name: &str,
        options: &[(&str, String)],
        listens: Vec<(&'static str, SocketAddr)>,
        stop: StopOrder,
    ) -> Program {
        let given = options.iter().filter(|(_, value)| !value.is_empty());
        let mut arguments: Vec<OsString> =
            given.map(|(key, value)| format!("--{key}={value}").into()).collect();
        let keys = match program {
            "cliente" => keys::CLIENTS,
            "gateway" => keys::GATEWAYS,
            _ => keys::SERVICES,
        };
        arguments.push(format!("--keys={}", self.keys(keys).display()).into());
        // These logs are read by people, even though they are files.
        arguments.push("--log-format=human".into());
        let path = self.programs.map_or_else(|| program.into(), |programs| programs.join(program));
        Program { name: name.to_owned(), path, arguments, listens, stop }
    }
}

/// The name of a servidor, which is also the name of its data directory.
pub(crate) fn servidor_name(number: u16) -> String {
    format!("servidor-{number}")
}

fn numbered(service: &str, number: u16, of: u16) -> String {
    if of == 1 { service.to_owned() } else { format!("{service}-{number}") }
}

fn list(addresses: impl Iterator<Item = SocketAddr>) -> String {
    addresses.map(|address| address.to_string()).collect::<Vec<_>>().join(",")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn system(home: &Path, lowest: u16) -> System<'_> {
        System {
            home,
            programs: Some(home),
            ports: Ports::new(lowest),
            servidores: 3,
            brokers: 2,
            proxies: 1,
            mode: Mode::Open,
            registration: RegistrationRule::Open,
            web: Ports::new(lowest).web(),
            certificate: None,
            call_url: None,
            calls: None,
            share_command: None,
            passed_on: &[],
        }
    }

    #[test]
    fn every_service_gets_the_addresses_of_the_others() {
        let push = [("push-delay", "1s".to_owned())];
        let system = System { passed_on: &push, ..system(Path::new("data"), 5555) };
        let names: Vec<String> = system.services().into_iter().map(|program| program.name).collect();
        assert_eq!(
            names,
            [
                "referencia",
                "proxy",
                "broker-1",
                "broker-2",
                "servidor-1",
                "servidor-2",
                "servidor-3",
                "gateway"
            ]
        );
        let second = &system.services()[5];
        for argument in [
            "--name=servidor-2",
            "--data=data/servidor-2",
            "--port=5590",
            "--advertise=127.0.0.1:5590",
            "--broker=127.0.0.1:5558,127.0.0.1:5758",
            "--proxy=127.0.0.1:5555",
            "--peers=127.0.0.1:5580,127.0.0.1:5600",
            "--genesis=servidor-1,servidor-2,servidor-3",
            "--push-delay=1s",
        ] {
            assert!(
                second.arguments.contains(&argument.into()),
                "{argument} is not in {:?}",
                second.arguments
            );
        }
    }

    #[test]
    fn the_gateway_gets_the_certificate() {
        let certificate = Some((Path::new("chain.pem"), Path::new("key.pem")));
        let gateway = System { certificate, ..system(Path::new("data"), 5555) }.gateway();
        for argument in ["--certificate=chain.pem", "--certificate-key=key.pem"] {
            assert!(gateway.arguments.contains(&argument.into()), "{:?}", gateway.arguments);
        }
    }

    #[test]
    fn a_lone_servidor_has_no_peers() {
        let system = System { servidores: 1, ..system(Path::new("data"), 5555) };
        let servidor = &system.services()[4];
        assert_eq!(servidor.name, "servidor-1");
        assert!(!servidor.arguments.iter().any(|argument| argument.to_string_lossy().starts_with("--peers")));
    }

    #[test]
    fn all_obstacles_are_reported_before_anything_starts() {
        let home = tempfile::tempdir().expect("a directory");
        let taken = TcpListener::bind("127.0.0.1:0").expect("a port");
        let port = taken.local_addr().expect("an address").port();
        // Clients of the first broker are two above the lowest.
        let failure = system(home.path(), port - 2).check(true).expect_err("obstacles").to_string();
        assert!(failure.contains(&format!("broker-1: port {port} (clients)")), "{failure}");
        assert!(
            failure.contains("servidor is not there") && failure.contains("cliente is not there"),
            "{failure}"
        );
    }
}
