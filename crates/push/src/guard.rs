//! Decides where pushes may go. Endpoints are user input, and a servidor can reach what its users cannot.
//!
//! An endpoint is checked when it is stored and before each push. Its name can resolve to anything, so the addresses are
//! checked too, and only those are connected to.

use std::error::Error;
use std::fmt;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::str::FromStr;

use http::Uri;
use http::uri::{Authority, Scheme};
use papo_https::AddressGuard;

const HTTPS_PORT: u16 = 443;

/// IANA's special-purpose ranges, multicast, and the one cloud metadata address that lies outside them (Azure's).
const SPECIAL_V4: [(Ipv4Addr, u32); 15] = [
    (Ipv4Addr::new(0, 0, 0, 0), 8),
    (Ipv4Addr::new(10, 0, 0, 0), 8),
    (Ipv4Addr::new(100, 64, 0, 0), 10),
    (Ipv4Addr::new(127, 0, 0, 0), 8),
    (Ipv4Addr::new(168, 63, 129, 16), 32),
    (Ipv4Addr::new(169, 254, 0, 0), 16),
    (Ipv4Addr::new(172, 16, 0, 0), 12),
    (Ipv4Addr::new(192, 0, 0, 0), 24),
    (Ipv4Addr::new(192, 0, 2, 0), 24),
    (Ipv4Addr::new(192, 88, 99, 0), 24),
    (Ipv4Addr::new(192, 168, 0, 0), 16),
    (Ipv4Addr::new(198, 18, 0, 0), 15),
    (Ipv4Addr::new(198, 51, 100, 0), 24),
    (Ipv4Addr::new(203, 0, 113, 0), 24),
    (Ipv4Addr::new(224, 0, 0, 0), 3),
];

/// Top-level domains that exist only inside a network, or nowhere: Edge on Android subscribes at `permanently-removed.invalid`.
const PRIVATE_DOMAINS: [&str; 11] = [
    "arpa",
    "corp",
    "home",
    "internal",
    "intranet",
    "invalid",
    "lan",
    "local",
    "localdomain",
    "localhost",
    "svc",
];

/// Why no push goes to an endpoint. The texts do not repeat the endpoint, which is a secret.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BadEndpoint {
    /// It cannot be parsed.
    #[error("it is not a plain URL")]
    Malformed,
    /// It has a user name or a password.
    #[error("it has credentials")]
    Credentials,
    /// It has another scheme or port.
    #[error("it is not https on port 443, and --push-allow does not list it")]
    NotHttps,
    /// Its host is not on the internet.
    #[error("its address is not public, and --push-allow does not list it")]
    NotPublic,
}

/// The host and port of a push service.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Service {
    /// In lower case; an IPv6 address has its brackets.
    host: String,
    port: u16,
}

impl Service {
    pub(crate) fn of(uri: &Uri) -> Result<Self, BadEndpoint> {
        let default_port = if uri.scheme() == Some(&Scheme::HTTP) { 80 } else { HTTPS_PORT };
        Self::at(uri.authority().ok_or(BadEndpoint::Malformed)?, Some(default_port))
    }

    fn at(authority: &Authority, default_port: Option<u16>) -> Result<Self, BadEndpoint> {
        if authority.as_str().contains('@') {
            return Err(BadEndpoint::Credentials);
        }
        let host = authority.host();
        // A port that is no number must not pass for an absent one.
        let port = if authority.as_str() == host { default_port } else { authority.port_u16() };
        let port = port.filter(|_| !host.is_empty()).ok_or(BadEndpoint::Malformed)?;
        Ok(Self { host: host.to_ascii_lowercase(), port })
    }

    /// Whether the host is a public address, or a name that may have one.
    pub(crate) fn may_be_public(&self) -> bool {
        if let Some(address) = self.address() {
            return is_public(address);
        }
        let name = self.host.strip_suffix('.').unwrap_or(&self.host);
        let is_label = |label: &str| {
            !label.is_empty() && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
        };
        // Resolvers read `127.1` and `0x7f.0.0.0x1` as addresses. No top-level domain starts with a digit.
        let is_public_domain =
            |top: &str| top.starts_with(|c: char| c.is_ascii_alphabetic()) && !PRIVATE_DOMAINS.contains(&top);
        name.split('.').all(is_label) && name.rsplit_once('.').is_some_and(|(_, top)| is_public_domain(top))
    }

    /// The address, if the host is one in its usual spelling.
    pub(crate) fn address(&self) -> Option<IpAddr> {
        self.to_string().parse::<SocketAddr>().ok().map(|address| address.ip())
    }

    /// The origin of this service's URLs with that scheme (RFC 6454).
    pub(crate) fn origin(&self, scheme: &str) -> String {
        match (scheme, self.port) {
            ("https", HTTPS_PORT) | ("http", 80) => format!("{scheme}://{}", self.host),
            _ => format!("{scheme}://{self}"),
        }
    }
}

impl FromStr for Service {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let service = text.parse().ok().and_then(|authority| Self::at(&authority, None).ok());
        service.ok_or("a host and its port, as in push.example.com:8443")
    }
}

impl fmt::Display for Service {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.host, self.port)
    }
}

/// Admits push services on the internet, and those that the operator lists. It does no I/O.
#[derive(Clone, Debug, Default)]
pub struct Guard {
    allowed: Vec<Service>,
}

impl Guard {
    /// `allowed` may have any address and port, and may use http.
    pub const fn new(allowed: Vec<Service>) -> Self {
        Self { allowed }
    }

    /// Parses an endpoint.
    ///
    /// # Errors
    /// If no push may go there.
    pub fn check(&self, endpoint: &str) -> Result<(Uri, Service), BadEndpoint> {
        let uri: Uri = endpoint.parse().map_err(|_| BadEndpoint::Malformed)?;
        let service = Service::of(&uri)?;
        let is_allowed = self.allowed.contains(&service);
        match uri.scheme_str() {
            Some("http" | "https") if is_allowed => Ok((uri, service)),
            Some("https") if !service.may_be_public() => Err(BadEndpoint::NotPublic),
            Some("https") if service.port == HTTPS_PORT => Ok((uri, service)),
            _ => Err(BadEndpoint::NotHttps),
        }
    }

    /// Checks the addresses to which the name of a service resolves.
    ///
    /// # Errors
    /// If one of them must not be connected to.
    pub fn check_addresses(&self, service: &Service, addresses: &[SocketAddr]) -> Result<(), BadEndpoint> {
        let are_public = addresses.iter().all(|address| is_public(address.ip()));
        if are_public || self.allowed.contains(service) { Ok(()) } else { Err(BadEndpoint::NotPublic) }
    }
}

impl AddressGuard for Guard {
    fn admit(&self, uri: &Uri, addresses: &[SocketAddr]) -> Result<(), Box<dyn Error + Send + Sync>> {
        Ok(self.check_addresses(&Service::of(uri)?, addresses)?)
    }
}

fn is_public(address: IpAddr) -> bool {
    match address {
        IpAddr::V4(address) => is_public_v4(address),
        IpAddr::V6(address) => is_public_v6(address),
    }
}

fn is_public_v4(address: Ipv4Addr) -> bool {
    !SPECIAL_V4.iter().any(|(network, bits)| (address.to_bits() ^ network.to_bits()) >> (32 - bits) == 0)
}

fn is_public_v6(address: Ipv6Addr) -> bool {
    match address.segments() {
        // IPv4-mapped, and NAT64, through which a network without IPv4 reaches the internet.
        [0, 0, 0, 0, 0, 0xffff, ..] | [0x64, 0xff9b, 0, 0, 0, 0, ..] => {
            is_public_v4(Ipv4Addr::from_bits(address.to_bits() as u32))
        }
        // Protocol assignments such as Teredo, documentation, 6to4, and ISATAP tunnels.
        [0x2001, 0..0x200 | 0xdb8, ..]
        | [0x3fff, 0..0x1000, ..]
        | [0x2002, ..]
        | [_, _, _, _, 0 | 0x200, 0x5efe, ..] => false,
        [first, ..] => (0x2000..0x4000).contains(&first),
    }
}
