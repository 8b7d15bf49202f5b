use std::net::{IpAddr, SocketAddr};

use papo_service::keys::Mode;
use papo_service::{Mistake, Settings};

/// Forwards what servidores publish to the subscribers.
///
/// Servidores connect a PUB socket to --publisher-port, clients a SUB socket to --subscriber-port. Each message is forwarded
/// once and in the order of the log, however many servidores publish it. A subscriber that is too slow misses messages (our
/// clients notice and fetch them), and never slows down the others.
///
/// A subscription must be a complete topic: a channel's name, user:NAME, servers or tip:TOPIC. It receives only that topic, in
/// any spelling of the name. Everything else (such as the empty one, or user: alone) is refused. ZeroMQ cannot tell the
/// subscriber; the log and the metrics show it.
///
/// Run as many proxies as you like: servidores publish to all of them, a client needs one.
#[derive(Clone, Debug, clap::Parser)]
#[command(name = "proxy", version)]
pub struct ProxySettings {
    /// IP address to listen on; 0.0.0.0 for all addresses, :: for all including IPv6
    #[arg(long, value_name = "IP", default_value = "0.0.0.0")]
    pub listen: IpAddr,
    /// Port for servidores
    #[arg(long, value_name = "PORT", default_value_t = 5555)]
    pub publisher_port: u16,
    /// Port for subscribers
    #[arg(long, value_name = "PORT", default_value_t = 5556)]
    pub subscriber_port: u16,
    /// Whether clients without keys are accepted; without --keys everybody is
    #[arg(long, value_enum, default_value_t = Mode::Strict)]
    pub mode: Mode,
    /// Connections per client address, or per /64 network with IPv6; 0 is no limit. Everybody behind a NAT shares one address
    #[arg(long, value_name = "N", default_value_t = 1000)]
    #[arg(value_parser = clap::value_parser!(u32).range(0..=1_000_000))]
    pub connections_per_address: u32,
    /// Messages that are queued for a slow subscriber; it misses the rest
    #[arg(long, value_name = "N", default_value_t = 10_000)]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    pub subscriber_queue: u32,
    /// A flag of release 3e71388, which is only there to refuse `strict`
    #[arg(long, hide = true, value_parser = subscriptions)]
    pub subscriptions: Option<String>,
}

/// Ignoring `strict` would show private messages to subscribers who could not have them before.
fn subscriptions(rules: &str) -> Result<String, &'static str> {
    match rules {
        "open" => Ok(rules.to_owned()),
        _ => Err(
            "only `open` is left. In place of `strict`, have users set a password, which makes the topic of their private \
             messages secret, and refuse clients without keys with `--mode strict`. Then remove this setting",
        ),
    }
}

impl Settings for ProxySettings {
    fn listens_on(&self) -> Option<IpAddr> {
        Some(self.listen)
    }

    fn mistakes(&self) -> Vec<Mistake> {
        let mut mistakes = Vec::new();
        if self.publisher_port == self.subscriber_port && self.publisher_port != 0 {
            mistakes.push(Mistake::new("subscriber-port", "must not be the same as publisher-port"));
        }
        mistakes
    }
}

impl ProxySettings {
    /// Returns the address that servidores connect to.
    pub fn publisher_address(&self) -> SocketAddr {
        SocketAddr::new(self.listen, self.publisher_port)
    }

    /// Returns the address that subscribers connect to.
    pub fn subscriber_address(&self) -> SocketAddr {
        SocketAddr::new(self.listen, self.subscriber_port)
    }
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;

    #[test]
    fn the_defaults_are_those_of_the_wire_protocol() {
        let settings = ProxySettings::try_parse_from(["proxy"]).expect("no key is required");
        assert!(settings.mistakes().is_empty());
        assert_eq!(settings.publisher_address().to_string(), "0.0.0.0:5555");
        assert_eq!(settings.subscriber_address().to_string(), "0.0.0.0:5556");
    }

    #[test]
    fn the_same_port_for_both_sides_is_rejected() {
        let arguments = ["proxy", "--publisher-port=1", "--subscriber-port=1"];
        let settings = ProxySettings::try_parse_from(arguments).expect("each key is right");
        assert_eq!(settings.mistakes().len(), 1);
    }
}
