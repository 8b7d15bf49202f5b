//! The configuration with which Papo starts LiveKit.

use std::net::{IpAddr, Ipv4Addr};

use serde_json::json;

use crate::{KEY_NAME, Secret};

/// The usual port of LiveKit's API and signalling. Only gateways and servidores may reach it.
pub const API_PORT: u16 = 7880;
/// The usual port to which browsers send media, over UDP or TCP.
pub const MEDIA_PORT: u16 = 7881;

/// With an empty list, LiveKit gives browsers the STUN servers of Google and Twilio. Nothing needs to listen here.
const NO_STUN_SERVER: &str = "127.0.0.1:3478";

/// Where LiveKit listens.
#[derive(Clone, Debug)]
pub struct ServerConfig {
    /// The address to which browsers send media.
    pub address: IpAddr,
    /// The port for media, for both UDP and TCP.
    pub media_port: u16,
    /// The address on which the API listens. `None` means all addresses.
    pub listen: Option<IpAddr>,
    /// The port of the API.
    pub api_port: u16,
}

impl ServerConfig {
    /// Has the usual ports, and an API that only this machine can reach.
    pub const fn new(address: IpAddr) -> Self {
        let listen = Some(IpAddr::V4(Ipv4Addr::LOCALHOST));
        Self { address, media_port: MEDIA_PORT, listen, api_port: API_PORT }
    }

    /// Returns the text for LiveKit's `--config` file, or for `LIVEKIT_CONFIG`. It contains the secret.
    pub fn render(&self, secret: &Secret) -> String {
        let mut config = json!({
            "port": self.api_port,
            "keys": {KEY_NAME: secret.expose()},
            // At `info`, LiveKit logs each of the coordinator's polls.
            "logging": {"level": "warn"},
            // After a restart, the returning browsers create their room again.
            "room": {"auto_create": true},
            "rtc": {
                "udp_port": self.media_port,
                "tcp_port": self.media_port,
                "node_ip": self.address,
                "use_external_ip": false,
                "stun_servers": [NO_STUN_SERVER],
            },
        });
        if let Some(listen) = self.listen {
            config["bind_addresses"] = json!([listen]);
        }
        if self.is_for_this_machine_only() {
            let prefix_length = if self.address.is_ipv4() { 32 } else { 128 };
            let rtc = &mut config["rtc"];
            rtc["enable_loopback_candidate"] = json!(true);
            rtc["ips"] = json!({"includes": [format!("{}/{prefix_length}", self.address)]});
            // The TCP port would listen on every address.
            rtc["tcp_port"] = json!(0);
        }
        format!("{config:#}\n")
    }

    /// In a container, media for the host's loopback address arrives on another interface, like the requests to the API.
    fn is_for_this_machine_only(&self) -> bool {
        self.address.is_loopback() && self.listen.is_some_and(|listen| listen.is_loopback())
    }
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::*;

    const SECRET: &str = "0123456789abcdef0123456789abcdef";

    fn rendered(config: &ServerConfig) -> Value {
        serde_json::from_str(&config.render(&SECRET.parse().unwrap())).unwrap()
    }

    #[test]
    fn media_has_one_port_number_and_needs_no_third_party() {
        let config = rendered(&ServerConfig::new("192.0.2.7".parse().unwrap()));
        let expected = json!({
            "udp_port": 7881,
            "tcp_port": 7881,
            "node_ip": "192.0.2.7",
            "use_external_ip": false,
            "stun_servers": ["127.0.0.1:3478"],
        });
        assert_eq!(config["rtc"], expected);
        assert_eq!(config["keys"], json!({"papo": SECRET}));
        assert_eq!(config["bind_addresses"], json!(["127.0.0.1"]));
    }

    #[test]
    fn a_server_for_this_machine_listens_nowhere_else() {
        let config = rendered(&ServerConfig::new(Ipv4Addr::LOCALHOST.into()));
        assert_eq!(config["rtc"]["ips"], json!({"includes": ["127.0.0.1/32"]}));
        assert_eq!(config["rtc"]["tcp_port"], 0);
    }

    #[test]
    fn a_container_takes_media_that_is_forwarded_from_the_hosts_loopback() {
        let config =
            rendered(&ServerConfig { listen: None, ..ServerConfig::new(Ipv4Addr::LOCALHOST.into()) });
        assert_eq!(config["rtc"].get("ips"), None);
        assert_eq!(config["rtc"]["tcp_port"], 7881);
    }
}
