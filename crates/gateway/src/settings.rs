use std::net::{IpAddr, SocketAddr};
use std::path::PathBuf;
use std::time::Duration;

use papo_livekit::{LiveKitSettings, MEDIA_PORT};
use papo_protocol::RegistrationRule;
use papo_service::{Mistake, Settings};
use papo_transport::HostPort;
use url::{Host, Url};

use crate::CallUrl;
use crate::routes::OidcSettings;

/// Serves the web app
///
/// Run any number of gateways behind one address: if one stops, its tabs continue at another one and lose nothing.
///
/// Without a certificate the web app is served unencrypted. Do that only on this machine, or behind a proxy that has a certificate.
#[derive(Clone, Debug, clap::Parser)]
#[command(name = "gateway", version)]
pub struct GatewaySettings {
    /// Address for browsers
    #[arg(long, value_name = "IP:PORT", default_value = "0.0.0.0:8080")]
    pub listen: SocketAddr,
    /// Brokers, as host:port, separated by commas. All addresses of each name are used
    #[arg(long, value_name = "HOST:PORT", default_value = "broker:5557", value_delimiter = ',')]
    pub broker: Vec<HostPort>,
    /// Proxies, as host:port, separated by commas. The gateway listens to all addresses of each name
    #[arg(long, value_name = "HOST:PORT", default_value = "proxy:5556", value_delimiter = ',')]
    pub proxy: Vec<HostPort>,
    /// Who may register in the web app: whom the servidores allow (`open`), or only people with an invitation (`invite`). With `auto`, a
    /// web app that other machines reach needs invitations, until an administrator or the servidores' flag opens registration
    #[arg(long, value_name = "WHO", default_value = "auto", value_parser = ["auto", "open", "invite"])]
    registration: String,
    /// Certificate chain (PEM). Reloaded when it changes
    #[arg(long, value_name = "FILE", requires = "certificate_key")]
    pub certificate: Option<PathBuf>,
    /// Private key of the certificate (PEM)
    #[arg(long, value_name = "FILE", requires = "certificate")]
    pub certificate_key: Option<PathBuf>,
    /// Maximum number of connections. Further clients are asked to retry later [default: what the memory limit holds, up to 10000 tabs]
    #[arg(long, value_name = "N")]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    pub connections: Option<u32>,
    /// Connections per client address, or per /64 network with IPv6; 0 is no limit. Everybody behind a NAT shares one address
    #[arg(long, value_name = "N", default_value_t = 1000)]
    #[arg(value_parser = clap::value_parser!(u32).range(0..=1_000_000))]
    pub connections_per_address: u32,
    /// Logins from one client address at once; 0 is no limit. After that it gets a sixtieth of them, rounded up, each second.
    /// Single sign-on counts twice
    #[arg(long, value_name = "N", default_value_t = 120)]
    #[arg(value_parser = clap::value_parser!(u32).range(0..=1_000_000))]
    pub logins_per_address: u32,
    /// Requests per second with one token, to the API or a hook; 0 is no limit. A burst may have five times as many
    #[arg(long, value_name = "N", default_value_t = 100)]
    #[arg(value_parser = clap::value_parser!(u32).range(0..=1_000_000))]
    pub requests_per_token: u32,
    /// Requests per second from one client address, to the API and to hooks; 0 is no limit. A burst may have five times as many
    #[arg(long, value_name = "N", default_value_t = 300)]
    #[arg(value_parser = clap::value_parser!(u32).range(0..=1_000_000))]
    pub requests_per_address: u32,
    /// Open event streams of the API per account
    #[arg(long, value_name = "N", default_value_t = 100)]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    pub streams_per_account: u32,
    /// An upload ends if nothing arrives for this long, and a download if nothing is read for twice as long
    #[arg(long, value_name = "TIME", default_value = "30s", value_parser = papo_service::duration)]
    pub transfer_timeout: Duration,
    /// Trust the headers X-Forwarded-For, -Host and -Proto, or Forwarded. Use this behind a reverse proxy, such as an Ingress
    #[arg(long)]
    pub behind_proxy: bool,
    /// With --behind-proxy: the place of the client's address in X-Forwarded-For, counted from the end. Usually the number of proxies
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u8).range(1..=16))]
    pub proxy_hops: u8,
    /// Redirect to HTTPS if a proxy reports plain HTTP, and tell browsers to keep to HTTPS for 180 days (HSTS). A gateway with
    /// its own certificate always tells them so on port 443
    #[arg(long)]
    pub https_only: bool,
    /// The address at which people open the web app. Over plain HTTP, the gateway answers only under its name, IP addresses,
    /// names without a dot, and names that end in .local, .lan, .internal, .home.arpa, .localhost or .svc
    #[arg(long, value_name = "URL")]
    pub(crate) page_url: Option<String>,
    /// Address of a meeting service such as Jitsi, for calls. A random name replaces `{room}` in it, or is added at its end. An address
    /// with `?` or `#` needs `{room}`
    #[arg(long, value_name = "URL")]
    pub call_url: Option<CallUrl>,
    /// The address to which browsers send the media of calls, as LiveKit announces it. The web app names it if no media arrives
    #[arg(long, value_name = "ADDRESS")]
    pub(crate) call_address: Option<String>,
    /// The port to which browsers send the media of calls. The web app names it if no media arrives
    #[arg(long, value_name = "PORT", default_value_t = MEDIA_PORT)]
    #[arg(value_parser = clap::value_parser!(u16).range(1..))]
    pub(crate) call_port: u16,
    /// LiveKit's library for browsers, whose hash is checked [default: livekit-client.umd.js beside this program, or in ../share/papo]
    #[arg(long, value_name = "FILE")]
    pub(crate) call_library: Option<PathBuf>,
    /// Show the title and the description of linked pages. The gateway fetches them, so a site learns that its link was shared
    #[arg(long)]
    pub(crate) link_previews: bool,
    /// Sites of your own that get previews, although they have a private address or another port than 80 and 443. Their
    /// subdomains are not included. Everybody who can write can then read the title of any page there
    #[arg(long, value_name = "HOST[:PORT],...", value_delimiter = ',')]
    pub(crate) link_preview_hosts: Vec<papo_preview::Host>,
    /// Sites that get no previews and are never contacted, with their subdomains
    #[arg(long, value_name = "HOST[:PORT],...", value_delimiter = ',')]
    pub(crate) link_preview_excluded_hosts: Vec<papo_preview::Host>,
    /// The command that lets other computers reach the web app, which shows it instead of links that only this computer can open
    #[arg(long, value_name = "COMMAND")]
    pub(crate) share_command: Option<String>,
    #[command(flatten)]
    pub(crate) livekit: LiveKitSettings,
    #[command(flatten)]
    pub(crate) oidc: OidcSettings,
}

impl Settings for GatewaySettings {
    fn listens_on(&self) -> Option<IpAddr> {
        Some(self.listen.ip())
    }

    fn mistakes(&self) -> Vec<Mistake> {
        let mut mistakes = self.oidc.mistakes();
        mistakes.extend(self.livekit.server().err());
        if self.proxy_hops > 1 && !self.behind_proxy {
            mistakes.push(Mistake::new("proxy-hops", "needs --behind-proxy"));
        }
        if !(1..=86_400).contains(&self.transfer_timeout.as_secs()) {
            mistakes.push(Mistake::new("transfer-timeout", "must be between a second and a day"));
        }
        if self.https_only && !self.behind_proxy && self.certificate.is_none() {
            mistakes.push(Mistake::new("https-only", "needs --behind-proxy or --certificate"));
        }
        if self
            .page_url
            .as_ref()
            .is_some_and(|url| !url.starts_with("http://") && !url.starts_with("https://"))
        {
            mistakes.push(Mistake::new(
                "page-url",
                "is not the address of a web app, such as http://chat.example.com:8080",
            ));
        }
        mistakes
    }
}

impl GatewaySettings {
    /// Its `--registration`.
    pub(crate) fn registration(&self) -> RegistrationRule {
        self.registration.parse().expect("clap has looked at it")
    }

    /// Whether only this machine reaches the web app. The address does not show that in a container, but the command that shares it does.
    pub(crate) fn is_local(&self) -> bool {
        let is_loopback = |url: &str| match Url::parse(url).ok().as_ref().and_then(Url::host) {
            Some(Host::Domain(name)) => name == "localhost",
            Some(Host::Ipv4(address)) => address.is_loopback(),
            Some(Host::Ipv6(address)) => address.is_loopback(),
            None => false,
        };
        self.share_command.is_some() && !self.behind_proxy && self.page_url.as_deref().is_none_or(is_loopback)
    }
}
