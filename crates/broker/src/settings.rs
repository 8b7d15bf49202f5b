use std::net::{IpAddr, SocketAddr};
use std::time::Duration;

use papo_service::keys::Mode;
use papo_service::{Mistake, RateLimit, Settings, duration};
use papo_transport::Share;

use crate::dispatcher::Policy;

/// Accepts clients' requests and distributes them over the live servidores.
///
/// Clients connect a REQ socket to --client-port, servidores a DEALER to --servidor-port. A servidor sends a heartbeat every
/// 100 ms; after 400 ms of silence it gets no more requests. If a servidor dies, withdraws or takes longer than a second for a
/// request, the request goes to another one under the same id, so that it takes effect once. Every client gets an answer: from
/// a servidor, or an error from the broker after --deadline at the latest.
///
/// Run as many brokers as you like; they do not know each other. On SIGTERM a broker answers the open requests, and ends as
/// soon as no more arrive. In the second half of --grace it refuses new ones.
#[derive(Clone, Debug, clap::Parser)]
#[command(name = "broker", version)]
pub struct BrokerSettings {
    /// IP address to listen on; 0.0.0.0 for all addresses, :: for all including IPv6
    #[arg(long, value_name = "IP", default_value = "0.0.0.0")]
    pub listen: IpAddr,
    /// Port for clients
    #[arg(long, value_name = "PORT", default_value_t = 5557)]
    pub client_port: u16,
    /// Port for servidores
    #[arg(long, value_name = "PORT", default_value_t = 5558)]
    pub servidor_port: u16,
    /// Whether clients without keys are accepted; without --keys everybody is
    #[arg(long, value_enum, default_value_t = Mode::Strict)]
    pub mode: Mode,
    /// How long a client waits for a servidor's answer before it gets an error
    #[arg(long, value_name = "TIME", default_value = "5s", value_parser = duration)]
    pub deadline: Duration,
    /// Unanswered requests that one servidor may have; more wait in the broker
    #[arg(long, value_name = "N", default_value_t = 4096)]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=100_000))]
    pub max_in_flight: u32,
    /// Requests that may wait for a servidor with room; more are refused at once
    #[arg(long, value_name = "N", default_value_t = 16_384)]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    pub max_waiting: u32,
    /// Memory that open requests may take, in MiB; more are refused at once
    #[arg(long, value_name = "MIB", default_value_t = 64)]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    pub max_memory: u32,
    /// Connections per client address, or per /64 network with IPv6; 0 is no limit. Everybody behind a NAT shares one address
    #[arg(long, value_name = "N", default_value_t = 1000)]
    #[arg(value_parser = clap::value_parser!(u32).range(0..=1_000_000))]
    pub connections_per_address: u32,
    /// Requests per second that a client may send on one connection, each counted once per KiB; 0 is no limit
    #[arg(long, value_name = "N", default_value_t = 1000)]
    #[arg(value_parser = clap::value_parser!(u32).range(0..=1_000_000))]
    pub rate_limit: u32,
    /// Requests that one connection may send in a burst after a pause
    #[arg(long, value_name = "N", default_value_t = 2000)]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    pub rate_burst: u32,
    /// How long the broker may take to answer open requests after SIGTERM
    #[arg(long, value_name = "TIME", default_value = "2s", value_parser = duration)]
    pub grace: Duration,
}

impl Settings for BrokerSettings {
    fn listens_on(&self) -> Option<IpAddr> {
        Some(self.listen)
    }

    fn mistakes(&self) -> Vec<Mistake> {
        let mut mistakes = Vec::new();
        if self.client_port == self.servidor_port && self.client_port != 0 {
            mistakes.push(Mistake::new("servidor-port", "must not be the same as client-port"));
        }
        if self.deadline < Duration::from_millis(500) {
            mistakes.push(Mistake::new(
                "deadline",
                "must be 500ms or more: a dead servidor is noticed after 400ms",
            ));
        }
        mistakes
    }
}

impl BrokerSettings {
    /// Returns the address that clients connect to.
    pub fn client_address(&self) -> SocketAddr {
        SocketAddr::new(self.listen, self.client_port)
    }

    /// Returns the address that servidores connect to.
    pub fn servidor_address(&self) -> SocketAddr {
        SocketAddr::new(self.listen, self.servidor_port)
    }

    /// Returns the share of the clients' connections that one address may have.
    pub fn share(&self) -> Share {
        Share::of_clients(count(self.connections_per_address))
    }

    /// Returns the policy of the dispatcher.
    pub fn policy(&self) -> Policy {
        Policy {
            deadline: self.deadline,
            most_in_flight: count(self.max_in_flight),
            most_waiting: count(self.max_waiting),
            most_bytes: count(self.max_memory) << 20,
            rate: RateLimit::new(self.rate_limit, self.rate_burst),
            keyless: self.mode.admits_keyless(),
            ..Policy::default()
        }
    }
}

fn count(number: u32) -> usize {
    usize::try_from(number).expect("a word has 32 bits or more")
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;

    fn mistakes(arguments: &[&str]) -> Vec<String> {
        let settings =
            BrokerSettings::try_parse_from([&["broker"], arguments].concat()).expect("each key is right");
        settings.mistakes().iter().map(ToString::to_string).collect()
    }

    #[test]
    fn the_defaults_are_those_of_the_wire_protocol() {
        let settings = BrokerSettings::try_parse_from(["broker"]).expect("no key is required");
        assert!(settings.mistakes().is_empty());
        assert_eq!(settings.client_address().to_string(), "0.0.0.0:5557");
        assert_eq!(settings.servidor_address().to_string(), "0.0.0.0:5558");
        assert_eq!(settings.policy().deadline, Duration::from_secs(5));
    }

    #[test]
    fn conflicting_settings_are_rejected() {
        assert_eq!(mistakes(&["--client-port=1", "--servidor-port=1"]).len(), 1);
        assert_eq!(mistakes(&["--client-port=0", "--servidor-port=0"]).len(), 0);
        let mistakes = mistakes(&["--deadline=499ms"]);
        assert!(mistakes[0].starts_with("deadline: must be 500ms or more"), "{mistakes:?}");
    }

    #[test]
    fn a_rate_limit_of_zero_disables_the_limit() {
        let settings = BrokerSettings::try_parse_from(["broker", "--rate-limit=0"]).expect("right");
        assert_eq!(settings.policy().rate, None);
    }
}
